package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.linux.Privileges;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import dev.assay.core.run.HostClock;
import dev.assay.core.run.RunSpecJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code --hosts} against real SSH servers, each in namespaces of its own. */
@Tag("runs")
final class SshHostsIT {
  private static final String THREE = "--hosts h1,h2,h3 --rate 100 --concurrency 6 --seed 1 ";
  private static final String CORE_FAULTS = "--faults partition,kill,pause";
  private static final Duration HEAL_LIMIT = Duration.ofSeconds(30);

  @TempDir private static Path hostsFolder;
  private static @Nullable SshHosts started;
  @TempDir private Path folder;

  @BeforeAll
  static void startHosts() throws IOException, InterruptedException {
    boolean possible =
        Privileges.admin()
            && Sandbox.here().lack().isEmpty()
            && Stream.of("sshd", "ssh", "sudo", "nft", "iptables").allMatch(Program::isThere);
    if (System.getenv("ASSAY_REQUIRE_HOSTS") == null) {
      assumeTrue(possible, "it needs root, sshd, sudo, nft and iptables");
    }
    started = new SshHosts(hostsFolder);
  }

  @AfterAll
  static void stopHosts() throws IOException {
    if (started != null) {
      started.close();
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

  private static void assertHealed(Deadline deadline, String... names) throws Exception {
    AtomicReference<String> left = new AtomicReference<>("");
    var _ =
        deadline.poll(() -> {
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
  void theReferenceServerIsValidUnderEveryFamilyOfFaults() throws Exception {
    String faults = "partition,kill,pause,delay,loss,reset,power-loss,clock-jump,cpu";
    assertThat(assay(0, "run " + THREE + "--time-limit 30s --faults " + faults))
        .contains("(clock-jump, cpu, delay, kill, loss, partition, pause, power-loss, reset)");
    assertHealed(Deadline.in(HEAL_LIMIT), "h1", "h2", "h3");
  }

  @Test
  void etcdIsValidOnThreeHostsAndOnFive() throws Exception {
    assumeTrue(Program.isThere("etcd"));
    assertValid(THREE + "--system etcd --time-limit 10s");
    assertValid("--hosts h1,h2,h3,h4,h5 --rate 50 --seed 1 --system etcd --time-limit 10s");
    assertThat(latest("nodes/n5/server.log")).isNotEmptyFile();
  }

  @Test
  void zooKeeperIsValidAlthoughItsStatusIsInItsData() throws Exception {
    assertValid(THREE + "--system zookeeper --workload set --time-limit 10s");
  }

  @Test
  void aDescribedServerIsValid() throws Exception {
    assumeTrue(Program.isThere("etcd"));
    assertValid(THREE + description("etcd") + "--time-limit 10s");
  }

  @Test
  @Tag("outside")
  void consulIsValid() throws Exception {
    assumeTrue(Program.isThere("consul"));
    assertValid(THREE + description("consul") + "--workload register --time-limit 30s");
  }

  @Test
  void aSeededBugIsCaughtAndItsDataAreCollected() throws Exception {
    assertThat(assay(1, "run --hosts h1,h2,h3 --bug reply-before-commit --seed 7 --rate 150"))
        .containsPattern("durable +invalid");
    assertThat(latest("nodes/n3/data/state")).isNotEmptyDirectory();
    assertThat(latest("report.html")).content().contains("nodes/n3/server.log");
  }

  @Test
  void aSeededBugThatNeedsAPowerLossIsCaught() throws Exception {
    Files.writeString(folder.resolve("s"), "workload=set\npower-loss 2000 500 roles=n1+n2+n3\n");
    assertThat(assay(1, "run " + THREE + "--bug ack-before-fsync --schedule s"))
        .containsPattern("durable +invalid");
  }

  /** Starts a run whose only fault lasts for two minutes, and waits until it is proven. */
  private Process during(String fault) throws Exception {
    Files.writeString(folder.resolve("s"), "watchDisks=true\n" + fault + "\n");
    Process run = begin("run " + THREE + "--schedule s");
    Path history = latest("history.jsonl");
    Deadline.Condition proven =
        () -> Files.exists(history) && Files.readString(history).contains("\"proven\":true");
    assertThat(Deadline.in(Duration.ofMinutes(2)).poll(() -> !run.isAlive() || proven.holds()))
        .isTrue();
    assertThat(run.isAlive()).as(Files.readString(folder.resolve("stderr"))).isTrue();
    return run;
  }

  @Test
  void theHostsHealThemselvesWhenTheHarnessIsKilledDuringAPartition() throws Exception {
    Process run = during("partition-one 500 120000 roles=n1");
    try {
      // This also shows that SSH is spared: the harness reaches h2 through h1.
      assertThat(hosts().run("", "ssh h2 sudo /usr/sbin/nft list tables")).contains("ip assay");
      assertThat(hosts().leftovers("h1")).contains("table ip assay", "fuse", "server.runtime.Main");
    } finally {
      run.destroyForcibly();
    }
    assertHealed(Deadline.in(HEAL_LIMIT), "h1", "h2", "h3");
  }

  @Test
  void aDroppedConnectionDuringAPauseMakesTheRunUnknownAndTheHostHealsItself() throws Exception {
    Process run = during("pause 500 120000 roles=n3");
    var _ = hosts().run("", "ip route add blackhole 10.45.0.13");
    try {
      assertHealed(Deadline.in(HEAL_LIMIT), "h3", "h1");
      assertThat(finish(2, run)).contains("unknown: The SSH connection to n3 was lost (host h3");
    } finally {
      run.destroyForcibly();
      var _ = hosts().run("", "ip route delete blackhole 10.45.0.13");
    }
  }

  @Test
  void aHostIsHealedEvenIfItsAgentIsKilled() throws Exception {
    Process run = during("partition-one 500 120000 roles=n3");
    try {
      var _ =
          hosts()
              .on(
                  "h3",
                  "for p in /proc/[0-9]*; do grep -qx java $p/comm && grep -q AgentMain"
                      + " $p/cmdline && kill -9 ${p#/proc/}; done 2>/dev/null; true");
      assertHealed(Deadline.in(HEAL_LIMIT), "h3", "h1");
      assertThat(finish(2, run)).contains("The SSH connection to n3 was lost");
    } finally {
      run.destroyForcibly();
    }
  }

  @Test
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
  void aProblemWithAHostIsOneLineWithin15Seconds(String names, int code, String message)
      throws Exception {
    Deadline deadline = Deadline.in(Duration.ofSeconds(15));
    assertThat(assay(code, "run --faults isolate-clients --hosts=" + names).lines())
        .singleElement()
        .asString()
        .contains(message);
    assertThat(deadline.passed()).isFalse();
  }

  @Test
  void doctorReportsEachHostInOneLine() throws Exception {
    assertThat(assay(75, "doctor --hosts refused --json"))
        .contains("{\"fault\":\"kill\",\"why\":\"the host is unusable\"}");
    assertThat(assay(75, "doctor --hosts h2,h6,refused").lines())
        .satisfiesExactly(
            line -> assertThat(line).startsWith("host h2 (10.45.0.12): ready"),
            line -> assertThat(line).contains("partition", "needs root: sudo is not installed"),
            line -> assertThat(line).contains("Permission denied", "try: ssh refused true"));
  }

  @Test
  void withoutSudoTheFaultsThatNeedRootAreNamedAndTheClockOffsetIsMeasured() throws Exception {
    assumeTrue(NodeClocks.lack().isEmpty(), NodeClocks.lack());
    assertThat(assay(0, "run --hosts h6 --time-limit 8s --rate 100 --seed 1"))
        .containsPattern("left out: .*isolate-clients.*: on host h6 it needs root");
    assertThat(HostClock.aheadMillis(latest("nodes/n1"))).isBetween(99_000L, 101_000L);
  }

  @Test
  void aSuiteAndASearchRunOnHosts() throws Exception {
    assertThat(assay(2, "explore --hosts h3 --faults kill,disk-slow --time-budget 1s --seed 1"))
        .containsPattern("valid +learn");
    assertThat(assay(64, "suite --hosts h3 --parallel 2")).contains("with --hosts, --parallel");
    assertThat(assay(0, "suite --hosts h3 --workload register,set --faults kill --seed 1"))
        .contains("--hosts h3");
  }

  /** The milliseconds from the command until all nodes serve. */
  private long startMillis(String where) throws Exception {
    long began = System.currentTimeMillis();
    var _ = assay(0, "run --faults none --time-limit 1s --rate 50 --seed 1 " + where);
    long origin = Instant.parse(RunSpecJson.read(latest("run.json")).started()).toEpochMilli();
    List<Entry> history = History.read(latest("history.jsonl")).entries();
    long serving = Events.of(history, Events.PHASE).findFirst().orElseThrow().time() / 1_000_000;
    return origin + serving - began;
  }

  @Test
  void aSecondRunCopiesNothingAndStartsWithinFiveSecondsOfALocalOne() throws Exception {
    var _ = startMillis("--hosts h1,h2,h3");
    Path files = hosts().home("h3").resolve(".assay/10.45.0.13/files");
    FileTime changed = Files.getLastModifiedTime(files);
    // The median of three pairs, since other programs may be using the machine.
    long[] later = new long[3];
    for (int pair = 0; pair < later.length; pair++) {
      long local = startMillis("");
      later[pair] = startMillis("--hosts h1,h2,h3") - local;
      System.out.println("local start: " + local + " ms; on hosts " + later[pair] + " ms more");
    }
    Arrays.sort(later);
    assertThat(later[1]).isLessThan(5_000);
    assertThat(Files.getLastModifiedTime(files)).isEqualTo(changed);
  }
}
