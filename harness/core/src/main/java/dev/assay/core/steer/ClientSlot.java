package dev.assay.core.steer;

import dev.assay.checker.history.Entry;
import org.jspecify.annotations.Nullable;

/** What {@link ClientSteering} knows about one of the clients. */
final class ClientSlot {
  /** What a client does apart from the others. Only a node with several clients has such a one. */
  enum Job {
    /** It sends the writes that cues ask for, and is replaced when it blocks. */
    WRITER,
    /** It only reads the keys that were written near a fault. */
    READER,
    /** It keeps its session through all faults, and goes on working while its node is cut off. */
    RESIDENT
  }

  final String node;
  final Job job;

  /** Whether it is its node's first client. */
  final boolean first;

  @Nullable Entry open;

  /** Whether it has an open operation that is no read. */
  boolean writing;

  /** When its client was last seen to be starting. */
  long openingNanos;

  /** Whether its process has had an answer, and so has finished starting. */
  boolean started;

  /** Whether it may have a connection to a dead node, which would spoil its next write. */
  boolean connected;

  /** Whether its open write is not given up, however long it blocks. */
  boolean spared;

  /** Whether its open operation reads an {@linkplain UnreadKeys unread key}. */
  boolean checking;

  /** How many writes had been acknowledged when it last had a turn. */
  long seenWrites;

  /**
   * Its operations in a row that were not served under the present leader, and when the last ended.
   */
  int unserved;

  long unservedNanos;

  /** When its node was last unable to serve. */
  long absentNanos;

  String answeredBy = "";

  ClientSlot(String node, Job job, boolean first) {
    this.node = node;
    this.job = job;
    this.first = first;
  }

  boolean isReader() {
    return job == Job.READER;
  }
}
