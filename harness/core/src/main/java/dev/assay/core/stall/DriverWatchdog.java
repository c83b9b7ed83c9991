package dev.assay.core.stall;

import dev.assay.core.proc.ProcessTable;
import dev.assay.core.runner.RealTimeDriver;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Detects a driver that is stuck in one task.
 *
 * <p>It counts its own samples instead of reading a clock, so a suspended machine or process, or a
 * long garbage collection, adds one interval at most. It also asks the kernel for the thread's
 * state, and discounts the time that the thread waits for a processor or a disk.
 */
public final class DriverWatchdog implements AutoCloseable {
  private static final long INTERVAL_MILLIS = 500;

  /** A thread with a tenth of a processor is not starved; a disk may take ten times the limit. */
  private static final int BUSY_FACTOR = 10;

  /** The unit of processor time in {@code /proc}. */
  private static final long TICK_MILLIS = 10;

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("assay-watchdog").factory());
  private final RealTimeDriver driver;
  private final Runnable stalled;
  private final StuckTime stuck = new StuckTime();
  private volatile @Nullable Path folder;
  private volatile long limitMillis;

  /** The driver's current task, and its thread's kernel state and total processor time. */
  record Sample(long task, char state, long cpuMillis) {}

  /** Sums the time for which consecutive samples show the same task. */
  static final class StuckTime {
    private Sample last = new Sample(RealTimeDriver.IDLE, 'S', 0);
    private long millis;

    /** Returns the sum in milliseconds. */
    long add(Sample next) {
      if (next.task() == RealTimeDriver.IDLE || next.task() != last.task()) {
        millis = 0;
      } else {
        long worked = Math.max(0, next.cpuMillis() - last.cpuMillis());
        millis +=
            switch (next.state()) {
              case 'R' -> Math.min(INTERVAL_MILLIS, worked * BUSY_FACTOR);
              case 'D' -> INTERVAL_MILLIS / BUSY_FACTOR;
              default -> INTERVAL_MILLIS;
            };
      }
      last = next;
      return millis;
    }
  }

  /** Calls {@code stalled} once, on its own thread, when a task has taken {@code limit}. */
  public DriverWatchdog(RealTimeDriver driver, Duration limit, Runnable stalled) {
    this.driver = driver;
    this.stalled = stalled;
    this.limitMillis = limit.toMillis();
    driver.post(this::findThread);
    var _ = timer.scheduleWithFixedDelay(this::look, 0, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
  }

  /** Lowers the limit, also for the current task. */
  public void limitTo(Duration limit) {
    limitMillis = Math.min(limitMillis, limit.toMillis());
  }

  private void findThread() {
    try {
      folder = Path.of("/proc/thread-self").toRealPath();
    } catch (IOException _) {
      // Without the kernel's view, every sample counts in full.
    }
  }

  private void look() {
    if (stuck.add(sample()) >= limitMillis) {
      timer.shutdown();
      stalled.run();
    }
  }

  private Sample sample() {
    long task = driver.currentTask();
    return Optional.ofNullable(task == RealTimeDriver.IDLE ? null : folder)
        .flatMap(ProcessTable::stat)
        .map(thread -> new Sample(task, thread.state(), thread.cpuTicks() * TICK_MILLIS))
        .orElse(new Sample(task, 'S', 0));
  }

  @Override
  public void close() {
    timer.shutdown();
  }
}
