package dev.assay.cluster;

import dev.assay.core.machine.Machine;

/** The clock of the current {@link Machine}, for probes, timeouts and delays. */
public final class MonotonicClock {
  private MonotonicClock() {}

  /** Monotonic nanoseconds since an arbitrary origin. */
  public static long nanos() {
    return Machine.current().nanos();
  }

  /** The wall clock, for logs that are compared with a history. */
  public static long wallMillis() {
    return Machine.current().wallMillis();
  }
}
