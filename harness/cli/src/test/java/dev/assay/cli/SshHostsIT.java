package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.History;
import dev.assay.checker.run.StretchPace;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.linux.Privileges;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import dev.assay.core.run.HostClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code --hosts} against real SSH servers, each in namespaces of its own. {@link HostBystanders}
 * run there throughout.
 */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
@ResourceLock("hosts")
final class SshHostsIT {
  private static final String THREE = "--hosts h1,h2,h3 --rate 100 --concurrency 6 --seed 1 ";
  private static final String CORE_FAULTS = "--faults partition,kill,pause";
  private static final Duration HEAL_LIMIT = Duration.ofMinutes(2);
  private static final int DELAY_MILLIS = 500;
  private static final int LATE_PORT = 7100;

  @TempDir private static Path hostsFolder;
  private static @Nullable SshHosts started;
  private static @Nullable HostBystanders bystanders;
  @TempDir private Path folder;

  @BeforeAll
  static void startHosts() throws IOException, InterruptedException {
    boolean possible =
        Privileges.admin()
            && Sandbox.here().lack().isEmpty()
            && Stream.of("sshd", "ssh", "sudo", "nft", "iptables").allMatch(Program::isThere)
            && Files.exists(Path.of("/usr/bin/python3"));
    if (System.getenv("ASSAY_REQUIRE_HOSTS") == null) {
      assumeTrue(possible, "it needs root, sshd, sudo, nft, iptables and python3");
    }
    started = new SshHosts(hostsFolder);
    bystanders = new HostBystanders(started);
  }

  @AfterEach
  void theBystandersAreUnharmed() throws IOException, InterruptedException {
    Objects.requireNonNull(bystanders).assertUnharmed();
  }

  @AfterAll
  static void stopHosts() throws Exception {
    if (started != null) {
      try (SshHosts _ = started) {
        assertHealed("h1", "h2", "h3", "h4", "h5");
      }
    }
  }

  private static SshHosts hosts() {
    return Objects.requireNonNull(started);
  }

  private Process begin(String line) throws IOException {
    return AssayProcess.beginBehind(hosts().prefix(), folder, line.split(" +"));
  }

  private String assay(int code, String line) throws IOException, InterruptedException {
    return finish(code, begin(line));
  }

  private String finish(int code, Process process) throws IOException, InterruptedException {
    AssayProcess run = AssayProcess.await(folder, process);
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(code);
    return run.out() + run.err();
  }

  private Path latest(String file) {
    return folder.resolve("results/latest").resolve(file);
  }

  private static String description(String server) {
    return "--file " + CatalogueTest.SERVERS.resolve(server).resolve("assay.yaml") + " ";
  }

  private static void assertHealed(String... names) throws Exception {
    AtomicReference<String> left = new AtomicReference<>("");
    var _ =
        Deadline.in(HEAL_LIMIT)
            .poll(() -> {
              left.set(hosts().leftovers(names));
              return left.get().isEmpty();
            });
    assertThat(left.get()).isEmpty();
  }

  private void assertValid(String options) throws Exception {
    assertThat(assay(0, "run " + options + " " + CORE_FAULTS))
        .contains("proven (kill, partition, pause)");
    assertThat(latest("nodes/n2/server.log")).isNotEmptyFile();
    assertThat(latest("nodes/n2/data")).doesNotExist();
  }

  @Test
  @Tag("slow")
  void theHostsHaveNeitherJavaNorTheCheckoutNorAServer() throws Exception {
    String script =
        "ls -A %s %s 2>/dev/null | grep -v :; test ! -s %s || echo etcd"
            .formatted(
                System.getProperty("java.home"),
                SourceTree.ofProject().root(),
                Program.path("etcd"));
    assertThat(hosts().on("h3", script)).isBlank();
  }

  @Test
  void aFaultOfEachFamilyIsProvenOverOneConnectionToEachHost() throws Exception {
    assertProvenOverOneConnection("partition-one pause cpu clock-jump kill power-loss");
  }

  @Test
  @Tag("slow")
  void aFaultOfEveryOtherActionIsProvenToo() throws Exception {
    assertProvenOverOneConnection(
        "reset partition-oneway isolate-clients delay loss bandwidth clock-drift disk-slow upgrade"
            + " stop disk-full disk-readonly disk-error memory truncate bit-flip");
  }

