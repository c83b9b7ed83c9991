package dev.assay.cli.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plugin that was compiled against an earlier version is run and judged: {@code jars/plugin}. */
final class ReleasedPluginIT {
  @TempDir private Path results;

  private AssayCall run(String system, String... more) throws ReflectiveOperationException {
    List<String> words =
        new ArrayList<>(List.of("run", "--plugin", Jars.path("plugin").toString()));
    words.addAll(List.of("--system", system, "--nodes", "1", "--faults", "none", "--seed", "1"));
    words.addAll(List.of("--time-limit", "2s", "--json", "--out", results.toString()));
    words.addAll(List.of(more));
    return AssayCall.of(words.toArray(String[]::new));
  }

  @Test
  void aServerOfRegistersIsValid() throws ReflectiveOperationException {
    AssayCall run = run("released-registers");
    assertThat(run.exitCode()).as(run.out()).isZero();
    assertThat(run.out()).contains("\"verdict\":\"valid\"");
  }

  @Test
  @Tag("runs")
  void itsBugIsFound() throws ReflectiveOperationException {
    AssayCall run = run("released-registers", "--set", "bug=stale");
    assertThat(run.exitCode()).as(run.out()).isEqualTo(1);
    assertThat(run.out()).contains("Not linearizable");
  }

  @Test
  void aSystemWithSessionsIsValid() throws ReflectiveOperationException {
    AssayCall run = run("released-tree");
    assertThat(run.exitCode()).as(run.out()).isZero();
    assertThat(run.out()).contains("\"verdict\":\"valid\"", "\"leaders\":1");
  }
}
