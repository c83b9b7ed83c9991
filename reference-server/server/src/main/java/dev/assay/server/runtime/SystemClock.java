package dev.assay.server.runtime;

/** The machine's clocks: the only place that reads them. */
final class SystemClock {
  private SystemClock() {}

  /** The monotonic clock in nanoseconds; it may drift. */
  static long nanos() {
    return System.nanoTime();
  }

  /** The wall clock in milliseconds since 1970. */
  static long wallMillis() {
    return System.currentTimeMillis();
  }
}
