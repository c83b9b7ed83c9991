package dev.assay.cluster.disk;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The duration of a healthy disk's syncs. A fault can interrupt only a sync that takes time, but 8
 * ms limit a server that does not batch to 125 operations per second, and make its elections split.
 * So if power losses are the only disk faults, syncs take time only just before one. Thread-safe.
 */
final class SyncLatency {
  /** The duration of a delayed sync, as on a spinning disk. */
  static final long NANOS = 8_000_000;

  private final LongSupplier clock;
  private boolean instant;
  private long delaysAllUntil;

  SyncLatency(LongSupplier clock) {
    this.clock = clock;
    delaysAllUntil = clock.getAsLong();
  }

  /** The duration of a sync that begins now. */
  synchronized long next() {
    return instant && clock.getAsLong() - delaysAllUntil >= 0 ? 0 : NANOS;
  }

  /** Delays syncs only on {@link #delayAll}. */
  synchronized void makeInstant() {
    instant = true;
  }

  synchronized boolean isInstant() {
    return instant;
  }

  /** Delays every sync that begins within {@code time}. */
  synchronized void delayAll(Duration time) {
    delaysAllUntil = clock.getAsLong() + time.toNanos();
  }
}
