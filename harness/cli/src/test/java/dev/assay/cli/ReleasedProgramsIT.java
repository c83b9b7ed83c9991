package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cli.compatibility.Stored;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A description and a client program that were written for a release still run. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class ReleasedProgramsIT {
  private static final Path STORED =
      Path.of("src/test/resources/compatibility/stored/1e6fade6/described");

  @TempDir private Path folder;

  @BeforeEach
  void copyPrograms() throws Exception {
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
    for (String name : List.of("assay.yaml", "server.py", "client.py")) {
      Files.copy(STORED.resolve(name), folder.resolve(name));
    }
  }

  /** Returns the run's {@code run.json}. */
  private String validRun(String... words) throws Exception {
    AssayProcess run = AssayProcess.run(folder, words);
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    return Files.readString(folder.resolve("results/latest/run.json"));
  }

  @Test
  void aClientOfProtocolVersionOneIsUnderstood() throws Exception {
    List<String> words = new ArrayList<>(List.of("run", "--nodes", "1", "--faults", "none"));
    words.addAll(List.of("--concurrency", "2", "--time-limit", "2s", "--seed", "1"));
    words.addAll(List.of("--server", "exec python3 server.py"));
    words.addAll(List.of("--client", "exec python3 client.py"));
    assertThat(validRun(words.toArray(String[]::new))).contains("Stored 1.2.3", "keepsNoData");
  }

  @Test
  @Tag("slow")
  void aRunOfTwoCommandsIsReplayed() throws Exception {
    Stored.copy("040295a0", folder);
    JsonNode before = JsonMapper.shared().readTree(folder.resolve("run/run.json"));
    JsonNode after = JsonMapper.shared().readTree(validRun("run", "--replay", "run"));
    for (String field : List.of("system", "cluster", "server", "client", "settings")) {
      assertThat(after.path(field)).as(field).isEqualTo(before.required(field));
    }
    assertThat(after.path("plan").findValuesAsString("kind"))
        .containsExactly("pause", "pause", "pause");
  }

  @Test
  @Tag("slow")
  void theKeysAndPlaceholdersOfADescriptionKeepTheirMeaning() throws Exception {
    if (System.getenv("ASSAY_REQUIRE_NAMESPACES") == null) {
      assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
      assumeTrue(Program.isThere("iptables-restore"), "iptables is not installed");
    }
    assertThat(validRun("run", "--file", "assay.yaml", "--seed", "1"))
        .contains("4.5.6", "total-queue", "keepsNoData");
  }
}
