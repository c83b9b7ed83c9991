package dev.assay.server.paxos;

/** A node's role besides accepting: {@link Looking}, {@link Following} or {@link Leading}. */
interface Role {
  void begin();

  /** Releases links and timers. Pending callbacks find the role ended. */
  void end();

  /** Handles any call but PREPARE. */
  void called(Call call);

  /** Whether it would make a promise to another proposer. */
  boolean free();

  void fired(long token);

  default void linkUp(long link) {}

  /** Returns whether to keep the link. */
  default boolean linkAccepted(long link) {
    return false;
  }

  default void linkDown(long link) {}

  default void received(long link, Message message) {}

  default void submit(byte[] request) {}

  default void barrier(long token) {}

  default void aside(byte[] message) {}

  /** Called after each completed sync. */
  default void diskWorked() {}

  /** The bytes that it holds in memory for other nodes. */
  default long heldBytes() {
    return 0;
  }

  /** The mode for {@link dev.assay.server.broadcast.AtomicBroadcast.Status}. */
  String mode();
}
