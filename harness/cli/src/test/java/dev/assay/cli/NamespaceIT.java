package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import dev.assay.core.proc.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code --cluster namespace}, from command to verdict. */
@Tag("runs")
@Execution(ExecutionMode.CONCURRENT)
@Order(6)
final class NamespaceIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final long NOBODY = 65_534;

  @TempDir private Path folder;

  @BeforeEach
  void needsNamespaces() throws IOException {
    if (System.getenv("ASSAY_REQUIRE_NAMESPACES") == null) {
      assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
      assumeTrue(
          Program.isThere("python3") && Program.isThere("iptables-restore"),
          "needs python3 and iptables");
    }
    Files.copy(Path.of("src/test/resources/stores/relay.py"), folder.resolve("relay.py"));
  }

  private static String[] store(String before, String... more) {
    List<String> words = new ArrayList<>(List.of("run", "--cluster", "namespace", "--seed", "1"));
    words.addAll(List.of("--server", before + "exec python3 relay.py", "--concurrency", "3"));
    words.addAll(List.of("--client", "exec python3 relay.py client"));
    words.addAll(List.of(more));
    return words.toArray(String[]::new);
  }

  private String latest(String file) throws IOException {
    return Files.readString(folder.resolve("results/latest").resolve(file));
  }

  @Test
  @Tag("slow")
  void aPartitionHoldsOnAPortThatTheHarnessDoesNotKnow() throws Exception {
    AssayProcess run =
        AssayProcess.run(
            folder,
            store(
                "truncate -s 20M \"$ASSAY_DATA/wal\"; ",
                "--keep-data",
                "50m",
                "--faults",
                "partition-one",
                "--time-limit",
                "2s",
                "--set",
                "path=udp",
                "--set",
                "side=7946",
                "--set",
                "beats=yes"));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(1);
    assertThat(run.out()).contains("INVALID: The nodes n2 and n3 were up");
    assertThat(latest("history.jsonl")).containsPattern("\"droppedOfServers\":[1-9]");
    assertThat(run.err()).containsOnlyOnce("node data exceeded 50 MiB: dropped 1 file (20 MiB)");
    assertThat(folder.resolve("results/latest/nodes/n1/data/wal")).doesNotExist();
    assertThat(folder.resolve("results/latest/nodes/n2/data/wal")).exists();
  }

  @Test
  @Tag("slow")
  void theReferenceServerSurvivesProvenFaults() throws Exception {
    AssayProcess run =
        AssayProcess.run(
            folder,
            "run",
            "--cluster",
            "namespace",
            "--faults",
            "partition-leader,kill,pause",
            "--time-limit",
            "10s",
            "--rate",
            "100",
            "--seed",
            "1",
            "--json");
    assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
    assertThat(run.out()).contains("\"kinds\":[\"kill\",\"partition-leader\",\"pause\"]");
  }

  /** Root runs a copy of the harness as the user nobody, who may not be able to read the build. */
  private List<String> withoutRoot(String... arguments) throws Exception {
    long uid = Sandbox.Owner.current().uid();
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    var _ =
        Program.run("", List.of("cp", "-r", AssayProcess.distribution() + "/lib", folder + "/lib"));
    List<String> user = new ArrayList<>();
    if (uid == 0) {
      user.addAll(List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"));
    }
    user.addAll(List.of("env", "-C", folder.toString(), "PATH=" + folder + ":/usr/bin:/bin"));
    assumeTrue(succeeds(user, "unshare", "-Urn", "true"), "user namespaces are forbidden here");
    user.addAll(List.of(AssayProcess.java(), "--enable-native-access=ALL-UNNAMED", "-cp", "lib/*"));
    user.add("dev.assay.cli.Main");
    user.addAll(List.of(arguments));
    return user;
  }

  @Test
  @Tag("slow")
  void anUnshareThatCannotMapUsersIsReportedBeforeANodeStarts() throws Exception {
    String old =
        "#!/bin/sh\ncase $1 in --map-user*) exit 1; esac\nexec %s \"$@\"\n"
            .formatted(Program.path("unshare"));
    Path unshare = Files.writeString(folder.resolve("unshare"), old);
    Files.setPosixFilePermissions(unshare, PosixFilePermissions.fromString("rwxr-xr-x"));
    List<String> user = withoutRoot(store(""));
    assertThatThrownBy(() -> Program.run("", user)).hasMessageContaining("install util-linux 2.36");
  }

  @Test
  @Tag("slow")
  void withoutRootEachNodeHasItsUserNameAndTemporaryFoldersAndNoRouteOutside() throws Exception {
    long uid = Sandbox.Owner.current().uid();
    String look =
        "echo uid=$(id -u) $(hostname) $(getent hosts n3); ip route; ip -6 address show eth0; "
            + "port=%s; mkdir /tmp/$port.lock /dev/shm/$port.lock /run/$port.lock || exit; "
                .formatted(folder.getFileName());
    List<String> user = withoutRoot(store(look, "--faults", "none", "--time-limit", "1s"));
    assertThat(Program.run("", user)).contains("\nvalid: ");
    assertThat(latest("nodes/n2/server.log"))
        .contains("uid=" + (uid == 0 ? NOBODY : uid) + " n2 10.77.0.13 n3", "src 10.77.0.12")
        .doesNotContain("default", "inet6");
  }

  private static boolean succeeds(List<String> prefix, String... words)
      throws InterruptedException {
    try {
      var _ = Program.run("", Stream.concat(prefix.stream(), Stream.of(words)).toList());
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @Test
  @Tag("slow")
  void nothingOutlivesAKilledHarness() throws Exception {
    String daemon = "(env -i setsid sleep 600 &); ";
    Process harness =
        AssayProcess.begin(folder, store(daemon, "--faults", "pause", "--time-limit", "300s"));
    try (LocalBystander bystander = LocalBystander.start()) {
      Path history = folder.resolve("results/latest/history.jsonl");
      Deadline.Condition paused =
          () -> Files.exists(history) && latest("history.jsonl").contains("stopped (state T)");
      assertThat(Deadline.in(LIMIT).poll(paused)).as("a node is paused").isTrue();
      List<ProcessHandle> started = harness.descendants().toList();
      String temporary = "glob:/tmp/.assay-" + harness.pid() + "-*";
      assertThat(Path.of("/tmp")).isDirectoryContaining(temporary);
      harness.destroyForcibly();
      assertThat(started)
          .anyMatch(each -> each.info().commandLine().orElse("").endsWith("sleep 600"));
      Deadline.Condition gone =
          () ->
              started.stream()
                  .allMatch(each ->
                      ProcessTable.find(each.pid()).filter(state -> !state.dead()).isEmpty());
      assertThat(Deadline.in(LIMIT).poll(gone)).isTrue();
      assertThat(Path.of("/tmp")).isDirectoryNotContaining(temporary);
      bystander.assertUnharmed();
    } finally {
      harness.destroyForcibly();
    }
  }

  private Process searchThatInspectsItsSandbox() throws IOException {
    // At a trial's first start: the sandbox's start time, mounts, devices and daemons.
    String look =
        """
        if [ $ASSAY_NODE = n1 ] && mkdir "$ASSAY_DATA/looked"; then
          echo $(cut -d' ' -f22 /proc/1/stat) $(grep -c /etc/hosts /proc/1/mounts) \
            $(wc -l </proc/1/net/dev) $(cat /proc/[0-9]*/comm | grep -cx tail) >>seen
          (env -i setsid tail -f /dev/null &)
        fi
        """;
    List<String> words = new ArrayList<>(List.of(store(look, "--faults", "kill")));
    words.removeAll(List.of("run", "--concurrency", "3"));
    words.addAll(0, List.of("explore", "--parallel", "1"));
    return AssayProcess.begin(folder, words.toArray(String[]::new));
  }

  @Test
  @Tag("slow")
  void trialsShareACleanSandboxAndNothingOutlivesItsKilledRecorder() throws Exception {
    Path seen = Files.createFile(folder.resolve("seen"));
    Process harness = searchThatInspectsItsSandbox();
    try {
      var _ =
          Deadline.in(LIMIT).poll(() -> !harness.isAlive() || Files.readAllLines(seen).size() > 1);
      List<String> trials = Files.readAllLines(seen);
      assertThat(trials)
          .as(Files.readString(folder.resolve("stderr")))
          .hasSizeGreaterThan(1)
          .containsOnly(trials.getFirst());
      List<ProcessHandle> started = harness.descendants().toList();
      var _ =
          Deadline.in(LIMIT)
              .poll(() -> {
                // A recorder that dies between two trials is replaced.
                harness
                    .descendants()
                    .filter(each -> each.info().command().orElse("").endsWith("/java"))
                    .forEach(ProcessHandle::destroyForcibly);
                return harness.waitFor(Duration.ofSeconds(1));
              });
      assertThat(AssayProcess.await(folder, harness).err()).contains("records the run died");
      assertThat(started).noneMatch(ProcessHandle::isAlive);
      assertThat(Path.of("/dev/shm"))
          .isDirectoryNotContaining("glob:**/.assay-" + harness.pid() + "-*");
    } finally {
      harness.destroyForcibly();
    }
  }

  @Test
  void forbiddenNamespacesAreReportedInOneLineWithTheFix() throws Exception {
    Path unshare = Files.createDirectory(folder.resolve("bin")).resolve("unshare");
    Files.writeString(unshare, "#!/bin/sh\necho 'unshare: Operation not permitted' >&2; exit 1\n");
    Files.setPosixFilePermissions(unshare, PosixFilePermissions.fromString("rwx------"));
    List<String> words =
        new ArrayList<>(
            List.of(
                AssayProcess.java(),
                "-cp",
                AssayProcess.distribution() + "/lib/*",
                "dev.assay.cli.Main"));
    words.addAll(List.of(store("")));
    ProcessBuilder builder =
        new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().put("PATH", unshare.getParent() + ":" + System.getenv("PATH"));
    Process run = builder.start();
    assertThat(run.waitFor(LIMIT)).isTrue();
    assertThat(run.inputReader().lines().toList())
        .singleElement()
        .asString()
        .contains("forbids user namespaces", "not permitted", "run Assay as root")
        .doesNotContain("--cluster");
    assertThat(run.exitValue()).isEqualTo(75);
    assertThat(folder.resolve("results")).doesNotExist();
  }
}
