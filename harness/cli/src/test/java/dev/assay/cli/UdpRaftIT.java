package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each bug of {@code examples/udp-raft} needs one kind of fault. The searches are bounded in
 * trials, because the number that fit into a time budget depends on the machine's load.
 */
@Tag("runs")
@Tag("mutants")
@Tag("slow")
@Execution(ExecutionMode.CONCURRENT)
final class UdpRaftIT {
  private static final Path EXAMPLE = SourceTree.ofProject().root().resolve("examples/udp-raft");
  private static final String CRASHES =
      "--cluster namespace --no-chains --faults kill,disk-slow,disk-error,power-loss";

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
    "failed-sync, linearizable",
    "wall-clock, linearizable",
    "late-datagram, linearizable",
    "partial-partition, progress",
    "late-snapshot, linearizable"
  })
  void aScheduleFailsOnlyWithItsBug(String bug, String guarantee) throws Exception {
    AssayProcess faulty = schedule(bug, bug);
    assertThat(faulty.out()).as(faulty.err()).containsPattern(guarantee + " +invalid");
    AssayProcess correct = schedule(bug, "none");
    assertThat(correct.exitCode()).as(correct.out() + correct.err()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"empty-vote", "late-request"})
  void aLostDiskOrALateRequestFailsOnlyWithItsBug(String bug) throws Exception {
    String command =
        "run --cluster virtual --seed 1 --file %s/repairing.yaml".formatted(EXAMPLE)
            + " --schedule %s/schedules/%s.schedule".formatted(EXAMPLE, bug);
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    AssayProcess faulty = AssayProcess.run(folder, (command + " --set bug=" + bug).split(" ", -1));
    assertThat(faulty.out()).as(faulty.err()).containsPattern("linearizable +invalid");
    AssayProcess correct = AssayProcess.run(folder, command.split(" ", -1));
    assertThat(correct.exitCode()).as(correct.out() + correct.err()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"virtual", "namespace"})
  void aServerThatNeverSyncsSurvivesEachLossOfAMinority(String cluster) throws Exception {
    assumeTrue(Backends.named(cluster).unavailable().isEmpty(), "it needs --cluster " + cluster);
    String command =
        "run --seed 1 --faults disk-wipe,disk-rollback,power-loss --time-limit 15s --concurrency 3"
            + " --rate 50 --cluster %s --file %s/unsynced.yaml".formatted(cluster, EXAMPLE);
    AssayProcess run = AssayProcess.run(folder, command.split(" ", -1));
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(Files.readString(folder.resolve("results/latest/history.jsonl")))
        .contains("now has no file", "now equals a copy");
  }

  private AssayProcess schedule(String name, String bug) throws Exception {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    Path schedule = EXAMPLE.resolve("schedules/" + name + ".schedule");
    Files.write(folder.resolve("faults"), Files.readAllBytes(schedule));
    return AssayProcess.run(
        folder, words("run --cluster virtual --schedule faults --set bug=" + bug));
  }

  @ParameterizedTest
  @CsvSource({
    "lost-rename, preallocate",
    "zero-tail, append",
    "kill-then-power-loss, append",
    "unsynced-folder, append"
  })
  void aSearchFindsEachBugOfTheRecovery(String bug, String log) throws Exception {
    assertThat(search(CRASHES + " --set bug=%s --set log=%s".formatted(bug, log), 100).found())
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--set log=append", CRASHES + " --set log=preallocate"})
  void aSearchFindsNothingInTheCorrectServer(String options) throws Exception {
    BoundedSearch search = search(options, 20);
    assertThat(search.anomaly()).isEmpty();
    assertThat(search.valid()).isGreaterThanOrEqualTo(15);
  }

  private BoundedSearch search(String options, int trials) throws Exception {
    return BoundedSearch.of(folder, trials, List.of(words(options)));
  }

  private static String[] words(String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ", -1)));
    words.addAll(List.of("--seed", "1", "--file", EXAMPLE + "/assay.yaml"));
    return words.toArray(String[]::new);
  }
}
