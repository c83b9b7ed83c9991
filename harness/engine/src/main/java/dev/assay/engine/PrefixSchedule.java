package dev.assay.engine;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Decides when a growing history is checked again. Each check starts from the first entry, so the
 * prefixes grow geometrically, which keeps their total length proportional to that of the history.
 * Used by one thread at a time.
 */
public final class PrefixSchedule {
  /** The prefixes add up to at most 4/3 of the history. */
  private static final double TIMED_GROWTH = 4;

  /** They add up to nine times the history, which is cheap compared with recording it. */
  private static final double UNTIMED_GROWTH = 1.125;

  /** Most variants of a shrink are this short. They stop at the very entry of their violation. */
  private static final int UNTIMED_SHORT = 256;

  /** A pause of this many times the last check leaves timed checks a tenth of one processor. */
  private static final int PAUSE_FACTOR = 9;

  private static final long SHORTEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final double growth;
  private final int alwaysUpTo;
  private final LongSupplier clock;
  private int checked;
  private long beganNanos;
  private long pauseEndNanos;

  private PrefixSchedule(double growth, int alwaysUpTo, LongSupplier clock) {
    this.alwaysUpTo = alwaysUpTo;
    this.growth = growth;
    this.clock = clock;
    this.pauseEndNanos = clock.getAsLong();
  }

  /** Also checks a history that grows slowly, after a pause. {@code clock} is in nanoseconds. */
  public static PrefixSchedule timed(LongSupplier clock) {
    return new PrefixSchedule(TIMED_GROWTH, 0, clock);
  }

  /** Depends only on the history's length, so that a run on virtual time is repeatable. */
  public static PrefixSchedule untimed() {
    return new PrefixSchedule(UNTIMED_GROWTH, UNTIMED_SHORT, () -> 0);
  }

  /** Whether to check a history of this many entries now. */
  public boolean isDue(int entries) {
    return entries > checked
        && (entries <= alwaysUpTo
            || entries >= checked * growth
            || clock.getAsLong() - pauseEndNanos >= 0);
  }

  /** Records that a check of this many entries begins. */
  public void begin(int entries) {
    checked = entries;
    beganNanos = clock.getAsLong();
  }

  /** Records that the check has ended. */
  public void end() {
    long now = clock.getAsLong();
    pauseEndNanos = now + Math.max(SHORTEST_PAUSE_NANOS, PAUSE_FACTOR * (now - beganNanos));
  }
}