  private void assertProvenOverOneConnection(String kinds) throws Exception {
    List<String> faults = List.of(kinds.split(" "));
    StringBuilder schedule = new StringBuilder();
    for (int at = 0; at < faults.size(); at++) {
      schedule.append("%s %d 100 roles=n3\n".formatted(faults.get(at), 500 + 200 * at));
    }
    Files.writeString(folder.resolve("s"), schedule);
    long logins = hosts().logins("h3");
    Process run = begin("run " + THREE + "--schedule s");
    // Many restarts of a node can exceed the usual limit on a busy machine.
    var _ = run.waitFor(Duration.ofMinutes(6));
    assertThat(finish(0, run))
        .contains("proven (" + String.join(", ", new TreeSet<>(faults)) + ")")
        .doesNotContain("warning: host");
    assertThat(hosts().logins("h3")).isEqualTo(logins + 1);
    assertHealed("h1", "h2", "h3");
  }

  @Test
  @Tag("release")
  void etcdIsValidOnFiveHostsOfWhichOneHasNoCgroups() throws Exception {
    assumeTrue(Program.isThere("etcd"), "etcd is not installed");
    Files.writeString(
        folder.resolve("s"),
        """
        reset 500 100 roles=n4
        partition-one 700 300 roles=n4
        pause 1100 300 roles=n5
        kill 1500 500 roles=leader serve=f1+f2+f3+f4
        """);
    assertThat(assay(0, "run --hosts h1,h2,h3,h4,h5 --rate 50 --seed 1 --system etcd --schedule s"))
        .contains("proven (kill, partition-one, pause, reset)")
        .containsOnlyOnce("warning: host")
        .contains("warning: host h4: its packet filter cannot match sockets by cgroup");
    assertThat(latest("nodes/n5/server.log")).isNotEmptyFile();
  }

  @Test
  @Tag("release")
  void zooKeeperIsValidAlthoughItsStatusIsInItsData() throws Exception {
    assertValid(THREE + "--system zookeeper --workload set --time-limit 10s");
  }

  /** Asserts that the latest run had holds, and that its stretches did not end early. */
  private StretchPace assertStretches() throws IOException {
    History history = History.read(latest("history.jsonl"));
    StretchPace pace = StretchPace.of(history.entries()).orElseThrow();
    assertThat(pace.obstacle()).isEmpty();
    assertThat(latest("history.jsonl"))
        .content()
        .containsPattern("[1-9]\\d* messages of the servers were held")
        .doesNotContain("\"proven\":false");
    return pace;
  }

  @Test
  @Tag("slow")
  void aDefaultRunHasStretchesAndLeavesNothingBehind() throws Exception {
    var _ = assay(0, "run " + THREE + "--time-limit 20s");
    assertThat(assertStretches().elections()).isPositive();
    assertHealed("h1", "h2", "h3");
  }

  @Test
  @Tag("slow")
  void aDescribedServerIsValidUnderTheOverlappingFaultsOfAStretch() throws Exception {
    assumeTrue(Program.isThere("etcd"), "etcd is not installed");
    Files.writeString(
        folder.resolve("s"),
        """
        millis=1000
        partition-one 10 50 stretch=1 roles=leader hold=true await=lag+writes:2
        pause 20 10 stretch=1 roles=leader until=leader+writes:1
        power-loss 40 10 stretch=1 roles=f1 sudden=true
        kill 70 10 stretch=1 roles=leader await=settle+messages:2 until=leader
        """);
    assertThat(assay(0, "run " + THREE + description("etcd") + "--schedule s"))
        .contains("proven (kill, partition-one, pause, power-loss)");
    assertThat(assertStretches().elections()).isGreaterThanOrEqualTo(2);
  }

  @Test
  @Tag("release")
  void consulIsValid() throws Exception {
    assumeTrue(Program.isThere("consul"), "consul is not installed");
    assertValid(THREE + description("consul") + "--workload register --time-limit 30s");
  }

  @Test
  @Tag("slow")
  void aSeededBugIsCaughtAndItsDataAreCollected() throws Exception {
    assertThat(assay(1, "run --hosts h1,h2,h3 --bug reply-before-commit --seed 7 --rate 150"))
        .containsPattern("durable +invalid");
    assertThat(latest("nodes/n3/data/state")).isNotEmptyDirectory();
    assertThat(latest("report.html"))
        .content()
        .containsPattern("id=\"log-index\"[^>]*>\\{\"sources\":\\[[^]]*\"n3\"");
  }

