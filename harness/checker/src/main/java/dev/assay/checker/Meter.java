package dev.assay.checker;

import dev.assay.checker.verdict.LimitReached;
import java.util.function.LongSupplier;

/**
 * Enforces {@link Limits} on a check that walks a history step by step. The check counts its steps
 * and estimates the memory it holds, erring on the high side.
 */
public final class Meter {
  /** The clock is read once per this many steps. */
  private static final int STEPS_PER_LOOK = 256;

  private final LongSupplier nanos;
  private final long endNanos;
  private final long memoryBytes;
  private final String unit;
  private final long total;
  private long steps;
  private long heldBytes;

  Meter(Limits limits, LongSupplier nanos, long heapBytes, long total, String unit) {
    this.nanos = nanos;
    this.endNanos = nanos.getAsLong() + limits.timeoutMillis() * 1_000_000;
    this.memoryBytes = Math.min(limits.memoryBytes(), heapBytes);
    this.total = total;
    this.unit = unit;
  }

  /**
   * Starts metering a check of {@code total} steps, with at most half the heap. {@code unit} is the
   * plural name of a step in messages, such as {@code reads}.
   */
  public static Meter start(Limits limits, long total, String unit) {
    long heap = Runtime.getRuntime().maxMemory() / 2;
    return new Meter(limits, MonotonicClock::nanos, heap, total, unit);
  }

  /** Releases all memory, for another check before the same deadline. Returns this meter. */
  public Meter withoutMemory() {
    heldBytes = 0;
    return this;
  }

  public void step() {
    steps++;
    if (steps % STEPS_PER_LOOK == 0) {
      look();
    }
  }

  /** Checks the deadline now; for slow steps. */
  public void look() {
    if (nanos.getAsLong() - endNanos >= 0) {
      throw reached("the time limit was reached");
    }
  }

  /** Accounts for more memory, or releases it if {@code bytes} is negative. */
  public void hold(long bytes) {
    heldBytes += bytes;
    if (heldBytes > memoryBytes) {
      throw reached("the memory limit was reached");
    }
  }

  private LimitReached reached(String why) {
    return new LimitReached("%s after %d of %d %s".formatted(why, steps, total, unit));
  }
}
