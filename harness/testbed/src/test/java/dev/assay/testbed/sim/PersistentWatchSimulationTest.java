package dev.assay.testbed.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.define.RunRequest;
import dev.assay.workloads.Workloads;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The workload of persistent watches on the reference server, with and without seeded bugs. */
class PersistentWatchSimulationTest {
  private static final String WORKLOAD = "watch-persistent";

  private static Guarantee watches(String bug) {
    RunSpec spec =
        RunRequest.DEFAULTS
            .withCluster(RandomSimulation.CLUSTER)
            .withWorkload(WORKLOAD)
            .withBug(bug)
            .withSeed(1)
            .withFaults(List.of("reset"))
            .withClients(5, 200, 10_000);
    return Simulation.run(RandomSimulation.completed(spec)).judgement().guarantees().stream()
        .filter(each -> each.name().equals("persistent-watches"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void theCorrectServerIsValid() {
    Guarantee guarantee = watches("");
    assertThat(guarantee.verdict()).as(guarantee.reason()).isEqualTo(Verdict.VALID);
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(
      strings = {
        "persistent-watch-used-up",
        "persistent-watch-lost-on-reconnect",
        "recursive-watch-shallow",
        "watch-missed",
        "watch-twice"
      })
  void aSeededBugIsFound(String bug) {
    assertThat(watches(bug).verdict()).isEqualTo(Verdict.INVALID);
  }

  @Test
  @Tag("simulation")
  @Tag("slow")
  void noSeedFailsUnderAllFaults() throws InterruptedException {
    assertThat(
            SimulationBatch.run(
                    1, 20, seed -> RandomSimulation.draw(seed, WORKLOAD, "", Map.of()), _ -> {})
                .failures())
        .isEmpty();
  }

  @Test
  void aWorkloadIsOfferedOnlyWhereItsRequestsExist() {
    assertThatThrownBy(() -> Workloads.simulated("etcd-lock")).hasMessageContaining("lock service");
    assertThat(Workloads.specialExcept(Set.of(WORKLOAD)))
        .containsKey("etcd-lock")
        .doesNotContainKey(WORKLOAD);
  }
}
