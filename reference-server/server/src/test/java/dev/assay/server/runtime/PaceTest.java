package dev.assay.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PaceTest {
  private final Path times;
  private final Pace pace;
  private long now;
  private long busyTicks;
  private long idleTicks;
  private long waitTicks;
  private boolean rests;

  PaceTest(@TempDir Path folder) {
    times = folder.resolve("stat");
    pace = new Pace(times, 0);
  }

  @Test
  void sleepsLongerWhileCoresAreBusyAndThroughputImproves() throws IOException {
    assertThat(periods(26, 0, 0, 1_200)).isEqualTo("r.rrrr.rrrrrrrrrrrrrrrr.rr");
  }

  @Test
  void probesLessOftenWhenThroughputDrops() throws IOException {
    assertThat(periods(26, 0, 0, 700)).isEqualTo("r.r....r................r.");
  }

  @Test
  void neverSleepsWhileCoresAreIdleOrWaitForADisk() throws IOException {
    assertThat(periods(5, 10, 0, 1_200) + periods(5, 0, 10, 1_200)).isEqualTo("..........");
  }

  @Test
  void stopsSleepingAsSoonAsCoresAreIdle() throws IOException {
    assertThat(periods(11, 0, 0, 1_200) + periods(3, 10, 0, 1_200)).endsWith("rr...");
  }

  @Test
  void aSingleClientNeverWaitsAndNoClientWaitsLong() throws IOException {
    assertThat(periods(1, 0, 0, 1_200)).isEqualTo("r");

    assertThat(pace.nanos(3, now)).isZero();
    assertThat(pace.nanos(4, now)).isEqualTo(1_000_000);
    assertThat(pace.nanos(2_048, now)).isEqualTo(3_000_000);
  }

  @Test
  void neverSleepsIfCpuTimesAreUnavailable() throws IOException {
    assertThat(pace.nanos(100, now += Pace.PERIOD_NANOS)).isZero();
    for (String text : new String[] {"", "cpu  0 0 0 0 0 0 0 0\n", "no numbers\n"}) {
      Files.writeString(times, text);
      assertThat(pace.nanos(100, now += Pace.PERIOD_NANOS)).isZero();
    }
  }

  /**
   * An {@code r} for each period after which it rests. A period has 100 ticks, and 1,000 tasks
   * without rests.
   */
  private String periods(int count, int idle, int waiting, int tasksWithRests) throws IOException {
    StringBuilder seen = new StringBuilder();
    for (int i = 0; i < count; i++) {
      busyTicks += 100 - idle - waiting;
      idleTicks += idle;
      waitTicks += waiting;
      Files.writeString(
          times,
          "cpu  %d 0 0 %d %d 0 0 0 0 0\ncpu0 1\n".formatted(busyTicks, idleTicks, waitTicks));
      now += Pace.PERIOD_NANOS;
      rests = pace.nanos(rests ? tasksWithRests : 1_000, now) > 0;
      seen.append(rests ? 'r' : '.');
    }
    return seen.toString();
  }
}
