package dev.assay.core.stall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.runner.RealTimeDriver;
import dev.assay.core.stall.DriverWatchdog.Sample;
import dev.assay.core.stall.DriverWatchdog.StuckTime;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class DriverWatchdogTest {
  /** The stuck time after samples that span 100 s. */
  private static long stuckMillis(IntFunction<Sample> samples) {
    StuckTime stuck = new StuckTime();
    long millis = 0;
    for (int at = 0; at <= 200; at++) {
      millis = stuck.add(samples.apply(at));
    }
    return millis;
  }

  @Test
  void aTaskThatSleepsOrSpinsCountsInFull() {
    assertThat(stuckMillis(_ -> new Sample(7, 'S', 0))).isEqualTo(100_000);
    assertThat(stuckMillis(at -> new Sample(7, 'R', at * 500L))).isEqualTo(100_000);
  }

  @Test
  void waitingForAProcessorOrADiskIsDiscounted() {
    assertThat(stuckMillis(_ -> new Sample(7, 'R', 30))).isZero();
    assertThat(stuckMillis(_ -> new Sample(7, 'D', 30))).isEqualTo(10_000);
  }

  @Test
  void aDriverThatIsIdleOrAlwaysBusyWithNewTasksIsNotStuck() {
    assertThat(stuckMillis(_ -> new Sample(RealTimeDriver.IDLE, 'S', 0))).isZero();
    assertThat(stuckMillis(at -> new Sample(at, 'R', at * 500L))).isZero();
  }

  @Test
  void aBlockedTaskIsReportedOnceTheLimitIsLowered() throws InterruptedException {
    Semaphore blocked = new Semaphore(0);
    CountDownLatch stalled = new CountDownLatch(1);
    try (RealTimeDriver driver = new RealTimeDriver(_ -> {});
        DriverWatchdog dog = new DriverWatchdog(driver, Duration.ofDays(1), stalled::countDown)) {
      driver.post(blocked::acquireUninterruptibly);
      dog.limitTo(Duration.ofMillis(1));
      stalled.await();
      assertThat(driver.stack()).anyMatch(at -> at.getClassName().endsWith("Semaphore"));
      blocked.release();
    }
  }
}
