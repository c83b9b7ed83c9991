package dev.assay.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs plugins that were compiled against earlier versions; see {@code jars/README.md}. */
final class ReleasedPluginIT {
  @TempDir private Path results;

  private AssayCall run(String jar, String system, String... more)
      throws ReflectiveOperationException {
    List<String> words = new ArrayList<>(List.of("run", "--plugin", Jars.path(jar).toString()));
    words.addAll(List.of("--system", system, "--nodes", "1", "--faults", "none", "--seed", "1"));
    words.addAll(List.of("--time-limit", "2s", "--json", "--out", results.toString()));
    words.addAll(List.of(more));
    return AssayCall.of(words.toArray(String[]::new));
  }

  @Test
  void aServerOfRegistersIsValid() throws ReflectiveOperationException {
    AssayCall run = run("plugin", "released-registers");
    assertThat(run.exitCode()).as(run.out()).isZero();
    assertThat(run.out()).contains("\"verdict\":\"valid\"");
  }

  @Test
  @Tag("runs")
  void itsBugIsFound() throws ReflectiveOperationException {
    AssayCall run = run("plugin", "released-registers", "--set", "bug=stale");
    assertThat(run.exitCode()).as(run.out()).isEqualTo(1);
    assertThat(run.out()).contains("Not linearizable");
  }

  @Test
  void aSystemWithSessionsIsValid() throws ReflectiveOperationException {
    AssayCall run = run("plugin", "released-tree");
    assertThat(run.exitCode()).as(run.out()).isZero();
    assertThat(run.out()).contains("\"verdict\":\"valid\"", "\"leaders\":1");
  }

  @Test
  @Tag("runs")
  void aServerStatesItsVersionAndThatItKeepsNoData() throws ReflectiveOperationException {
    AssayCall run = run("1e6fade6", "volatile-registers", "--rate", "200");
    assertThat(run.exitCode()).as(run.out()).isZero();
    assertThat(results.resolve("latest/run.json"))
        .content()
        .contains("Volatile 1.2.3", "keepsNoData");
  }

  @Test
  @Tag("runs")
  void aServersMaintenanceActionIsPerformed() throws IOException, ReflectiveOperationException {
    Path schedule = Files.writeString(results.resolve("s"), "action-compact 100 10 roles=n1\n");
    List<String> words = new ArrayList<>(List.of("run", "--plugin", "" + Jars.path("1.0.0")));
    words.addAll(List.of("--system", "compacting-registers", "--nodes", "1", "--seed", "1"));
    words.addAll(List.of("--workload", "register", "--schedule", schedule.toString()));
    words.addAll(List.of("--json", "--out", results.toString()));
    AssayCall run = AssayCall.of(words.toArray(String[]::new));
    assertThat(run.exitCode()).as(run.out()).isEqualTo(1);
    assertThat(run.out()).contains("Not linearizable");
  }

  @Test
  @Tag("runs")
  void aSystemIsInitializedAndExplainsItsViolation() throws ReflectiveOperationException {
    AssayCall run = run("1e6fade6", "bootstrapped", "--rate", "200");
    assertThat(run.exitCode()).as(run.out()).isEqualTo(1);
    assertThat(results.resolve("latest/verdict.json"))
        .content()
        .contains("the known read error of 1 node");
  }
}
