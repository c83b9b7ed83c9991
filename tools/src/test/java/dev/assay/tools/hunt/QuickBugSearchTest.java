package dev.assay.tools.hunt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.batch.Trials;
import dev.assay.checker.verdict.Verdict;
import dev.assay.testbed.SimulatorBackend;
import dev.assay.testbed.bugs.BugScenario;
import dev.assay.testbed.bugs.SearchTarget;
import dev.assay.testbed.bugs.SearchTargets;
import dev.assay.testbed.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Searches for the quick targets from a fixed seed, as `assay bugs hunt --quick` does from fresh
 * ones.
 */
@Tag("simulation")
@Tag("slow")
class QuickBugSearchTest {
  private static final long SEED = 20_260_101;

  @Test
  void everyBugThatTakesFewSeedsIsCaughtAndNoNegativeControlIsFlagged() throws Exception {
    List<SearchTarget> quick =
        SearchTargets.targets().stream().filter(SearchTarget::quick).toList();
    SearchRunner runner = SearchRunner.on(new SimulatorBackend(), Path.of("unused"), _ -> {});
    Trials trials = new Trials(Trials.CORES, Duration.ofMinutes(10));

    for (SearchScore score : runner.run(quick, SearchRunner.bases(SEED, 1), trials, _ -> {})) {
      assertThat(score.outcome().verdict())
          .as("%s: %s", score.target().name(), score.json())
          .isEqualTo(Verdict.VALID);
    }
    assertThat(quick).anyMatch(target -> !target.isControl()).anyMatch(SearchTarget::isControl);
  }

  /**
   * With this seed a follower of Multi-Paxos gets a snapshot while it serves clients that watch.
   */
  @Test
  void noWatchIsMissedWhenAServingFollowerGetsASnapshot() {
    SearchTarget control =
        SearchTargets.onPaxos(SearchTargets.named(List.of("watches-coalesce"))).getFirst();
    BugScenario scenario = control.scenario();
    BugScenario leftBehind =
        new BugScenario(
                scenario.workload(),
                scenario.faults(),
                List.of(3),
                30,
                1500,
                scenario.faultMillis(),
                scenario.calmMillis(),
                scenario.settings())
            .with("memoryBytes", "524288")
            .with("snapshotEvery", "20")
            .with("slowSyncNode", "n1");
    Simulation.Result run = Simulation.run(leftBehind.spec(6, ""));
    assertThat(run.moments()).containsKey("sync-snap");
    assertThat(run.judgement().verdict()).as(run.judgement().reason()).isEqualTo(Verdict.VALID);
  }
}
