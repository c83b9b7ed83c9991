package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Trials;
import dev.assay.report.suite.Status;
import dev.assay.search.budget.TimeBudget;
import dev.assay.search.budget.TrialDurations;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Trial;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource({"5, 1, 35", "120, 2, 150", "300, 40, 330", "1200, 1, 1320"})
  void allPhasesHavePassedWithinTheToleranceCountedFromTheCommandsStart(
      long seconds, long startup, long limit) {
    AtomicLong clock = new AtomicLong();
    Trials loop = new Trials(1, Duration.ofSeconds(seconds), clock::get);
    TimeBudget budget = new TimeBudget(loop, Duration.ofSeconds(startup), new TrialDurations());
    Map<TimeBudget.Phase, Long> began = new LinkedHashMap<>();
    for (long second = startup; second < limit; second++) {
      clock.set(Duration.ofSeconds(second - startup).toNanos());
      began.putIfAbsent(budget.phase(), second);
    }
    assertThat(began.keySet()).containsExactly(TimeBudget.Phase.values());
    assertThat(began.get(TimeBudget.Phase.ENDING)).isBetween(seconds, seconds + 5);
  }

  @Test
  void shrinkingLeavesTimeToTheTrialsAndToTheWorkAfterIt() {
    Trials loop = new Trials(1, Duration.ofSeconds(60), () -> 0);
    TimeBudget budget = new TimeBudget(loop, Duration.ZERO, new TrialDurations());
    assertThat(budget.shrinkingMillis()).isEqualTo(32_500);
    assertThat(budget.graceMillis()).isEqualTo(80_000);
    assertThat(budget.shrinkingMillis(2, 20_000)).isEqualTo(30_000);
    assertThat(budget.shrinkingMillis(1, 500_000)).isEqualTo(40_000);
  }

  @Test
  void aLoopThatIsLeftDoesNotWaitForATrialThatIgnoresInterrupts() throws Exception {
    Trials loop = new Trials(1, Duration.ofMinutes(1));
    Semaphore stuck = new Semaphore(0);
    Queue<String> inputs = new ArrayDeque<>(List.of("stuck"));
    List<String> done = new ArrayList<>();
    loop.nested(1, Trials.UNLIMITED)
        .<String, String>run(
            inputs::poll,
            input -> {
              stuck.acquireUninterruptibly();
              return input;
            },
            (_, result) -> done.add(result),
            loop::leave);
    assertThat(done).isEmpty();
    stuck.release();
  }
}
