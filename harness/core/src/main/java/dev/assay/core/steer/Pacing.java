package dev.assay.core.steer;

import java.util.random.RandomGenerator;

/**
 * Keeps the clients to the run's rate. Every operation is paid for from a budget, which lets the
 * operations that a cue asks for leave at once. The workload's own operations also take turns, so
 * that they do not spend that budget.
 */
final class Pacing {
  /** The rate holds on average: its unused share of this period may be spent at once. */
  private static final long SAVED_NANOS = 5_000 * Steering.MILLI;

  private static final int BURST_FACTOR = 20;

  private final RandomGenerator random;
  private final long gapNanos;

  /** What each operation costs of the budget. */
  private long priceNanos;

  private long paidNanos;
  private long turnNanos;

  /** A rate of 0 operations per second means no limit. */
  Pacing(double rate, RandomGenerator random) {
    this.random = random;
    this.gapNanos = rate > 0 ? Math.round(1e9 / rate) : 0;
    this.priceNanos = gapNanos;
  }

  /** Lets the operations that take no turn far exceed the rate. */
  void allowBursts() {
    priceNanos = gapNanos / BURST_FACTOR;
  }

  boolean hasBudget(long nowNanos) {
    return nowNanos >= paidNanos;
  }

  void pay(long nowNanos) {
    paidNanos = Math.max(paidNanos, nowNanos - SAVED_NANOS) + priceNanos;
  }

  /** Whether a turn is due. If so, the next one follows after a random gap. */
  boolean takeTurn(long nowNanos) {
    if (nowNanos < turnNanos) {
      return false;
    }
    turnNanos = nowNanos + random.nextLong(gapNanos + 1);
    return true;
  }

  /** When the pace allows more than it does now; {@link Long#MAX_VALUE} if it holds nothing up. */
  long retryNanos(long nowNanos) {
    long retry = Math.max(paidNanos, turnNanos);
    return retry > nowNanos ? retry : Long.MAX_VALUE;
  }
}
