package dev.assay.checker.situation;

import java.util.ArrayList;
import java.util.List;

/**
 * The longest time without a successful write, or read, around one fault. It is not the time until
 * the first success, since a node that is stopped gracefully serves for a while.
 */
final class ServiceGap {
  private final List<Long> successes = new ArrayList<>();
  private long fromNanos;

  /** A success that was sent from this time on shows that the service is back. */
  private long decidesFromNanos = Long.MAX_VALUE;

  private boolean over;

  ServiceGap(long fromNanos) {
    this.fromNanos = fromNanos;
  }

  /** Forgets the time before this one. */
  void beginAt(long nanos) {
    fromNanos = nanos;
    successes.removeIf(it -> it < nanos);
  }

  void decideFrom(long nanos) {
    decidesFromNanos = nanos;
  }

  void succeeded(long sentNanos, long nowNanos) {
    if (!over) {
      successes.add(nowNanos);
      over = sentNanos >= decidesFromNanos;
    }
  }

  boolean isOver() {
    return over;
  }

  long silentSince() {
    return successes.isEmpty() ? fromNanos : successes.getLast();
  }

  /** Whether the longest gap has ended by this time. */
  boolean endedBy(long nanos) {
    return over && longestNanos(nanos, nanos) == longestNanos(Long.MAX_VALUE, 0);
  }

  /** Unless it is over, the last gap lasts until {@code endNanos}. */
  long millis(long endNanos) {
    return longestNanos(Long.MAX_VALUE, endNanos) / 1_000_000;
  }

  private long longestNanos(long byNanos, long endNanos) {
    long longest = 0;
    long previous = fromNanos;
    for (long success : successes) {
      longest = success <= byNanos ? Math.max(longest, success - previous) : longest;
      previous = success;
    }
    return over ? longest : Math.max(longest, endNanos - previous);
  }
}