  @Test
  @Tag("slow")
  void aSeededBugThatNeedsAPowerLossIsCaught() throws Exception {
    // By itself, a power loss blocks syncs for 50 ms, in which a busy machine may answer no write.
    Files.writeString(
        folder.resolve("s"),
        """
        workload=set
        disk-slow 500 1600 roles=n1+n2+n3 at=sync:log.*
        power-loss 2000 500 roles=n1+n2+n3 loseAll=true
        """);
    assertThat(assay(1, "run " + THREE + "--bug ack-before-fsync --schedule s"))
        .containsPattern("durable +invalid");
  }

  /** Starts a run with faults that outlast the test, and waits until they are proven. */
  private Process during(String options, String... faults) throws Exception {
    Files.writeString(folder.resolve("s"), "watchDisks=true\n" + String.join("\n", faults) + "\n");
    Process run = begin("run " + THREE + options + "--schedule s");
    Path history = latest("history.jsonl");
    Deadline.Condition proven =
        () ->
            Files.exists(history)
                && Files.readString(history).split("\"proven\":true", -1).length > faults.length;
    assertThat(Deadline.in(Duration.ofMinutes(2)).poll(() -> !run.isAlive() || proven.holds()))
        .isTrue();
    assertThat(run.isAlive()).as(Files.readString(folder.resolve("stderr"))).isTrue();
    return run;
  }

  /** The option for etcd's description with a command that begins differently. */
  private String etcdBehind(String start) throws IOException {
    String text = Files.readString(CatalogueTest.SERVERS.resolve("etcd/assay.yaml"));
    Path file = Files.createDirectory(folder.resolve("etcd")).resolve("assay.yaml");
    return "--file " + Files.writeString(file, text.replace("exec etcd", start + " etcd")) + " ";
  }

  /** Runs {@code host-traffic.py} on a host such as h1, or as part of a node such as n1. */
  private static List<String> traffic(String where, String arguments) throws Exception {
    String command = SshHosts.TRAFFIC + arguments;
    String inNode = "cd .assay/*.1?/runs/run/nodes/n? && echo " + command + " >in && cat out";
    return hosts()
        .on(where.replace('n', 'h'), where.startsWith("n") ? inNode : command)
        .lines()
        .toList();
  }

  private static void assertReaches(String from, String address, int port) throws Exception {
    assertThat(traffic(from, "try " + address + " " + port + " 50")).containsExactly("tcp", "udp");
  }

  private static void assertBlocked(String from, String address, int port) throws Exception {
    assertThat(traffic(from, "try " + address + " " + port + " 0.4"))
        .as("from %s to %s", from, address)
        .isEmpty();
  }

  @Test
  @Tag("slow")
  void rulesCoverEverySocketOfANodeAndNoOtherUntilTheHarnessIsKilled() throws Exception {
    assumeTrue(Program.isThere("etcd"), "etcd is not installed");
    Process run =
        during(
            etcdBehind(
                "(cd {{folder}}; mkfifo in out; while c=$(cat in); do $c >out 2>&1; done) & exec"),
            "partition-one 500 300000 roles=n1",
            "delay 600 300000 roles=n3 delayMillis=" + DELAY_MILLIS);
    try {
      // The link saves a copy of Assay's files.
      var _ = hosts().on("h3", "ln -s 10.45.0.13 .assay/10.45.0.23");
      Path other = Files.createDirectory(folder.resolve("other"));
      Process doctor =
          AssayProcess.beginBehind(hosts().prefix(), other, "doctor", "--hosts=h3=10.45.0.23");
      assertThat(traffic("n1", "serve " + LATE_PORT)).isEmpty();
      assertThat(traffic("n2", "serve " + LATE_PORT)).isEmpty();
      assertOnlyTheRunReachesANode();
      assertBlocked("n2", "10.45.0.11", LATE_PORT);
      assertBlocked("h2", "10.45.0.11", LATE_PORT);
      assertBlocked("n1", "10.45.0.12", HostBystanders.PORT);
      assertReaches("h1", "10.45.0.12", HostBystanders.PORT);
      Objects.requireNonNull(bystanders).assertFasterThan(DELAY_MILLIS);
      assertThat(AssayProcess.await(other, doctor).out())
          .contains("another run is using this host");
      assertThat(hosts().leftovers("h3"))
          .contains("inet assay", "ASSAY", "fuse", "etcd", "assay-net-");
    } finally {
      run.destroyForcibly();
    }
    assertHealed("h1", "h2", "h3");
  }

