package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A server that must be unlocked after each start, with the key that it gave to {@code init}. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class StartHookIT {
  private static final String RUN = "run assay.yaml --schedule faults --seed 1 --cluster ";

  @TempDir private Path folder;

  @BeforeEach
  void copyServer() throws IOException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
    Path sources = SourceTree.ofProject().root().resolve("harness/cli/src/test/resources/sealed");
    for (String name : List.of("assay.yaml", "sealed.py")) {
      Files.copy(sources.resolve(name), folder.resolve(name));
    }
    Files.writeString(folder.resolve("faults"), "kill 500 100 roles=n1\nmillis=2500\n");
  }

  private String assay(int code, String line) throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.run(folder, line.split(" "));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return run.out() + run.err();
  }

  private void change(String text, String replacement) throws IOException {
    Path file = folder.resolve("assay.yaml");
    Files.writeString(file, Files.readString(file).replace(text, replacement));
  }

  private void assertUnlockedTwice(String cluster) throws Exception {
    assertThat(assay(0, RUN + cluster))
        .containsPattern("recovers +valid")
        .containsPattern("progress +untested");
    Path run = folder.resolve("results/latest").toRealPath();
    assertThat(Files.readAllLines(run.resolve("history.jsonl")))
        .filteredOn(line -> line.contains("\"prepared\""))
        .hasSize(2);
    assertThat(run.resolve("hooks.log")).content().contains("asked with REDACTED");
    assertThat(run.resolve("junit.xml"))
        .content()
        .containsPattern("\"progress\"[^>]*>\\s*<skipped");
    assertThat(folder.resolve("hacked")).doesNotExist();
    assertThat(run.resolve("n1.secret")).content().startsWith("k3y-");
    Files.delete(run.resolve("n1.secret"));
    SecretsIT.assertNowhereIn(run, "k3y-");
  }

  @Test
  @Tag("slow")
  void theHookUnlocksEachProcessOnVirtualTime() throws Exception {
    assertUnlockedTwice("virtual");
  }

  @Test
  @Tag("slow")
  void theHookUnlocksEachProcessInNamespaces() throws Exception {
    assertUnlockedTwice("namespace");
  }

  @Test
  @Tag("slow")
  void aHookThatFailsAfterARestartIsNoViolation() throws Exception {
    change("started: ", "started: mkdir {{folder}}/once && ");
    assertThat(assay(2, RUN + "virtual"))
        .contains("n1 waited for the hook started: it exited with 1");
  }

  @Test
  @Tag("slow")
  void aNodeThatDoesNotComeBackIsStillAViolation() throws Exception {
    change("command: ", "command: mkdir {{data}}/once || sleep 999; ");
    assertThat(assay(1, RUN + "virtual")).containsPattern("recovers +invalid");
  }

  @Test
  @Tag("slow")
  void crashStatesKeepTheSecret() throws Exception {
    var _ =
        assay(
            0,
            "explore assay.yaml --cluster virtual --faults kill,power-loss,disk-slow --seed 1"
                + " --time-budget 60s");
    try (var searches = Files.list(folder.resolve("results"))) {
      Path search =
          searches.filter(it -> it.toString().contains("explore-")).findAny().orElseThrow();
      assertThat(Files.readAllLines(search.resolve("trials.jsonl")))
          .anyMatch(line ->
              line.contains("\"recording\"")
                  && line.contains("\"STATE\"")
                  && line.contains("\"VALID\""));
    }
  }
}
