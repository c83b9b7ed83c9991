package dev.assay.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A point in time at which a wait ends. */
public final class Deadline {
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  private final long nanos;

  private Deadline(long nanos) {
    this.nanos = nanos;
  }

  public static Deadline in(Duration limit) {
    return new Deadline(MonotonicClock.nanos() + limit.toNanos());
  }

  public Duration left() {
    return Duration.ofNanos(Math.max(0, nanos - MonotonicClock.nanos()));
  }

  public boolean passed() {
    return nanos - MonotonicClock.nanos() <= 0;
  }

  /**
   * Tests the condition at least once, then every 10 ms, and returns whether it held in time. Meant
   * for state without change notifications, such as that in {@code /proc}.
   */
  public boolean poll(Condition condition) throws InterruptedException, IOException {
    while (!condition.holds()) {
      if (passed()) {
        return false;
      }
      TimeUnit.NANOSECONDS.sleep(STEP_NANOS);
    }
    return true;
  }

  public interface Condition {
    boolean holds() throws InterruptedException, IOException;
  }
}
