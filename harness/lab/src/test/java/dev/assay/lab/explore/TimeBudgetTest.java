package dev.assay.lab.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.lab.Trials;
import dev.assay.lab.explore.budget.TimeBudget;
import dev.assay.lab.explore.budget.TrialDurations;
import dev.assay.lab.explore.trial.Job;
import dev.assay.lab.explore.trial.Outcome;
import dev.assay.lab.explore.trial.Purpose;
import dev.assay.lab.explore.trial.Trial;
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
    Job job = new Job(Purpose.LEARN, Trial.of("set"));
    TrialDurations durations = new TrialDurations();
    for (long millis : new long[] {20_000, 3_000}) {
      durations.ended(Outcome.of(job, Status.VALID, true, "", millis));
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
    Queue<Job> jobs = new ArrayDeque<>(List.of(new Job(Purpose.LEARN, Trial.of("set"))));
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
