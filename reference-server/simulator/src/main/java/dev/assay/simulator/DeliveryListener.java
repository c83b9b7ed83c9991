package dev.assay.simulator;

/** Observes the entries that nodes apply. Must have no effect on the run. */
public interface DeliveryListener {
  /** A new incarnation of a node begins, with nothing applied. */
  default void begun(int node, Program program) {}

  /** A node is about to apply an entry. */
  default void delivered(int node, long position, byte[] entry) {}

  /** A node has applied the entry that was delivered to it. */
  default void applied(int node, long position) {}

  /** A node has restored a snapshot whose checksum is {@code content}. */
  default void restored(int node, long position, int content) {}

  /** A snapshot of a node's state at a position was read to its end. */
  default void captured(int node, long position, int content) {}
}
