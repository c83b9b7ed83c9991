package dev.assay.testbed.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.assay.batch.Trials;
import dev.assay.core.run.RunSpec;
import dev.assay.shrink.ShrinkCandidate;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SimulatedShrinkerTest {
  private final List<String> steps = new ArrayList<>();

  private ShrinkCandidate shrink(Simulation.Result failed)
      throws IOException, InterruptedException {
    return SimulatedShrinker.inMemory(
            failed,
            Simulation.Inside.IGNORED,
            new Trials(Trials.CORES, Trials.UNLIMITED),
            steps::add)
        .smallest();
  }

  private static Simulation.Result run(long seed, String workload, String bug) {
    return Simulation.run(RandomSimulation.draw(seed, workload, bug));
  }

  @Test
  @Tag("simulation")
  void aFailingRunBecomesSmallAndFailsInTheSameWay() throws IOException, InterruptedException {
    Simulation.Result failed = run(1, "set", "reply-before-commit");
    ShrinkCandidate shrunk = shrink(failed);
    Simulation.Result small =
        Simulation.run(shrunk.spec(), shrunk.plan(), Simulation.Inside.IGNORED);
    assertThat(small.plan()).hasSizeLessThanOrEqualTo(5);
    assertThat(small.spec().nodes()).isLessThanOrEqualTo(failed.spec().nodes());
    assertThat(steps).isNotEmpty();
    assertThat(SimulationBatch.seeded(small).anomaly())
        .isEqualTo(SimulationBatch.seeded(failed).anomaly());
    Simulation.Result again = Simulation.run(small.spec(), small.plan(), Simulation.Inside.IGNORED);
    assertThat(again.traceHash()).isEqualTo(small.traceHash());
  }

  @Test
  @Tag("simulation")
  void settingsOfNodesThatAreLeftOutAreLeftOutToo() throws IOException, InterruptedException {
    RunSpec drawn = RandomSimulation.draw(1, "set", "reply-before-commit").withNodes(3);
    Map<String, String> settings = new TreeMap<>(drawn.settings());
    settings.put("clockRate.n3", "1.01");
    settings.put("slowSyncNode", "n3");
    settings.put("slowSyncMicros", "1000");
    Simulation.Result failed = Simulation.run(drawn.withSettings(settings));
    ShrinkCandidate small = shrink(failed);
    assertThat(small.plan()).hasSizeLessThanOrEqualTo(5);
    assertThat(small.spec().settings()).doesNotContainKeys("clockRate.n3", "slowSyncNode");
  }

  @Test
  void aRunThatDoesNotFailIsNotShrunk() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> shrink(run(1, "set", "")))
        .withMessageContaining("did not fail");
  }
}
