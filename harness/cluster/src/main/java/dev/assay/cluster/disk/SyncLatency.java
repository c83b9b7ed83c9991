package dev.assay.cluster.disk;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The duration of a healthy disk's syncs. A power loss can interrupt only a sync that takes time,
 * but a fixed 8 ms would limit a server that does not batch to 125 operations per second. So a
 * token bucket limits the delays, and fills mostly during pauses: the syncs of an election or a
 * restart are delayed, and few of a busy log's are. Thread-safe.
 */
final class SyncLatency {
  /** The duration of a delayed sync, as on a spinning disk. */
  static final long NANOS = 8_000_000;

  /** The shortest time between two syncs that counts as a pause. */
  private static final long PAUSE_NANOS = 100_000_000;

  // The time that passes per unit of delay that the bucket gains.
  private static final long PAUSE_RATIO = 5;
  private static final long BUSY_RATIO = 50;

  private static final long CAPACITY_NANOS = 16 * NANOS;

  private final LongSupplier clock;
  private long savedNanos = CAPACITY_NANOS;
  private long lastAt;
  private long skippedAt;
  private long delaysAllUntil;

  SyncLatency(LongSupplier clock) {
    this.clock = clock;
    lastAt = clock.getAsLong();
    skippedAt = lastAt - PAUSE_NANOS;
    delaysAllUntil = lastAt;
  }

  /** The duration of a sync that begins now. */
  synchronized long next() {
    long now = clock.getAsLong();
    long gap = now - lastAt;
    lastAt = now;
    savedNanos =
        Math.min(CAPACITY_NANOS, savedNanos + gap / (gap < PAUSE_NANOS ? BUSY_RATIO : PAUSE_RATIO));
    if (now - delaysAllUntil < 0) {
      return NANOS;
    }
    if (savedNanos < NANOS) {
      skippedAt = now;
      return 0;
    }
    savedNanos -= NANOS;
    return NANOS;
  }

  /** Whether a recent sync was not delayed. */
  synchronized boolean busy() {
    return clock.getAsLong() - skippedAt < PAUSE_NANOS;
  }

  /** Delays every sync that begins within {@code time}. */
  synchronized void delayAll(Duration time) {
    delaysAllUntil = clock.getAsLong() + time.toNanos();
  }
}
