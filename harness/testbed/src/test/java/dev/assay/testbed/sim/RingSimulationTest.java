package dev.assay.testbed.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunSpec;
import dev.assay.testbed.RingRuns;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Routers and moves on virtual time. */
final class RingSimulationTest {
  private static final Map<String, String> RING = RingRuns.with(Map.of(), 3);

  private static RunSpec spec(String workload, String... faults) {
    return RunSpec.of("reference")
        .withCluster("sim")
        .withWorkload(workload)
        .withFaults(List.of(faults))
        .withClients(6, 60, 10_000)
        .withSeed(1)
        .withSettings(RING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"register", "ephemeral", "lock", "watch"})
  @Tag("runs")
  void guaranteesHoldWhileKeysMove(String workload) {
    Simulation.Result result = Simulation.run(spec(workload, "kill", "ring-change"));
    assertThat(result.judgement().verdict())
        .as(result.judgement().reason())
        .isEqualTo(Verdict.VALID);
    assertThat(result.invariants()).isEmpty();
    assertThat(result.history())
        .anyMatch(line -> String.valueOf(line.value()).matches(".*of e1,e3; [1-9].*"));
  }

  @Test
  @Tag("slow")
  void theSameSeedGivesTheSameRun() {
    RunSpec spec = spec("session", "pause", "ring-change");
    assertThat(Simulation.run(spec).traceHash()).isEqualTo(Simulation.run(spec).traceHash());
  }

  @Test
  @Tag("runs")
  void everyEnsembleGetsWork() {
    assertThat(Simulation.answers(spec("register").withRate(500)))
        .hasSize(3)
        .allMatch(answers -> answers > 500);
  }

  @Test
  void optionsThatARingDoesNotSupportAreRefused() {
    assertThatThrownBy(() -> RandomSimulation.draw(1, "replicas", "", RING))
        .hasMessageContaining("does not support");
    assertThatThrownBy(() -> RandomSimulation.draw(1, "", "", RingRuns.with(RING, 17)))
        .hasMessageContaining("1 to 16");
  }

  @Test
  @Tag("simulation")
  @Tag("slow")
  void noSeedFailsUnderAllFaults() throws InterruptedException {
    assertThat(
            SimulationBatch.run(1, 20, seed -> RandomSimulation.draw(seed, "", "", RING), _ -> {})
                .failures())
        .isEmpty();
  }
}
