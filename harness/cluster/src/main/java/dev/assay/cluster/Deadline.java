package dev.assay.cluster;

import dev.assay.core.machine.Machine;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** A point in time at which a wait ends. */
public final class Deadline {
  private static final long SHORTEST_STEP_NANOS = TimeUnit.MICROSECONDS.toNanos(250);
  private static final long LONGEST_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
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

  /** Sleeps until the deadline. */
  public void sleep() throws InterruptedException {
    Machine.current().sleep(left());
  }

  /**
   * Tests the condition at least once, then at intervals that grow from 0.25 to 10 ms, and returns
   * whether it held in time. Meant for state without change notifications, such as that in {@code
   * /proc}.
   */
  public boolean poll(Condition condition) throws InterruptedException, IOException {
    long began = MonotonicClock.nanos();
    while (!condition.holds()) {
      if (passed()) {
        return false;
      }
      long waited = MonotonicClock.nanos() - began;
      long step = Math.clamp(waited / 2, SHORTEST_STEP_NANOS, LONGEST_STEP_NANOS);
      Machine.current().sleep(Duration.ofNanos(step));
    }
    return true;
  }

  public interface Condition {
    boolean holds() throws InterruptedException, IOException;
  }
}
