package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cli.compatibility.Stored;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs and crash states that a release recorded are reported and replayed. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class ReleasedRunsIT {
  @TempDir private Path folder;

  @BeforeEach
  void copyStoredFiles() throws IOException {
    Stored.copy("71ee1c8d", folder);
  }

  @ParameterizedTest
  @ValueSource(strings = {"groups", "stretches", "plugin"})
  void aRunGetsAReport(String run) throws Exception {
    var _ = assay(0, "report --plugin 71ee1c8d.jar " + run);
    assertThat(folder.resolve(run + "/report.html")).isNotEmptyFile();
  }

  @Test
  @Tag("slow")
  void aRunWithGroupsHitsTheSameGroupAgain() throws Exception {
    requireNamespaces();
    assertThat(assay(0, "run --replay groups")).contains("proven (cache:kill)");
    assertThat(plan("results/latest").findValues("order"))
        .hasSize(2)
        .isEqualTo(plan("groups").findValues("order"));
  }

  @Test
  @Tag("slow")
  void aRunWithAWorkloadPluginLoadsItsJarAgain() throws Exception {
    requireNamespaces();
    assertThat(assay(0, "run --replay plugin")).contains("Every key that was read has its value.");
    assertThat(folder.resolve("results/latest/history.jsonl"))
        .content()
        .contains("first\"", "once\"", "next\"", "k0\"", "\"f\":\"read\"");
  }

  /** The verdict may be unknown: a slow machine can miss a fault's cue or its proof. */
  @Test
  @Tag("slow")
  void aRunWithStretchesRepeatsThem() throws Exception {
    AssayProcess run = AssayProcess.run(folder, "run", "--replay", "stretches");
    assertThat(run.exitCode()).as(run.out() + run.err()).isIn(0, 2);
    assertThat(stretchFaults("results/latest")).hasSize(7).isEqualTo(stretchFaults("stretches"));
    assertThat(folder.resolve("results/latest/history.jsonl")).content().contains("\"stretch\":3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run --replay finding-1",
        "run --file described/unsynced.yaml --schedule finding-1.schedule"
      })
  @Tag("slow")
  void aCrashStateStillLacksItsAcknowledgedWrites(String command) throws Exception {
    requireNamespaces();
    assertThat(assay(1, command)).contains("Not linearizable");
  }

  @Test
  void aDescriptionWithActionsAndInvariantsRunsItsSchedule() throws Exception {
    copyVirtualRuns();
    String files = "--file 1.0.0/described/assay.yaml --schedule 1.0.0/faults.schedule";
    assertThat(assay(0, "run --cluster virtual --seed 1 " + files))
        .contains("proven (action-compact, kill)", "The claimed invariants hold", "(1 held)");
    assertThat(plan("results/latest")).hasSize(2).isEqualTo(plan("1.0.0/run"));
    assertThat(folder.resolve("results/latest/states.jsonl")).content().contains("digest=b");
  }

  @Test
  @Tag("slow")
  void anArchiveWithSettingsShowsItsViolation() throws Exception {
    copyVirtualRuns();
    assertThat(assay(1, "run --replay 1.0.0/finding.zip")).containsPattern("watch-range +invalid");
  }

  private void copyVirtualRuns() throws IOException {
    requireNamespaces();
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    Stored.copy("1.0.0", folder.resolve("1.0.0"));
  }

  private static void requireNamespaces() {
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
    if (System.getenv("ASSAY_REQUIRE_NAMESPACES") == null) {
      assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
      assumeTrue(Program.isThere("iptables-restore"), "iptables is not installed");
    }
  }

  private String assay(int exitCode, String command) throws Exception {
    AssayProcess run = AssayProcess.run(folder, command.split(" "));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
    return run.out();
  }

  private JsonNode plan(String run) {
    return JsonMapper.shared().readTree(folder.resolve(run + "/run.json").toFile()).path("plan");
  }

  private List<JsonNode> stretchFaults(String run) {
    return plan(run)
        .valueStream()
        .map(fault -> fault.path("parameters"))
        .filter(parameters -> parameters.has("stretch"))
        .toList();
  }
}
