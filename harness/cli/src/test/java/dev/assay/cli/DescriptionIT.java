package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Described systems, from command to verdict. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
@Order(5)
final class DescriptionIT {
  private static final String HOOKS =
      "# hooks: {init: the command that bootstraps the cluster, if it needs one}";

  @TempDir private Path folder;

  @BeforeEach
  void needsNamespaces() {
    if (System.getenv("ASSAY_REQUIRE_NAMESPACES") == null) {
      assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
      assumeTrue(
          Program.isThere("python3") && Program.isThere("iptables-restore"),
          "needs python3 and iptables");
    }
  }

  /** Runs a command line, checks its exit code and returns all that it printed. */
  private String assay(int code, String line) throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.run(folder, line.split(" "));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return run.out() + run.err();
  }

  /** Writes the skeleton, with each text replaced by the one after it. */
  private void skeleton(String... changes) throws IOException, InterruptedException {
    var _ = assay(0, "init --description my");
    Path file = folder.resolve("my/assay.yaml");
    for (int i = 0; i < changes.length; i += 2) {
      assertThat(file).content().contains(changes[i]);
      Files.writeString(file, Files.readString(file).replace(changes[i], changes[i + 1]));
    }
  }

  @Test
  @Tag("release")
  void etcdIsValidUnderPartitionsAndKillsFromItsDescriptionAlone() throws Exception {
    assumeTrue(Program.isThere("etcd"), "etcd is not installed");
    Path file = SourceTree.ofProject().root().resolve("examples/servers/etcd/assay.yaml");
    Files.copy(file, folder.resolve("etcd.yaml"));
    assertThat(
            assay(
                0,
                "run --file etcd.yaml --faults partition-leader,kill --time-limit 10s --rate 100"
                    + " --seed 1"))
        .contains("proven (kill, partition-leader)");
    assertThat(folder.resolve("results/latest/junit.xml"))
        .content()
        .contains("--cluster namespace");
    assertThat(folder.resolve("results/latest/assay.yaml")).hasSameTextualContentAs(file);
    assertThat(folder.resolve("results/latest/run.json"))
        .content()
        .containsPattern("\"etcd\" : \"3\\.");
  }

  @Test
  @Tag("slow")
  void theSkeletonWorksAndItsWeakModeIsCaughtAgainFromItsRun() throws Exception {
    skeleton();
    assertThat(assay(0, "try --file my/assay.yaml"))
        .containsPattern("campaign: [1-9] of \\d succeeded")
        .doesNotContain(
            "No operation succeeded under faults", "shortened", "Not tested", "left out")
        .containsPattern("n\\d: write [rd]\\d+ \\d+ -> ok");
    String weak = "--set mode=weak --faults partition-one --time-limit 5s --seed 1";
    assertThat(assay(1, "run --file my/assay.yaml --cluster virtual " + weak))
        .contains("again:  ./assay run --replay results/");
    assertThat(folder.resolve("results/latest/junit.xml"))
        .content()
        .contains("repeat: ./assay run --replay results/");
    assertThat(folder.resolve("results/latest/run.json"))
        .content()
        .contains(folder.toRealPath().resolve("my/assay.yaml").toString(), "\"concurrency\" : 6");
    assertThat(folder.resolve("results/latest/history.jsonl"))
        .content()
        .contains("\"followsLeader\":true", "\"answeredBy\":\"n");
    assertThat(assay(1, "run --replay results/latest")).contains("equal to the replayed run's");
  }

  @Test
  @Tag("slow")
  void aRunThatIsLongerThanTheBudgetDoesNotFitIntoTwoLanes() throws Exception {
    skeleton();
    assertThat(
            assay(
                2,
                "suite --file my/assay.yaml --faults none --time-limit 70s --time-budget 1m"
                    + " --parallel 2"))
        .contains("none of them fits into --time-budget 60s");
  }

  @Test
  @Tag("slow")
  void aSuiteTakesTheFilesWorkloadsAndNamesTheFaultsThatMissItsClients() throws Exception {
    skeleton();
    assertThat(assay(0, "suite --file my/assay.yaml --faults none --time-limit 2s --seeds" + " 1"))
        .contains(": 1 run,");
    assertThat(assay(64, "run --file my/assay.yaml --faults isolate-clients"))
        .contains("follow the leader");
  }

  @Test
  @Tag("release")
  void postgresAtRepeatableReadHasSnapshotIsolationAndWriteSkew() throws Exception {
    assumeTrue(Program.isThere("pg_ctlcluster"), "PostgreSQL is not installed");
    Files.copy(CatalogueTest.SERVERS.resolve("postgres/assay.yaml"), folder.resolve("pg.yaml"));

    assertThat(
            assay(
                1,
                "run --file pg.yaml --faults none --time-limit 8s --rate 0 --seed 1 --set"
                    + " isolation=repeatable-read"))
        .contains("G2-item");
    assertThat(assay(0, "check results/latest --consistency snapshot-isolation"))
        .contains("snapshot-isolation");
  }

  @Test
  @Tag("slow")
  void mistakesExitWith64() throws Exception {
    skeleton();
    assertThat(assay(64, "run --file my/assay.yaml --cluster process"))
        .contains("its own IP address");
    assertThat(assay(64, "run --file my/assay.yaml --set mode=waek"))
        .contains("did you mean weak?");
    Files.writeString(folder.resolve("wrong.yaml"), "name: a\nprot: 1\n");
    assertThat(assay(64, "try --file wrong.yaml")).contains("wrong.yaml:2: unknown key prot");
  }

  @Test
  void aClientThatCrashesIsReportedRatherThanItsMissingOperations() throws Exception {
    Files.writeString(
        folder.resolve("a.yaml"),
        "name: a\nport: 1\ncommand: a\nclient: {program: echo no module; exit 2}\n");
    assertThat(assay(75, "run --file a.yaml --workload set")).contains("exited with 2: no module");
  }

  @Test
  @Tag("slow")
  void aNodeThatExitsIsReportedRatherThanTheInitHookThatWaitsForIt() throws Exception {
    skeleton(
        "command: exec",
        "command: test {{name}} = n2 && echo bad flag && exit 3; exec",
        HOOKS,
        "hooks: {init: exit 1}");
    assertThat(assay(75, "try --file my/assay.yaml"))
        .contains("n1: hook init exited with 1", "n2 exited with status 3", ".log: bad flag");
  }

  @Test
  @Tag("slow")
  void aNodeThatDoesNotRecoverIsReportedWithItsErrorAndItsLog() throws Exception {
    skeleton(
        "command: exec", "command: mkdir {{data}}/once || test {{name}} != n2 || exit 3; exec",
        "recovery: 30s", "recovery: 15s");
    assertThat(assay(1, "run --file my/assay.yaml --faults kill-all --time-limit 3s" + " --seed 1"))
        .containsPattern("n2: down \\(cannot connect.*its log ends: .*File exists");
  }

  @ParameterizedTest
  @CsvSource({"bank, safe, 0", "bank, weak, 1", "kafka, weak, 1", "kafka-txn, safe, 0"})
  @Tag("slow")
  void aClientProgramRunsBanksAndLogs(String workload, String mode, int code) throws Exception {
    Files.copy(
        Path.of("src/test/resources/programs/sqlite_client.py"), folder.resolve("client.py"));
    Files.writeString(
        folder.resolve("a.yaml"),
        """
        name: sqlite
        port: 7000
        command: exec python3 -m http.server {{port}} -b {{host}}
        client: {program: exec python3 client.py %s}
        defaults: {nodes: 1, concurrency: 2, rate: 200, faults: [none]}
        """
            .formatted(mode));

    assertThat(assay(code, "run --file a.yaml --time-limit 6s --seed 1 --workload " + workload))
        .containsPattern("recovers +untested");
  }

  @Test
  @Tag("slow")
  void theOutageHookRunsOnlyAfterAllNodesWereDown() throws Exception {
    skeleton(HOOKS, "hooks: {outage: 'echo {{name}} >>outages'}");
    Files.writeString(
        folder.resolve("s"), "kill 1000 100 roles=n2\nkill 2000 100 roles=all\nmillis=4000\n");

    assertThat(assay(0, "run --file my/assay.yaml --schedule s")).contains("2 proven");
    assertThat(folder.resolve("my/outages")).hasContent("n1");
  }
}
