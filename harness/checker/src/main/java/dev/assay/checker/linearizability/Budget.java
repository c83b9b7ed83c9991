package dev.assay.checker.linearizability;

import dev.assay.checker.Limits;
import dev.assay.checker.MonotonicClock;
import java.util.function.LongSupplier;

/**
 * What remains of a check's limits: a deadline on the monotonic clock {@code nanos}, and the bytes
 * and configurations that one search may use.
 */
record Budget(LongSupplier nanos, long endNanos, long memoryBytes, long configurations) {
  /** The budget of a check that starts now; memory is capped at half the heap. */
  static Budget start(Limits limits) {
    long heap = Runtime.getRuntime().maxMemory() / 2;
    return start(limits, MonotonicClock::nanos, heap);
  }

  static Budget start(Limits limits, LongSupplier nanos, long heapBytes) {
    long end = nanos.getAsLong() + limits.timeoutMillis() * 1_000_000;
    return new Budget(nanos, end, Math.min(limits.memoryBytes(), heapBytes), Long.MAX_VALUE);
  }

  /** A copy that ends after 1/{@code divisor} of the remaining time. */
  Budget slice(int divisor) {
    long now = nanos.getAsLong();
    return new Budget(
        nanos, now + Math.max(0, endNanos - now) / divisor, memoryBytes, configurations);
  }

  /** A copy that limits each search to {@code most} configurations. */
  Budget turn(long most) {
    return new Budget(nanos, endNanos, memoryBytes, most);
  }

  /** A lower bound on the free heap; garbage collection may free more. */
  static long freeBytes() {
    Runtime runtime = Runtime.getRuntime();
    return runtime.maxMemory() - (runtime.totalMemory() - runtime.freeMemory());
  }

  /** The free heap after a garbage collection. Slow. */
  static long freeBytesCollected() {
    System.gc();
    return freeBytes();
  }

  boolean timeIsUp() {
    return nanos.getAsLong() - endNanos >= 0;
  }
}
