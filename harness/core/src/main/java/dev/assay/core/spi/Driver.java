package dev.assay.core.spi;

/** Runs tasks one at a time, in real time (one thread) or virtual time (the simulator's queue). */
public interface Driver {
  /** Nanoseconds since the run began; monotonic. */
  long now();

  /** Runs a task on the driver, soon. Callable from any thread. */
  void post(Runnable task);

  /** Runs a task on the driver when {@link #now} reaches {@code nanos}, or soon if it has. */
  void at(long nanos, Runnable task);

  default void after(long nanos, Runnable task) {
    at(now() + nanos, task);
  }
}
