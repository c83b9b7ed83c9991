package dev.assay.testbed.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunSpec;
import dev.assay.server.bug.SeededBug;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The invariants inside: seeded bugs break them, and only when they are looked at. */
class InternalInvariantsTest {
  private static final int SEEDS = 20;

  @ParameterizedTest
  @CsvSource({
    "QUORUM_SHORT, is durable on only",
    "REPLY_BEFORE_COMMIT, no node has applied anything above",
  })
  @Tag("runs")
  void aSeededBugBreaksDurability(SeededBug bug, String what) {
    assertThat(firstBroken(bug)).anyMatch(broken -> broken.contains(what));
  }

  @Test
  @Tag("simulation")
  void invariantsAreNotCheckedWhenDisabled() {
    RunSpec spec = spec(1, SeededBug.REPLY_BEFORE_COMMIT);
    Simulation.Result looked = Simulation.run(spec, FaultPlans.of(spec), Simulation.Inside.WATCHED);
    Simulation.Result ignored =
        Simulation.run(spec, FaultPlans.of(spec), Simulation.Inside.IGNORED);
    assertThat(looked.invariants()).isNotEmpty();
    assertThat(ignored.invariants()).isEmpty();
    assertThat(ignored.traceHash()).isEqualTo(looked.traceHash());
    assertThat(ignored.history()).isEqualTo(looked.history());
  }

  @Test
  void theHeadingOfAViolatedInvariantDoesNotRepeatTheReason() {
    assertThat(failed("inside: … at …: wrong").heading())
        .isEqualTo("the server violated an internal invariant");
    assertThat(failed("durable: lost").heading()).isEqualTo("durable: lost");
  }

  private static SimulationBatch.Seeded failed(String anomaly) {
    return new SimulationBatch.Seeded(
        7, true, Verdict.VALID, anomaly, "", 0, 0, 0, new TreeMap<>());
  }

  private static List<String> firstBroken(SeededBug bug) {
    for (long seed = 1; seed <= SEEDS; seed++) {
      RunSpec spec = spec(seed, bug);
      List<String> broken =
          Simulation.run(spec, FaultPlans.of(spec), Simulation.Inside.WATCHED).invariants();
      if (!broken.isEmpty()) {
        return broken;
      }
    }
    return List.of();
  }

  private static RunSpec spec(long seed, SeededBug bug) {
    RunSpec drawn = RandomSimulation.draw(seed, "register", bug.word());
    return drawn.nodes() > 1 ? drawn : RandomSimulation.completed(drawn.withNodes(3));
  }
}
