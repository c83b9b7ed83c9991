package dev.assay.cluster.disk;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The duration of a healthy disk's syncs. A power loss can interrupt only a sync that takes time,
 * but a fixed 8 ms would limit a server that does not batch to 125 operations per second. So a
 * token bucket limits the delays to a tenth of the time: the first syncs after a pause, such as
 * those of an election or a restart, are delayed, and most of a busy log's are not. Thread-safe.
 */
final class SyncLatency {
  /** The duration of a delayed sync, as on a spinning disk. */
  static final long NANOS = 8_000_000;

  /** The time in which the bucket gains one delay. */
  private static final long REFILL_NANOS = 10 * NANOS;

  private static final int BURST = 8;

  private final LongSupplier clock;
  private long emptyAt;
  private long skippedAt;
  private long delaysAllUntil;

  SyncLatency(LongSupplier clock) {
    this.clock = clock;
    emptyAt = clock.getAsLong() - BURST * REFILL_NANOS;
    skippedAt = emptyAt;
    delaysAllUntil = emptyAt;
  }

  /** The duration of a sync that begins now. */
  synchronized long next() {
    long now = clock.getAsLong();
    if (now - delaysAllUntil < 0) {
      return NANOS;
    }
    long saved = Math.min(now - emptyAt, BURST * REFILL_NANOS);
    if (saved < REFILL_NANOS) {
      skippedAt = now;
      return 0;
    }
    emptyAt = now - saved + REFILL_NANOS;
    return NANOS;
  }

  /** Whether a recent sync was not delayed. */
  synchronized boolean busy() {
    return clock.getAsLong() - skippedAt < REFILL_NANOS;
  }

  /** Delays every sync that begins within {@code time}. */
  synchronized void delayAll(Duration time) {
    delaysAllUntil = clock.getAsLong() + time.toNanos();
  }
}
