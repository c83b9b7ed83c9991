package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.cluster.linux.Program;
import dev.assay.core.run.LogTimes;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.backend.Backends;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whole runs with {@code --cluster virtual}. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
final class VirtualTimeIT {
  private static final Path ROOT = SourceTree.ofProject().root();

  @TempDir private Path folder;

  @BeforeAll
  static void needsNamespaces() {
    assumeTrue(Backends.VIRTUAL.unavailable().isEmpty(), Backends.VIRTUAL.unavailable());
    assumeTrue(Program.isThere("python3"), "python3 is not installed");
  }

  private AssayProcess assay(String words) throws IOException, InterruptedException {
    return AssayProcess.run(folder, words.split(" ", -1));
  }

  private Path latest() throws IOException {
    return folder.resolve("results/latest").toRealPath();
  }

  /** The tutorial's store, whose backups serve stale reads. */
  private void describeStore(String command) throws IOException {
    for (String name : List.of("store.py", "client.py")) {
      Files.copy(ROOT.resolve("examples/tutorial").resolve(name), folder.resolve(name));
    }
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: store
        port: 7000
        command: %s
        hooks: {leader: "test {{name}} = n1"}
        client: {program: exec python3 client.py}
        claims: {failover: none}
        defaults: {concurrency: 3, workloads: [register]}
        """
            .formatted(command));
  }

  private void assertReplays(int code) throws IOException, InterruptedException {
    Path first = latest();
    AssayProcess again = assay("run --replay " + first);
    assertThat(again.exitCode()).as(again.out() + again.err()).isEqualTo(code);
    assertThat(again.err()).contains("equal to the replayed run's");
    assertThat(latest()).isNotEqualTo(first);
    assertThat(latest().resolve("history.jsonl"))
        .hasSameBinaryContentAs(first.resolve("history.jsonl"));
  }

  @Test
  @Tag("slow")
  void thePageDatesALogLineByItsWriteAndItsCommandRepeatsTheRunInAnotherShell() throws Exception {
    describeStore("echo one; sleep 0.013; echo two; exec python3 store.py {{name}} {{data}}");
    String words = "run --file assay.yaml --cluster virtual --nodes 1 --faults none --seed 1";
    AssayProcess run = assay(words + " --rate 100 --time-limit 1s");
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    Path first = latest();

    LogTimes times = LogTimes.read(new RunFiles(first), "n1").orElseThrow();
    LogTimes.Arrival one = times.reached(4).orElseThrow();
    assertThat(one.after()).isEqualTo(one.by());
    assertThat(times.reached(8).orElseThrow().by() - one.by()).isBetween(13_000_000L, 30_000_000L);

    String offered =
        Files.readString(first.resolve("report.html"))
            .replaceFirst("(?s).*Repeat this run</span>(.*?)</code>.*", "$1")
            .replaceAll("<[^>]*>", "");
    assertThat(run.out()).contains("again:  " + offered + "\n");
    Process process =
        AssayProcess.beginBehind(
            List.of("env", "PATH=/a:/b:" + System.getenv("PATH")),
            folder,
            offered.substring(offered.indexOf("run --")).split(" ", -1));
    assertThat(AssayProcess.await(folder, process).err()).contains("equal to the replayed run's");
    assertThat(latest().resolve("history.jsonl"))
        .isNotEqualTo(first.resolve("history.jsonl"))
        .hasSameBinaryContentAs(first.resolve("history.jsonl"));
  }

  @Test
  @Tag("slow")
  void aNodeFindsItsCodeThroughTheUsersSearchPath() throws IOException, InterruptedException {
    describeStore("exec python3 -m store {{name}} {{data}}");
    Path library = Files.createDirectory(folder.resolve("library"));
    Files.move(folder.resolve("store.py"), library.resolve("store.py"));
    String words = "run --file assay.yaml --cluster virtual --nodes 1 --faults none --seed 1";
    Process process =
        AssayProcess.beginBehind(
            List.of("env", "PYTHONPATH=" + library),
            folder,
            (words + " --rate 100 --time-limit 1s").split(" ", -1));
    AssayProcess run = AssayProcess.await(folder, process);
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
  }

  @Test
  @Tag("slow")
  void theReferenceServerKeepsItsNewFoldersOnAnyPosixFileSystem()
      throws IOException, InterruptedException {
    Files.writeString(
        folder.resolve("assay.yaml"),
        """
        name: posix
        port: 2181
        files:
          zoo.cfg: |
            dataDir={{data}}/new/folder
            clientPort={{port}}
            clientPortAddress={{host}}
        command: exec '%s' -cp '%s/server/*' dev.assay.server.runtime.Main {{folder}}/zoo.cfg
        client: {protocol: zookeeper}
        claims: {file-system: posix, power-loss: true, failover: none, recovery: 5s}
        """
            .formatted(AssayProcess.java(), AssayProcess.distribution()));
    Files.writeString(
        folder.resolve("loss"), "workload=set\nnodes=1\npower-loss 500 100 roles=n1 sudden=true\n");
    AssayProcess run = assay("run --file assay.yaml --cluster virtual --seed 1 --schedule loss");
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcd      | --workload register --faults partition,kill,pause,power-loss,clock-jump
          reference | --workload watch --faults partition,kill
          """)
  @Tag("slow")
  void aCorrectServerIsValidAndRepeatsByteForByte(String system, String options)
      throws IOException, InterruptedException {
    assumeTrue(system.equals("reference") || Program.isThere(system), system + " is not installed");
    AssayProcess run =
        assay("run --cluster virtual --seed 1 --time-limit 8s --system " + system + " " + options);
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertReplays(0);
  }

