package dev.assay.ring.link;

import java.util.function.Consumer;

/** Connections and time for routers and moves, real or simulated. Callbacks share one thread. */
public interface Transport {
  /** Connects to a server, named host:port as in the view. Does not block. */
  void dial(String server, Wire.Receiver receiver);

  void after(long millis, Runnable task);

  /**
   * Starts work on the transport's thread and blocks until it runs the task passed to it. Returns
   * false on timeout or interruption. Must not be called from a callback.
   */
  boolean await(Consumer<Runnable> work, long millis);
}
