package dev.assay.cluster.packet;

import dev.assay.core.proc.ProcessTable;
import java.util.Optional;
import java.util.OptionalLong;

/** A node with an IPv4 address in a network namespace of its own. Called from any thread. */
public interface NetworkedNode {
  String name();

  String address();

  /** The pid of a process in its network namespace; empty while it has no namespace. */
  OptionalLong namespace();

  /** Whether its server is running. */
  boolean runs();

  /** Access to its namespace. Called once. */
  default NetworkStack stack() {
    return new LocalStack();
  }

  /** The gates of the links to it, if its {@link #stack} is on another machine. */
  default Optional<NodeGates> remoteGates() {
    return Optional.empty();
  }

  /** Whether the process of a {@link #namespace} has exited; an engine reports that later. */
  default boolean gone(long pid) {
    return ProcessTable.find(pid).filter(process -> !process.dead()).isEmpty();
  }
}
