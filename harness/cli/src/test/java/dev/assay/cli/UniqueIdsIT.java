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

/** A generator that reserves ranges of ids on disk, with a client that declares nothing else. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class UniqueIdsIT {
  private static final String RUN =
      "run --file assay.yaml --cluster virtual --time-limit 4s --concurrency 2 --rate 30 --seed 1";
  private static final String EXPLORE =
      "explore --file assay.yaml --cluster virtual --parallel 1 --max-findings 1 --seed 1";

  @TempDir private Path folder;

  @BeforeEach
  void copyServer() throws IOException {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
    Path source = SourceTree.ofProject().root().resolve("harness/cli/src/test/resources/ids");
    for (String name : List.of("assay.yaml", "server.py", "client.py")) {
      Files.copy(source.resolve(name), folder.resolve(name));
    }
  }

  private String assay(int code, String words) throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.run(folder, words.split(" ", -1));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return run.out() + run.err();
  }

  @Test
  @Tag("slow")
  void syncedRangesSurviveAPowerLoss() throws Exception {
    assertThat(assay(0, RUN + " --faults power-loss"))
        .contains("ids are unique", "proven (power-loss)");
  }

  @Test
  @Tag("slow")
  void aSearchFindsThatARangeIsNotSynced() throws Exception {
    assertThat(assay(1, EXPLORE + " --set bug=unsynced --time-budget 2m"))
        .contains("unique-ids: duplicated", "(power-loss) of its schedule");
  }

  @Test
  void aClientWithoutAnyWorkloadIsReferredToTheManual() throws Exception {
    Path client = folder.resolve("client.py");
    Files.writeString(client, Files.readString(client).replace("[\"generate\"]", "[\"other\"]"));
    assertThat(assay(64, RUN + " --workload unique-ids"))
        .hasLineCount(1)
        .contains("does not declare the operations generate", "docs/reference/operations.md")
        .doesNotContain("supported workloads");
  }

  @Test
  @Tag("slow")
  void aKillShowsAForgottenCounterOnTheReportPage() throws Exception {
    assertThat(assay(1, RUN + " --faults kill --set bug=forgetful")).contains("Meanwhile: kill");
    assertThat(folder.resolve("results/latest/report.html")).content().contains("was issued twice");
  }

  @Test
  @Tag("slow")
  void aSearchFindsNothingIfRangesAreSynced() throws Exception {
    assertThat(assay(0, EXPLORE + " --time-budget 40s")).contains("Computed crash states");
  }
}
