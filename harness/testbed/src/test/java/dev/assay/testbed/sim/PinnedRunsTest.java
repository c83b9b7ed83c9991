package dev.assay.testbed.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Plan;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.run.TimeRange;
import dev.assay.core.spi.NodeGroups;
import dev.assay.engine.backend.Backends;
import dev.assay.engine.define.RunRequest;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.Stretches;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * A change to the way that plans are drawn or executed must not alter them by accident. After a
 * deliberate change, also one to the server or the simulator, run with {@code -Dassay.record=true}.
 */
final class PinnedRunsTest {
  private static final Path PINS = Path.of("src/test/resources/pinned-runs.txt");
  private static final FaultPolicy EXPLICIT =
      new FaultPolicy(new TimeRange(500, 2_000), new TimeRange(200, 1_000), true);

  /** Fixed, so that a new kind of fault changes no pin. */
  private static final List<String> KINDS =
      List.of(
          "delay",
          "kill",
          "kill-all",
          "kill-leader",
          "partition",
          "partition-bridge",
          "partition-leader",
          "partition-one",
          "partition-oneway",
          "pause",
          "pause-leader",
          "power-loss",
          "restart",
          "rolling-restart");

  private final List<String> pins = new ArrayList<>();

  @Test
  void eachSeedKeepsItsPlanAndItsTraceHash() throws IOException {
    for (long seed = 1; seed <= 4; seed++) {
      RunSpec spec =
          RunRequest.DEFAULTS
              .withSeed(seed)
              .withNodes(seed % 2 == 0 ? 5 : 3)
              .withFaults(KINDS)
              .withClients(5, 20, 40_000);
      pin("overlapping", spec);
      pin("explicit", spec.withFaultPolicy(EXPLICIT));
      pinStretches(spec);
    }
    if (Boolean.getBoolean("assay.record")) {
      Files.write(PINS, pins);
    }
    assertThat(pins).containsExactlyElementsOf(Files.readAllLines(PINS));
  }

  private void pin(String name, RunSpec spec) {
    List<PlannedFault> real = Backends.named("process").plan(spec, NodeGroups.of(spec.nodeNames()));
    Simulation.Result run = Simulation.run(RandomSimulation.completed(spec.withCluster("sim")));
    pins.add(
        "seed %d, %s: real plan %08x, simulated plan %08x, trace %016x"
            .formatted(spec.seed(), name, digest(real), digest(run.plan()), run.traceHash()));
  }

  private void pinStretches(RunSpec spec) {
    List<String> cuts = FaultKind.words(List.of(FaultKind.PARTITION_ONE, FaultKind.PAUSE));
    List<PlannedFault> all = new ArrayList<>();
    for (List<String> kinds : List.of(KINDS, cuts, List.of("kill"))) {
      Stretches source = new Stretches(kinds, spec.nodes(), new Seed(spec.seed()));
      for (long number = 1; number <= 200; number++) {
        all.addAll(new Plan(source.draw(number, number % 3 == 0).steps()).stored());
      }
    }
    pins.add("seed %d, stretches: %08x".formatted(spec.seed(), digest(all)));
  }

  private static int digest(List<PlannedFault> plan) {
    return plan.toString().hashCode();
  }
}
