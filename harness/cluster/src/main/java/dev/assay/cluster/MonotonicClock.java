package dev.assay.cluster;

/** The real clock, for probes, timeouts and delays. */
public final class MonotonicClock {
  private MonotonicClock() {}

  /** Monotonic nanoseconds since an arbitrary origin. */
  public static long nanos() {
    return System.nanoTime();
  }

  /** The wall clock, for logs that are compared with a history. */
  public static long wallMillis() {
    return System.currentTimeMillis();
  }
}
