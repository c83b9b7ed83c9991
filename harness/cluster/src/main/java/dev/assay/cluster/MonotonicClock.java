package dev.assay.cluster;

/** The real clock, for probes, limits and delays. */
public final class MonotonicClock {
  private MonotonicClock() {}

  /** Nanoseconds since some moment; never goes back. */
  public static long nanos() {
    return System.nanoTime();
  }

  /** The wall clock, for logs that are compared with a history. */
  public static long wallMillis() {
    return System.currentTimeMillis();
  }
}
