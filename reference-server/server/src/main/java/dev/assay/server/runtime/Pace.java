package dev.assay.server.runtime;

import java.util.function.DoubleSupplier;

/**
 * Sets the minimum time between the loop's turns, so that each has a larger batch. A turn costs
 * nearly the same for one request as for ten, and when no core is free the saved CPU time is worth
 * more than the delay.
 *
 * <p>The interval grows while the cores are busy, and shrinks when they fall idle. It is zero
 * unless many clients are active or many requests arrive together. Loop thread only.
 *
 * <p>The cores may be busy with unrelated work, and then waiting gains nothing. So each cycle
 * begins with a period without waits, and waits end for that cycle if throughput is clearly lower
 * with them. Cycles follow the machine's clock: a node that alone stopped waiting would take CPU
 * time from the other nodes on its machine, and mistake that for a gain.
 */
final class Pace {
  static final long PERIOD_NANOS = 50_000_000;
  static final int PERIODS_PER_CYCLE = 32;

  /** With fewer active clients, and fewer tasks in every turn, there is little to batch. */
  private static final int MANY = 12;

  private static final double SHORTEST_NANOS = 200_000;
  private static final double LONGEST_NANOS = 3_000_000;

  /** A turn's fixed cost and the delay balance at the square root of the batch size. */
  private static final double NANOS_PER_ROOT = 400_000;

  private static final double IDLE_TARGET = 0.2;
  private static final double GAIN = 3;
  private static final double CLEARLY_LOWER = 0.75;

  private final DoubleSupplier idleShare;
  private long period = Long.MIN_VALUE;
  private long position;
  private double interval = SHORTEST_NANOS;
  private boolean waiting;

  // This period's load. Each active client sets one of 64 bits.
  private long clients;
  private int largestTurn;

  // This cycle's requests and applied entries, in its first period and in the later ones.
  private long workWithout;
  private long workWith;
  private boolean harmful;

  /** {@code idleShare} is the cores' idle share since its last call. */
  Pace(DoubleSupplier idleShare) {
    this.idleShare = idleShare;
  }

  /** Counts a request from a connection. */
  void requested(long connection) {
    clients |= 1L << (connection % Long.SIZE);
    count(1);
  }

  /** Counts the applied entries. A jump, as to a new epoch, can mislead for one cycle. */
  void applied(long reached) {
    count(reached - position);
    position = reached;
  }

  private void count(long work) {
    if (period % PERIODS_PER_CYCLE == 0) {
      workWithout += work;
    } else {
      workWith += work;
    }
  }

  /** The minimum time from the start of a turn with this many tasks to the next turn. */
  long nanos(int tasks, long nowNanos) {
    long now = Math.floorDiv(nowNanos, PERIOD_NANOS);
    if (now != period) {
      begin(now);
    }
    largestTurn = Math.max(largestTurn, tasks);
    return waiting ? (long) interval : 0;
  }

  private void begin(long next) {
    if (Math.floorDiv(next, PERIODS_PER_CYCLE) != Math.floorDiv(period, PERIODS_PER_CYCLE)) {
      workWithout = 0;
      workWith = 0;
      harmful = false;
    }
    int inCycle = Math.floorMod(next, PERIODS_PER_CYCLE);
    // One period is too short to judge by.
    harmful |= inCycle > 2 && workWith < CLEARLY_LOWER * workWithout * (inCycle - 1);
    int batch = Math.max(largestTurn, Long.bitCount(clients));
    boolean loaded = batch >= MANY && next == period + 1;
    if (loaded && !harmful) {
      double wanted = interval * Math.exp(GAIN * (IDLE_TARGET - idleShare.getAsDouble()));
      double longest = Math.min(NANOS_PER_ROOT * Math.sqrt(batch), LONGEST_NANOS);
      interval = Math.clamp(wanted, SHORTEST_NANOS, longest);
    }
    waiting = loaded && !harmful && inCycle > 0 && interval > SHORTEST_NANOS;
    period = next;
    largestTurn = 0;
    clients = 0;
  }
}
