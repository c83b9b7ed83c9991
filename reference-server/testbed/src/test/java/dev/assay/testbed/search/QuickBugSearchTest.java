package dev.assay.testbed.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.verdict.Verdict;
import dev.assay.lab.Trials;
import dev.assay.testbed.SimulatorBackend;
import dev.assay.testbed.bugs.Hunt;
import dev.assay.testbed.bugs.HuntScenario;
import dev.assay.testbed.bugs.HuntTarget;
import dev.assay.testbed.bugs.Hunts;
import dev.assay.testbed.bugs.Twin;
import dev.assay.testbed.sim.Simulation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The hunt of those that take few seeds, from a fixed one, so that it says the same each time: what
 * `assay bugs hunt --quick` does from fresh ones.
 */
@Tag("simulation")
class QuickBugSearchTest {
  private static final long SEED = 20_260_101;

  @Test
  void everyBugThatTakesFewSeedsIsCaughtAndNoNegativeControlIsFlagged() throws Exception {
    List<HuntTarget> quick = Hunts.targets().stream().filter(HuntTarget::quick).toList();
    HuntRunner runner = HuntRunner.on(new SimulatorBackend(), Path.of("unused"), _ -> {});
    Trials trials = new Trials(Trials.CORES, Duration.ofMinutes(10));

    for (HuntScore score : runner.run(quick, HuntRunner.bases(SEED, 1), trials, _ -> {})) {
      assertThat(score.ending().verdict())
          .as("%s: %s", score.target().name(), score.json())
          .isEqualTo(Verdict.VALID);
    }
    assertThat(quick).anyMatch(Hunt.class::isInstance).anyMatch(Twin.class::isInstance);
  }

  /**
   * With this seed a follower of Multi-Paxos gets a snapshot while it serves clients that watch.
   */
  @Test
  void noWatchIsMissedWhenAServingFollowerGetsASnapshot() {
    HuntTarget twin = Hunts.onPaxos(Hunts.named(List.of("watches-coalesce"))).getFirst();
    HuntScenario scene = twin.scene();
    HuntScenario leftBehind =
        new HuntScenario(
                scene.workload(),
                scene.faults(),
                List.of(3),
                30,
                1500,
                scene.faultMillis(),
                scene.calmMillis(),
                scene.settings())
            .with("memoryBytes", "524288")
            .with("snapshotEvery", "20")
            .with("slowSyncNode", "n1");
    Simulation.Result run = Simulation.run(leftBehind.spec(6, ""));
    assertThat(run.moments()).containsKey("sync-snap");
    assertThat(run.judgement().verdict()).as(run.judgement().reason()).isEqualTo(Verdict.VALID);
  }
}
