package dev.assay.ring.link;

import java.util.function.Consumer;

/**
 * All that routers and moves need of the world: connections and time. Every callback comes on one
 * thread. There is one of sockets, and one in the simulator.
 */
public interface Transport {
  /** Connects to a server, named host:port as in the view. Does not block. */
  void dial(String server, Wire.Receiver receiver);

  void after(long millis, Runnable task);

  /**
   * Starts work on the transport's thread, and blocks until the work has run the task that it is
   * given. Not for callbacks.
   *
   * @return false if that did not happen in time, or the caller was interrupted
   */
  boolean await(Consumer<Runnable> work, long millis);
}
