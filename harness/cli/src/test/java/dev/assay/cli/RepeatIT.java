package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A run of real servers is repeated with the plan that it had, and not with that of its seed; and
 * where its history is there, by the moments in which its faults struck.
 */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class RepeatIT {
  @TempDir private Path folder;

  @Test
  void theStoredPlanIsCarriedOut() throws IOException, InterruptedException {
    RunSpec spec =
        RunSpec.of("reference")
            .withNodes(1)
            .withWorkload("set")
            .withFaults(List.of("pause"))
            .withClients(2, 20, 6_000)
            .withSeed(7);
    PlannedFault pause =
        new PlannedFault(
            5, "pause", 1_500_000_000L, 1_000_000_000L, Map.of("order", List.of("n1"), "size", 1L));
    Path file = folder.resolve("run.json");
    RunSpecJson.write(
        file,
        new RunDescription(spec, List.of("mixed"), "now", Map.of(), List.of(pause), Map.of()));
    AssayProcess run = AssayProcess.run(folder, "run", "--replay", "run.json");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.out())
        .contains("faults: 1 asked, 1 proven (pause)")
        .contains("again:  ./assay run --replay results/set-mixed-reference/");
    RunDescription made = RunSpecJson.read(folder.resolve("results/latest/run.json"));
    assertThat(made.spec()).isEqualTo(spec);
    assertThat(made.plan()).containsExactly(pause);

    AssayProcess again = AssayProcess.run(folder, "run", "--replay", "results/latest");
    assertThat(again.exitCode()).as(again.err()).isZero();
    assertThat(RunSpecJson.read(folder.resolve("results/latest/run.json")).plan())
        .singleElement()
        .satisfies(fault -> {
          assertThat(fault.durationNanos()).isEqualTo(pause.durationNanos());
          assertThat(fault.parameters()).containsEntry("thenLed", "n1").containsEntry("size", 1L);
        });
  }
}
