package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each bug of {@code examples/udp-raft} needs one kind of fault, which the search must reach. */
@Tag("runs")
@Tag("mutants")
@Tag("slow")
final class UdpRaftIT {
  private static final Path EXAMPLE = SourceTree.ofProject().root().resolve("examples/udp-raft");

  @TempDir private Path folder;

  @BeforeAll
  static void build() throws IOException, InterruptedException {
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
    assumeTrue(NodeDisk.lack(false).isEmpty(), NodeDisk.lack(false));
    assumeTrue(Program.isThere("cc") && Program.isThere("python3"), "it needs cc and python3");
    var _ = Program.run("", List.of(EXAMPLE.resolve("build").toString()));
  }

  @ParameterizedTest
  @CsvSource({
    "lost-rename, preallocate, 1",
    "zero-tail, append, 1",
    "failed-sync, append, 1",
    "kill-then-power-loss, append, 1",
    "unsynced-folder, append, 1",
    "wall-clock, append, 1",
    "late-datagram, append, 1",
    "partial-partition, append, 1",
    "late-snapshot, append, 1",
    "none, append, 0",
    "none, preallocate, 0"
  })
  void threeMinutesOfSearchFindEachBugAndNothingElse(String bug, String log, int code)
      throws Exception {
    String options =
        "--set bug=%s --set log=%s --time-budget 3m --max-findings 1 --seed 1".formatted(bug, log);
    List<String> words = new ArrayList<>(List.of("explore", "--file", EXAMPLE + "/assay.yaml"));
    words.addAll(List.of(options.split(" ", -1)));
    AssayProcess search = AssayProcess.run(folder, words.toArray(String[]::new));
    assertThat(search.exitCode()).as(search.out() + search.err()).isEqualTo(code);
  }
}
