package dev.assay.checker;

/** The real clock, used only for limits: "unknown" is the only verdict that depends on it. */
public final class MonotonicClock {
  private MonotonicClock() {}

  /** Nanoseconds since an arbitrary origin; never decreases. */
  public static long nanos() {
    return System.nanoTime();
  }
}
