package dev.assay.virtual.kernel;

import dev.assay.virtual.time.Timeline;

/** A timer that a process has set. It runs on the true time, whatever the clock faults. */
final class GuestTimer {
  private static final long LEAST_INTERVAL_NANOS = 10_000;

  private final Timeline timeline;
  private final Runnable expiry;
  private long due;
  private long interval;
  private long version;

  GuestTimer(Timeline timeline, Runnable expiry) {
    this.timeline = timeline;
    this.expiry = expiry;
  }

  /** With 0 or less, it expires at once. */
  void set(long nanos, long intervalNanos) {
    interval = intervalNanos == 0 ? 0 : Math.max(intervalNanos, LEAST_INTERVAL_NANOS);
    due = timeline.now() + Math.clamp(nanos, 1, Call.FOREVER);
    long armed = ++version;
    timeline.at(
        due,
        () -> {
          if (version == armed) {
            due = 0;
            if (interval > 0) {
              set(interval, interval);
            }
            expiry.run();
          }
        });
  }

  void cancel() {
    version++;
    due = 0;
    interval = 0;
  }

  /** 0 if it is not set. */
  long left() {
    return due == 0 ? 0 : Math.max(1, due - timeline.now());
  }

  long interval() {
    return interval;
  }
}
