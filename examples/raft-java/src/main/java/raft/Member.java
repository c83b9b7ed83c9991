package raft;

import io.microraft.RaftEndpoint;
import java.io.Serializable;

/**
 * A member of the cluster. A host that is removed and added again has lost its log and its votes,
 * so it must be a new member: it gets a higher generation.
 */
record Member(String host, long generation) implements RaftEndpoint, Serializable {
  /** The generation of the cluster's first members. */
  static final long FOUNDER = 0;

  /** That of a node that waits to be added. The leader assigns only higher ones. */
  static final long WAITING = 1;

  @Override
  public Object getId() {
    return host + "/" + generation;
  }
}
