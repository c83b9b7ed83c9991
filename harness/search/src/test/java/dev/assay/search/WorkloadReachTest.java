package dev.assay.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Shard;
import dev.assay.core.run.Seed;
import dev.assay.report.suite.Status;
import dev.assay.search.crash.LearningTrials;
import dev.assay.search.crash.Scenarios;
import dev.assay.search.crash.StateTrials;
import dev.assay.search.protocol.ChainTrials;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.UnprovenFaults;
import dev.assay.search.trial.WorkloadTurns;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A search tries every workload, and names those that it has not reached. */
class WorkloadReachTest {
  private static final Target TARGET = Searches.target(3, true);
  private static final Shard WHOLE = new Shard(1, 1);

  private static List<Job> first(int count, Generator generator) {
    List<Job> jobs = new ArrayList<>();
    while (jobs.size() < count) {
      jobs.add(Objects.requireNonNull(generator.next(Searches.turn(Omission.NONE))));
      generator.started(jobs.getLast());
    }
    return jobs;
  }

  private static List<String> workloads(List<Job> jobs) {
    return jobs.stream().map(job -> job.trial().workload()).toList();
  }

  @Test
  void theFirstFourTrialsOfStretchesHaveAllThreeWorkloads() {
    assertThat(workloads(first(4, new ChainTrials(TARGET, WHOLE, new UnprovenFaults()))))
        .containsExactlyInAnyOrder("register", "register", "set", "lock");
  }

  @Test
  void onceAllHaveHadATurnTheForemostGetsThreeTrialsOfFour() {
    WorkloadTurns turns = new WorkloadTurns(TARGET, new Seed(1));
    List<String> chosen = new ArrayList<>();
    for (int index = 0; index < 12; index++) {
      chosen.add(turns.next(TARGET.workloads(), index));
      turns.started(Trial.of(chosen.getLast()));
    }
    assertThat(chosen.subList(4, 12)).containsOnlyOnce("set", "lock");
  }

  @Test
  void learningRecordsOneOtherWorkloadEarlyAndTheRestAfterTheBasicScenarios() {
    var learning = new LearningTrials(TARGET, new StateTrials(TARGET, WHOLE), new UnprovenFaults());
    List<Trial> basic = Scenarios.basic(TARGET);
    List<Job> jobs = first(basic.size() + 2, learning);
    List<Job> others = jobs.stream().filter(job -> !basic.contains(job.trial())).toList();
    assertThat(others).containsExactly(jobs.get(2), jobs.getLast());
    assertThat(workloads(others)).containsExactlyInAnyOrder("register", "lock");
    assertThat(others)
        .allMatch(job -> job.title().contains("the workload " + job.trial().workload()));
  }

  @Test
  void theNotesNameWhatEachWorkloadHasNotHad() {
    WorkloadReach reach = new WorkloadReach();
    Job stretches = first(1, new ChainTrials(TARGET, WHOLE, new UnprovenFaults())).getFirst();
    reach.add(Outcome.of(stretches, Status.VALID, true, "", 1));
    reach.add(Outcome.of(new Job(Purpose.CRASH, Trial.of("set")), Status.VALID, true, "", 1));
    reach.add(Outcome.of(new Job(Purpose.MIX, Trial.of("lock")), Status.UNKNOWN, true, "", 1));
    assertThat(reach.notes(TARGET))
        .containsExactly(
            "Workloads that were not reached: lock.",
            "Workloads that have had no stretch yet: set.",
            "Workloads that have had no crash at a crash point yet: register.");
  }
}
