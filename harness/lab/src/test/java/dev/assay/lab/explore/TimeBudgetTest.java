package dev.assay.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.lab.Trials;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.report.suite.SuiteTable.Status;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class TimeBudgetTest {
  @Test
  void aSlowFirstTrialDoesNotMakeTheOthersSeemTooLong() {
    Job job = new Job(Purpose.LEARN, Script.of("set"));
    TrialDurations durations = new TrialDurations();
    for (long millis : new long[] {20_000, 3_000}) {
      durations.ended(
          new Outcome(job, Status.VALID, true, "", "", "", Outcome.Seen.NOTHING, "", millis, 0));
    }
    assertThat(durations.expectedMillis(job)).isEqualTo(3_000);
  }

  @Test
  void anOverrunIsAnnouncedOnceWhileItsTrialStillRuns() throws Exception {
    AtomicLong clock = new AtomicLong();
    CountDownLatch announced = new CountDownLatch(1);
    List<String> lines = new ArrayList<>();
    Trials loop = new Trials(1, Duration.ofMinutes(1), clock::get);
    TimeBudget budget =
        new TimeBudget(
            loop,
            Duration.ZERO,
            new TrialDurations(),
            line -> {
              lines.add(line);
              announced.countDown();
            });
    Queue<Job> jobs = new ArrayDeque<>(List.of(new Job(Purpose.LEARN, Script.of("set"))));
    budget.started(jobs.element());
    loop.<Job, Boolean>run(
        jobs::poll,
        _ -> {
          clock.set(Duration.ofSeconds(76).toNanos());
          return announced.await(1, TimeUnit.MINUTES);
        },
        (_, inTime) -> assertThat(inTime).isTrue(),
        budget::check);
    budget.check();
    assertThat(lines).singleElement().asString().contains("learn", "claimed recovery");
  }
}
