package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.cluster.process.Sandbox;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the servers of {@code examples/servers}. A server that is not installed is skipped. */
@Tag("release")
final class CatalogueIT {
  /**
   * A server of the catalogue.
   *
   * @param installed a shell command, run in the server's folder, that succeeds if it can be tested
   * @param workload a workload that the weak mode fails
   * @param faults the faults under which it fails
   * @param guarantee the guarantee that it then violates
   */
  record Server(String name, String installed, String workload, String faults, String guarantee) {
    @Override
    public String toString() {
      return name;
    }
  }

  /** A fault outlasts the election timeouts that the descriptions configure. */
  private static final String SHORT_RUN =
      "--fault-duration 4s --fault-interval 3s --time-limit 30s --concurrency 6 --rate 40 --seed 1";

  /** Its faults outlast the lease of Patroni's leader. */
  private static final String PATRONI_RUN =
      "--fault-duration 20s --fault-interval 8s --time-limit 60s --concurrency 3 --rate 30 --seed"
          + " 1";

  private static final Server PATRONI =
      new Server(
          "patroni",
          "command -v etcd && test -x $(pg_config --bindir)/initdb"
              + " && /usr/bin/python3 -c 'import etcd, patroni'",
          "set",
          "partition-leader",
          "durable");

  @TempDir private Path folder;

  static List<Server> servers() {
    return List.of(
        new Server(
            "consul",
            "command -v consul && command -v curl && command -v python3",
            "register",
            "partition",
            "linearizable"),
        new Server(
            "mongodb",
            "command -v mongod && python3 -c 'import pymongo'",
            "set",
            "partition-leader",
            "durable"),
        new Server(
            "ovsdb",
            "command -v ovsdb-server && command -v socat && command -v python3",
            "register",
            "partition",
            "linearizable"),
        embedded("hazelcast"),
        embedded("ratis"),
        embedded("jgroups-raft"));
  }

  /** A library that counts as installed once its main class is compiled, as its README shows. */
  private static Server embedded(String name) {
    String installed = "test -f lib/Node.class && command -v java && command -v python3";
    return new Server(name, installed, "register", "partition", "linearizable");
  }

  @ParameterizedTest
  @MethodSource("servers")
  void aServerIsValidUnderPartitionsKillsAndPauses(Server server) throws Exception {
    assertThat(run(server, 0, "--faults partition,kill,pause", SHORT_RUN))
        .contains("proven (kill, partition, pause)");
  }

  @ParameterizedTest
  @MethodSource("servers")
  void itsWeakModeIsCaught(Server server) throws Exception {
    assertThat(run(server, 1, "--set mode=weak --faults " + server.faults(), SHORT_RUN))
        .containsPattern(server.guarantee() + " +invalid");
  }

  @Test
  void patroniFailsOverAndIsValidUnderFaultsInBothGroups() throws Exception {
    var _ = run(PATRONI, 0, "--faults kill-leader,etcd:kill-leader", PATRONI_RUN);
    List<Entry> history = History.read(folder.resolve("results/latest/history.jsonl")).entries();
    assertThat(history)
        .filteredOn(entry -> Boolean.TRUE.equals(Events.fields(entry).get("proven")))
        .map(Entry::f)
        .contains("kill-leader", "etcd:kill-leader");
    assertThat(
            history.stream()
                .filter(entry -> entry.f().equals(Events.LEADER))
                .map(Entry::actor)
                .distinct())
        .hasSizeGreaterThan(1);
  }

  /** Runs the server's workload, checks the exit code and returns the output. */
  private String run(Server server, int exitCode, String options, String times)
      throws IOException, InterruptedException {
    Path home = CatalogueTest.SERVERS.resolve(server.name());
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
    assumeTrue(succeeds(server.installed(), home), server + " is not installed");
    List<String> words = new ArrayList<>(List.of("run", "--workload", server.workload()));
    words.addAll(List.of("--file", home.resolve("assay.yaml").toString()));
    words.addAll(List.of((options + " " + times).split(" ")));
    AssayProcess run = AssayProcess.run(folder, words.toArray(String[]::new));
    assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(exitCode);
    return run.out() + run.err();
  }

  private static boolean succeeds(String command, Path home)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder("sh", "-c", command)
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start();
    try {
      assertThat(process.waitFor(Duration.ofMinutes(1))).as("ended in time: %s", command).isTrue();
      return process.exitValue() == 0;
    } finally {
      process.destroyForcibly();
    }
  }
}