  @Test
  @Tag("slow")
  void aViolationRepeatsAndAChangedServerIsReported() throws IOException, InterruptedException {
    describeStore("exec python3 store.py {{name}} {{data}}");
    AssayProcess run =
        assay(
            "run --file assay.yaml --cluster virtual --seed 1 --time-limit 6s --faults partition");
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(1);
    assertThat(run.out()).contains("Not linearizable");
    assertReplays(1);

    Path store = folder.resolve("store.py");
    Files.writeString(store, "import os; os.urandom(1)\n" + Files.readString(store));
    assertThat(assay("run --replay " + latest()).err())
        .containsPattern("THE REPLAY DIFFERS, first at system call .* by thread \\d+ of n\\d");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          (sleep 2; unshare -U true) & | made the system call unshare, which is not emulated
          (sleep 2; exec yes) &        | exceeded its bound of 1 MiB of log output
          """)
  @Tag("slow")
  void aGapOrABoundIsUnknownAndNoViolation(String background, String reason)
      throws IOException, InterruptedException {
    describeStore(background + " exec python3 store.py {{name}} {{data}}");
    Files.writeString(
        folder.resolve("assay.yaml"), "bounds: {log: 1m}\n", StandardOpenOption.APPEND);
    AssayProcess run = assay("run --file assay.yaml --cluster virtual --nodes 1 --faults none");
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(2);
    assertThat(run.out()).contains("unknown: Node n1 " + reason);
  }

  @Test
  @Tag("slow")
  void aResetCatchesConnectionsThatServeOneRequest() throws IOException, InterruptedException {
    describeStore("exec python3 store.py {{name}} {{data}}");
    Files.writeString(folder.resolve("faults"), "reset 500 50 roles=n2\nreset 900 50 roles=n3\n");
    AssayProcess run = assay("run --file assay.yaml --cluster virtual --seed 1 --schedule faults");
    assertThat(run.out()).as(run.err()).contains("2 asked, 2 proven (reset)");
  }

  /** The heal of a disk error kills and starts the node at one instant. */
  @Test
  @Tag("slow")
  void anExitPrecedesTheRestartInTheHistory() throws IOException, InterruptedException {
    describeStore("exec python3 store.py {{name}} {{data}}");
    Files.writeString(folder.resolve("faults"), "disk-error 500 500 roles=n1\n");
    AssayProcess run = assay("run --file assay.yaml --cluster virtual --seed 1 --schedule faults");
    assertThat(History.read(latest().resolve("history.jsonl")).entries())
        .as(run.out() + run.err())
        .filteredOn(entry -> entry.actor().toString().equals("n1"))
        .map(Entry::f)
        .filteredOn(Set.of(Events.STARTED, Events.DIED)::contains)
        .containsExactly(Events.STARTED, Events.DIED, Events.STARTED);
  }

  private AssayProcess runCommands(String server, String client, String more)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of("run", "--server", server, "--client", client));
    words.addAll(List.of(("--cluster virtual --seed 1 --concurrency 3 " + more).split(" ", -1)));
    return AssayProcess.run(folder, words.toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({"none, 0, linearizable +valid", "stale-read, 1, linearizable +invalid"})
  @Tag("slow")
  void aServerWithoutADescriptionIsCheckedAndReplayed(String bug, int code, String verdict)
      throws IOException, InterruptedException {
    for (String name : List.of("server.py", "client.py")) {
      Files.copy(ROOT.resolve("examples/store/python").resolve(name), folder.resolve(name));
    }
    String options = "--nodes 1 --faults kill --time-limit 8s --rate 20 --set bug=" + bug;
    AssayProcess run = runCommands("exec python3 server.py", "exec python3 client.py", options);
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    assertThat(run.out()).containsPattern(verdict).contains("proven (kill)");
    assertReplays(code);
  }

  @Test
  @Tag("slow")
  void nodesWithoutADescriptionReachTheirPeers() throws IOException, InterruptedException {
    Files.copy(Path.of("src/test/resources/stores/relay.py"), folder.resolve("relay.py"));
    String options = "--faults none --time-limit 1s --set path=peer";
    AssayProcess run =
        runCommands("exec python3 relay.py", "exec python3 relay.py client", options);
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
  }
}
