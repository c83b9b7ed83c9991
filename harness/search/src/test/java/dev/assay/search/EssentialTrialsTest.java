package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.report.suite.Status;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.TrialSchedule;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class EssentialTrialsTest {
  private final Target target = Searches.target(3, true);
  private final EssentialTrials trials = new EssentialTrials(target);

  /** Runs all that it proposes, and returns their number. */
  private int run(Function<Job, Outcome> server) {
    int count = 0;
    for (Optional<Job> job = trials.next(); job.isPresent(); job = trials.next()) {
      assertThat(new TrialSchedule(target, job.get().trial()).run(1).plan()).hasSizeLessThan(2);
      trials.started(job.get());
      trials.ended(server.apply(job.get()));
      assertThat(++count).isLessThan(100);
    }
    return count;
  }

  @Test
  void itsTrialsTestEachEssentialFaultAndEachWorkload() {
    assertThat(trials.missing())
        .contains("the fault kill", "the fault partition", "the fault pause")
        .contains("the workload " + target.workloads().getLast());
    assertThat(run(job -> Searches.valid(job, target)))
        .isEqualTo(Math.max(3, target.workloads().size()));
    assertThat(trials.missing()).isEmpty();
  }

  @Test
  void aTrialWithoutAVerdictTestsNothingAndIsRepeatedOnlyOnce() {
    int needs = trials.missing().size();
    assertThat(run(job -> Outcome.of(job, Status.UNKNOWN, true, "", 1))).isBetween(2, 2 * needs);
    assertThat(trials.missing()).hasSize(needs);
  }
}