  private static void assertOnlyTheRunReachesANode() throws Exception {
    assertReaches("n3", "10.45.0.12", LATE_PORT);
    for (String address : List.of("10.45.0.12", "fd45::2")) {
      assertReaches("h4", address, HostBystanders.PORT);
      assertBlocked("h4", address, LATE_PORT);
    }
    // A node still gets answers from other machines, such as a name server.
    assertReaches("n2", "10.45.0.14", HostBystanders.PORT);
    assertReaches("n2", "fd45::4", HostBystanders.PORT);
  }

  @Test
  @Tag("slow")
  void aServerThatLeavesItsCgroupIsCutOffAfterAWarningUntilCtrlC() throws Exception {
    assumeTrue(Program.isThere("etcd"), "etcd is not installed");
    String leave =
        "g=$(find /sys/fs/cgroup -name assay-net-$(stat -Lc %i /proc/self/ns/net));"
            + " [ {{name}} = n1 ] || echo $$ | sudo tee $g/../cgroup.procs; exec";
    Files.writeString(folder.resolve("s"), "partition-one 500 300000 roles=n1\n");
    Process run = begin("run --hosts h3,h5 --rate 50 --schedule s " + etcdBehind(leave));
    try {
      Deadline.Condition dropped =
          () ->
              hosts()
                  .on("h5", "sudo nft list ruleset")
                  .matches("(?s).*saddr 10.45.0.13 counter packets [1-9]\\d.*");
      assertThat(Deadline.in(HEAL_LIMIT).poll(() -> !run.isAlive() || dropped.holds())).isTrue();
      assertThat(folder.resolve("stderr"))
          .content()
          .contains("warning: host h5: the server on port 2379");
      assertThat(dropped.holds()).isTrue();
      var _ = hosts().run("", "kill -INT -" + run.pid());
      assertThat(finish(130, run)).doesNotContain("SSH connection");
    } finally {
      run.destroyForcibly();
    }
    assertHealed("h3", "h5");
  }

  @Test
  @Tag("slow")
  void aDroppedConnectionDuringAPauseMakesTheRunUnknownAndTheHostHealsItself() throws Exception {
    Process run = during("", "pause 500 300000 roles=n3");
    var _ = hosts().run("", "ip route add blackhole 10.45.0.13");
    try {
      assertHealed("h3", "h1");
      assertThat(finish(2, run)).contains("unknown: The SSH connection to n3 was lost (host h3");
    } finally {
      run.destroyForcibly();
      var _ = hosts().run("", "ip route delete blackhole 10.45.0.13");
    }
  }

  @Test
  @Tag("slow")
  void aHoldSparesOtherProgramsAndEndsEvenIfTheAgentIsKilled() throws Exception {
    String minutes = "time:9999+".repeat(9) + "time:9999";
    Process run = during("", "partition-one 10 10 stretch=1 roles=n3 hold=true until=" + minutes);
    try {
      Objects.requireNonNull(bystanders).assertFasterThan(DELAY_MILLIS);
      assertThat(hosts().leftovers("h3")).contains("inet assay", "NFQUEUE");
      var _ =
          hosts()
              .on(
                  "h3",
                  "for p in /proc/[0-9]*; do grep -qx java $p/comm && grep -q AgentMain"
                      + " $p/cmdline && kill -9 ${p#/proc/}; done 2>/dev/null; true");
      assertHealed("h3", "h1");
      assertThat(finish(2, run)).contains("The SSH connection to n3 was lost");
    } finally {
      run.destroyForcibly();
    }
  }

