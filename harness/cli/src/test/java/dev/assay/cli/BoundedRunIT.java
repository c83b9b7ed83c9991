package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs that exceed a bound, from command to verdict. Unbounded, each would be valid after a minute.
 */
@Tag("runs")
@Tag("slow")
final class BoundedRunIT {
  private static final String RUN =
      "run --file assay.yaml --nodes 2 --concurrency 2 --rate 20 --faults none --time-limit 1m";

  @TempDir private Path folder;

  @BeforeEach
  void copyTheSkeleton() throws IOException {
    if (System.getenv("ASSAY_REQUIRE_NAMESPACES") == null) {
      assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
      assumeTrue(Program.isThere("python3"), "needs python3");
    }
    Path root = SourceTree.ofProject().root();
    for (String file : List.of("assay.yaml", "server.py", "client.py")) {
      Files.copy(root.resolve("examples/described").resolve(file), folder.resolve(file));
    }
    Files.writeString(
        folder.resolve("assay.yaml"), "hooks:\n  ready: exit 0\n", StandardOpenOption.APPEND);
    Files.copy(
        root.resolve("harness/cluster/src/test/resources/hostile.py"),
        folder.resolve("hostile.py"));
  }

  /** Makes n2's command under this key start a hostile program in the background. */
  private void spoil(String key, String hostile, String bounds) throws IOException {
    Path file = folder.resolve("assay.yaml");
    String start = "test {{name}} = n2 && (%s >/dev/null 2>&1 &); ".formatted(hostile);
    assertThat(file).content().contains(key + ": ");
    String text = Files.readString(file).replace(key + ": ", key + ": " + start);
    Files.writeString(file, text + bounds + "\n");
  }

  private String assay(int code, String bounds, String line) throws Exception {
    List<String> prefix = List.of("env", "ASSAY_BOUNDS=" + bounds);
    AssayProcess run =
        AssayProcess.await(folder, AssayProcess.beginBehind(prefix, folder, line.split(" ")));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return (run.out() + run.err()).replaceAll("\\s+", " ");
  }

  @ParameterizedTest
  @CsvSource({
    "command, python3 hostile.py temporary, disk: 2m, Node n2 exceeded its bound of 2 MiB",
    "ready, python3 hostile.py daemons, processes: 40, Node n2 exceeded its bound of 40 processes",
    "program, python3 hostile.py memory, memory: 96m, A client program of n2 exceeded its bound"
  })
  void theRunEndsUnknownAndNamesTheOffenderAndTheKey(
      String key, String hostile, String bound, String message) throws Exception {
    spoil(key, hostile, "bounds: {" + bound + "}");
    assertThat(assay(2, "processes=9999", RUN))
        .contains(message, "set bounds." + bound.split(":", 2)[0])
        .doesNotContain("although no fault");
  }

  @Test
  void theVariableSetsBoundsAndTheHistoryKeepsTheVerdict() throws Exception {
    spoil("command", "python3 hostile.py zombies", "");
    assertThat(assay(64, "processes=many", RUN)).contains("ASSAY_BOUNDS: processes: expected");
    assertThat(assay(2, "processes=40", RUN)).contains("bound of 40 processes");
    assertThat(assay(2, "", "check results/latest")).contains("bound of 40 processes");
  }
}
