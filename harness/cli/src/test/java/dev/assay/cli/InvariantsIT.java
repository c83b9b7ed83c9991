package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Invariants that a description claims over the values of its hook {@code state}. */
@Tag("runs")
final class InvariantsIT {
  private static final Path ROOT = SourceTree.ofProject().root();
  private static final String RUN =
      "run --file assay.yaml --cluster virtual --nodes 1 --workload set --faults kill --rate 10"
          + " --time-limit 5s --seed 1";

  @TempDir private Path folder;

  @BeforeAll
  static void needsNamespaces() {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
  }

  /** {@code asked} counts the queries since the node's start. */
  private void claim(String invariants) throws IOException {
    claim(invariants, "echo >> {{folder}}/asked; echo asked=$(wc -l < {{folder}}/asked)", ":");
  }

  private void claim(String invariants, String hook, String atStart) throws IOException {
    for (String name : List.of("store.py", "client.py")) {
      Files.write(
          folder.resolve(name), Files.readAllBytes(ROOT.resolve("examples/tutorial/" + name)));
    }
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: store
        port: 7000
        command: ': > {{folder}}/asked; %s; exec python3 store.py {{name}} {{data}}'
        hooks:
          leader: "true"
          state: %s
        client: {program: python3 client.py}
        claims: {failover: none, invariants: {%s}}
        """
            .formatted(atStart, hook, invariants));
  }

  private String assay(int code, String words) throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return run.out();
  }

  @Test
  @Tag("slow")
  void aHookThatFailsIsQuotedAndEachFailedAssertionHasItsOwnTestCase() throws Exception {
    String failure =
        "{\"antithesis_assert\":{\"assert_type\":\"always\",\"message\":\"%s\",\"hit\":true,"
            + "\"condition\":false}}";
    Files.writeString(folder.resolve("two"), failure.formatted("one") + failure.formatted("two"));
    claim(
        "monotonic: [term]",
        "echo term=3; no-such-program",
        "cat two > $ANTITHESIS_SDK_LOCAL_OUTPUT");
    assertThat(assay(1, RUN.replace("kill", "none").replace("5s", "1s")))
        .containsPattern("invariants +unknown .*exited with 127: term=3 .*no-such-program");
    assertThat(folder.resolve("results/latest/junit.xml"))
        .content()
        .contains("name=\"assertions: one\"", "name=\"assertions: two\"");
  }

  @Test
  @Tag("slow")
  void aValueThatARestartResetsBreaksOnlyTheClaimAcrossRestarts()
      throws IOException, InterruptedException {
    claim("monotonic: [asked]");
    assertThat(assay(0, RUN)).containsPattern("invariants +valid").doesNotContain("Not tested: as");
    claim("monotonic-across-restarts: [asked]");
    String violation = "On n1, asked fell from \\d+ to \\d across a restart";
    assertThat(assay(1, RUN)).containsPattern(violation);
    Path run = folder.resolve("results/latest").toRealPath();
    assertThat(run.resolve("report.html")).content().contains("reports that it leads, with asked=");
    assertThat(assay(1, "check " + run)).containsPattern(violation);
  }
}