  @Test
  @Tag("slow")
  void aFullDiskOnAHostIsNotBlamedOnTheServer() throws Exception {
    String runs = ".assay/10.45.0.15/runs";
    var _ =
        hosts().on("h5", "mkdir -p " + runs + " && sudo mount -t tmpfs -o size=64k none " + runs);
    try {
      assertThat(assay(75, "run --hosts h5 --workload set --faults none --time-limit 3s --seed 1"))
          .contains("host h5: cannot write", "No space left");
      assertThat(latest("verdict.json")).doesNotExist();
    } finally {
      var _ = hosts().on("h5", "sudo umount -l " + runs);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "h1,nowhere.invalid | 75 | host nowhere.invalid: ssh: Could not resolve hostname",
        "h1,refused | 75 | host refused: tester@10.45.0.13: Permission denied",
        "h6 | 64 | on host h6 it needs root: sudo is not installed",
        "h3,tester@h3 | 75 | its address 10.45.0.13 is also used by h3",
        "h3=10.45.0.99 | 75 | 10.45.0.99 is not an address of this host",
        "-oProxyCommand=x | 64 | --hosts takes [USER@]HOST"
      })
  @Tag("slow")
  void aProblemWithAHostIsOneLine(String names, int code, String message) throws Exception {
    assertThat(assay(code, "run --faults isolate-clients --hosts=" + names).lines())
        .singleElement()
        .asString()
        .contains(message);
  }

  @Test
  @Tag("slow")
  void doctorReportsEachHostInOneLine() throws Exception {
    assertThat(assay(75, "doctor --hosts refused --json"))
        .contains("{\"fault\":\"kill\",\"why\":\"the host is unusable\"}");
    assertThat(assay(75, "doctor --hosts h2,h4,h5,h6,refused").lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("host h2 (10.45.0.12): ready"),
            line -> assertThat(line).containsPattern("clock-jump.*package libfaketime"),
            line -> assertThat(line).contains("does not forward", "set AllowTcpForwarding"),
            line ->
                assertThat(line)
                    .contains("partition", "needs root: sudo is not installed", "warning: any"),
            line ->
                assertThat(line)
                    .contains(
                        "Permission denied",
                        "try: ssh -oBatchMode=yes -oControlPath=none refused true"));
  }

  @Test
  @Tag("slow")
  void withoutSudoTheFaultsThatNeedRootAreNamedAndTheClockOffsetIsMeasured() throws Exception {
    assumeTrue(NodeClocks.lack().isEmpty(), NodeClocks.lack());
    String line = "run --hosts h6 --time-limit 8s --rate 100 --seed 1";
    assertThat(assay(75, line)).contains("host h6: any machine could", "ASSAY_OPEN_PORTS=1");
    List<String> open = new ArrayList<>(hosts().prefix());
    open.addAll(List.of("env", "ASSAY_OPEN_PORTS=1"));
    assertThat(finish(0, AssayProcess.beginBehind(open, folder, line.split(" "))))
        .contains("warning: host h6: any machine that reaches this host can connect")
        .containsPattern("left out: .*isolate-clients.*: on host h6 it needs root");
    assertThat(HostClock.aheadMillis(latest("nodes/n1"))).isBetween(99_000L, 101_000L);
  }

  @Test
  @Tag("slow")
  void aSuiteAfterASearchCopiesNothingAndConnectsOnce() throws Exception {
    assertThat(
            assay(
                2,
                "explore --verbose --hosts h3 --faults kill,disk-slow --time-budget 1s --seed 1"))
        .containsPattern("valid +register with kill");
    assertThat(assay(64, "suite --hosts h3 --parallel 2")).contains("with --hosts, --parallel");
    Path files = hosts().home("h3").resolve(".assay/10.45.0.13/files");
    FileTime changed = Files.getLastModifiedTime(files);
    long logins = hosts().logins("h3");
    assertThat(
            assay(
                0,
                "suite --hosts h3 --workload register,set --faults kill --seed 1 --time-limit 5s"))
        .contains("--hosts h3");
    assertThat(Files.getLastModifiedTime(files)).isEqualTo(changed);
    assertThat(hosts().logins("h3")).isEqualTo(logins + 1);
  }

  @Test
  @Tag("slow")
  void theHookStartedUnlocksEachProcessOfANode() throws Exception {
    Path server = Files.createDirectory(folder.resolve("sealed"));
    for (String name : List.of("assay.yaml", "sealed.py")) {
      Files.copy(Path.of("src/test/resources/sealed", name), server.resolve(name));
    }
    Files.writeString(folder.resolve("faults"), "kill 500 100 roles=n1\nmillis=2500\n");
    assertThat(assay(0, "run sealed/assay.yaml --hosts h1 --schedule faults"))
        .containsPattern("recovers +valid");
  }
}
