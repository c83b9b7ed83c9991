package dev.assay.engine;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** The checks of a growing history have a bounded cost, and a bounded delay. */
class PrefixScheduleTest {
  private static final int ENTRIES = 1_000_000;

  private long nanos;

  private static long checkedInAll(PrefixSchedule schedule) {
    long sum = 0;
    for (int entries = 1; entries <= ENTRIES; entries++) {
      if (schedule.isDue(entries)) {
        schedule.begin(entries);
        schedule.end();
        sum += entries;
      }
    }
    return sum;
  }

  @Test
  void thePrefixesAddUpToAMultipleOfTheHistory() {
    assertThat(checkedInAll(PrefixSchedule.timed(() -> 0)))
        .isBetween(ENTRIES / 4L, ENTRIES * 4L / 3);
    assertThat(checkedInAll(PrefixSchedule.untimed())).isBetween(ENTRIES * 7L, ENTRIES * 10L);
  }

  @Test
  void aSlowHistoryIsCheckedAfterNineTimesTheLastCheck() {
    PrefixSchedule schedule = PrefixSchedule.timed(() -> nanos);
    schedule.begin(1000);
    nanos += SECONDS.toNanos(1);
    schedule.end();
    nanos += SECONDS.toNanos(8);
    assertThat(schedule.isDue(1001)).isFalse();
    nanos += SECONDS.toNanos(1);
    assertThat(schedule.isDue(1001)).isTrue();
    assertThat(schedule.isDue(1000)).as("without a new entry").isFalse();
  }
}
