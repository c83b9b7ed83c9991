package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.Ports;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.process.Sandbox;
import dev.assay.output.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fault commands, TLS and credentials on real servers; ssh, docker and kubectl are stand-ins. */
class RunningClustersIT {
  private static final Path SCRIPTS = Path.of("src/test/resources/servers").toAbsolutePath();
  private static final String HOSTS = "source \"$SCRIPTS/stand-in-hosts.sh\"\n";
  private static final String SECRET = "s3cr3t-of-the-test";

  @TempDir private Path folder;

  /**
   * Runs a bash script with {@code assay} on the path and six free ports, and returns its output.
   */
  private String run(int exitCode, String script) throws IOException, InterruptedException {
    Path checkout = Checkout.create(folder.toRealPath().resolve("checkout")).folder();
    StringJoiner ports = new StringJoiner(" ");
    try (Ports free = Ports.anywhere()) {
      for (int i = 0; i < 6; i++) {
        ports.add(Integer.toString(free.take()));
      }
    }
    Files.writeString(folder.resolve("script"), script);
    Map<String, String> environment =
        Map.of(
            "PATH",
            Checkout.path(checkout),
            "SCRIPTS",
            SCRIPTS.toString(),
            "PORTS",
            ports.toString(),
            "SECRET",
            SECRET);
    Checkout.Said said = Checkout.type(folder, "bash script", environment);
    assertThat(said.exitCode()).as(said.text()).isEqualTo(exitCode);
    return said.text();
  }

  private static void need(String... programs) {
    for (String program : programs) {
      assumeTrue(Program.isThere(program), program + " is not installed");
    }
  }

  /** Asserts that one member is down and that the last lines name it, and returns its name. */
  private String theOnlyDeadMember(String output) throws IOException {
    List<String> down = Files.readAllLines(folder.resolve("down"));
    assertThat(down).as(output).hasSize(1);
    List<String> lines = output.lines().toList();
    assertThat(lines.get(lines.size() - 2))
        .matches(
            "STILL BROKEN: n. \\(%s\\) after kill: .*Access denied.*".formatted(down.getFirst()));
    assertThat(lines.getLast())
        .contains("to heal it: ssh -o BatchMode=yes %s systemctl start".formatted(down.getFirst()));
    return down.getFirst();
  }

  @ParameterizedTest
  @CsvSource({"kill-leader", "rolling-restart"})
  @Tag("runs")
  @Tag("slow")
  void aFailedHealLeavesOnlyItsOwnNodeDownAndNamesIt(String fault) throws Exception {
    need("etcd");
    String output =
        run(
            2,
            HOSTS
                + """
                touch refuse
                assay run "${cluster[@]}" --workload register,set --faults %s --time-limit 20s ||
                  { code=$?; list_down; exit $code; }
                """
                    .formatted(fault));
    String member = theOnlyDeadMember(output);
    assertThat(output).contains("no further fault was started");
    assertThat(output.substring(output.indexOf("(not healed)"))).doesNotContain("faults: none");
    assertThat(folder.resolve("results/latest/report.html"))
        .content()
        .containsSubsequence("Still broken:", member + " systemctl start", "id=\"verdict-word\"");
    assertThat(folder.resolve("results/latest/summary.md")).content().contains("Still broken:");
  }

  @Test
  @Tag("runs")
  @Tag("slow")
  void unhealedFaultsAreListedAfterAnInterruption() throws Exception {
    // SIGTERM takes the same path as Ctrl-C, which a build in the background would ignore.
    need("etcd");
    String output =
        run(
            143,
            HOSTS
                + """
                touch refuse
                set -m
                assay run "${cluster[@]}" --faults kill-leader --time-limit 60s &
                set +m
                timeout 100 sh -c 'while alive h0 && alive h1 && alive h2; do sleep 0.05; done'
                kill -TERM $!
                wait $! || { code=$?; list_down; exit $code; }
                """);
    assertThat(folder.resolve("results/latest/still-broken.json"))
        .content()
        .contains(theOnlyDeadMember(output));
  }

  @Test
  @Tag("release")
  void aKillThatSystemdUndoesAtOnceIsProvenByTheNewPid() throws Exception {
    need("etcd");
    String script =
        "touch supervised; assay run \"${cluster[@]}\" --faults kill-leader --time-limit 4s";
    assertThat(run(0, HOSTS + script)).doesNotContain("STILL BROKEN");
    assertThat(folder.resolve("results/latest/history.jsonl"))
        .content()
        .contains("was restarted at once");
  }

  @Test
  @Tag("runs")
  @Tag("slow")
  void aProcessOfTheSameNameStartedAfterTheFirstChecksGetsNoSignal() throws Exception {
    need("etcd");
    // The last of a host's first checks is `systemctl start`.
    String script =
        """
        ln -s "$(command -v sleep)" "${program}h0"
        cat >bin/systemctl <<END
        #!/bin/sh
        [ \\$1\\$host != starth0 ] || [ -e other ] ||
          { ./${program}h0 200 >/dev/null 2>&1 & echo \\$! >other; }
        END
        echo 'kill 100 100 roles=n1' >faults
        assay run "${cluster[@]}" --schedule faults || true
        ps -o stat= -p "$(cat other)" | grep ^S && kill "$(cat other)"
        """;
    var _ = run(0, HOSTS + script);
    assertThat(folder.resolve("results/latest/history.jsonl"))
        .content()
        .contains("not injected: there must be exactly one process");
  }

  /** The stand-in answers as a healthy host does, except for the pattern of each row. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ssh:java | *ppid*) echo 7 1 S; echo 9 1 S;; | exactly one process named java
          ssh:a.b  | *'pgrep -l'*) echo 9 a-b;;       | reads a.b as a pattern
          ssh:etcd | *'pkill -0'*) exit 1;;           | not permitted to send signals to etcd
          ssh:etcd | *is-active*) exit 3;;            | unit etcd is not active
          ssh:etcd | *'systemctl start'*) exit 4;;    | `systemctl start etcd` fails
          ssh:etcd | *) exit 255;;                    | stop.proof must exit with 1
          docker   | *AutoRemove*) echo true;;        | --rm
          docker --node-names db | *.Name*) echo /x;; | no container has this name
          kubectl  | *owner*) echo ReplicaSet;;       | StatefulSet
          """)
  @Tag("runs")
  @Tag("slow")
  void commandsThatWouldDoDamageAreRefusedBeforeTheFirstFault(String set, String answer, String why)
      throws Exception {
    try (ServerSocket node = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      String script =
          """
          mkdir bin
          cat >bin/stand-in <<'END'
          #!/bin/sh
          echo "$*" >>calls
          case $* in %s
            *ppid*) echo 7 1 S; echo 8 7 S;; *'! ps'*) exit 1;;
            *Running*) echo true;; *Ready*) echo True;;
          esac
          END
          chmod +x bin/stand-in
          for name in ssh docker kubectl; do ln -s stand-in bin/$name; done
          PATH=$PWD/bin:$PATH assay run --endpoints 127.0.0.1:%d --fault-set %s --faults stop
          """
              .formatted(answer, node.getLocalPort(), set);
      assertThat(run(ExitCode.ENVIRONMENT, script)).hasLineCount(1).contains(why);
    }
    assertThat(folder.resolve("calls")).content().doesNotContain("-TERM", "stop", "delete");
  }

  @Test
  @Tag("release")
  void clientsFollowAFailoverOfRedis() throws Exception {
    need("redis-server", "redis-cli");
    assertThat(run(0, "source \"$SCRIPTS/redis-failover.sh\""))
        .contains("may promote any Redis replica", "master alone: 64")
        .containsPattern("recovers +valid");
    assertThat(folder.resolve("promoted")).isNotEmptyFile();
  }

  @Test
  @Tag("release")
  void aRoleForThePrefixSufficesForEtcdsWritesCountersAndWatches() throws Exception {
    need("etcd", "curl");
    assertThat(run(0, "source \"$SCRIPTS/limited-role.sh\""))
        .contains("readwrite permission for the prefix /assay", "reader: 75")
        .containsPattern("unique-names +valid")
        .containsPattern("watches +valid");
  }

  @Test
  @Tag("release")
  void aRedisRunLeavesOnlyKeysThatBeginWithItsName() throws Exception {
    need("redis-server", "redis-cli");
    String script =
        """
        set -eu
        port=${PORTS%% *}
        redis-server --bind 127.0.0.1 --port $port --save '' >server.log &
        trap "kill -9 $!" EXIT
        timeout 30 sh -c "until redis-cli -p $port ping; do sleep 0.1; done"
        assay run --system redis --endpoints 127.0.0.1:$port --faults none --time-limit 2s
        redis-cli -p $port keys '*' >keys
        """;
    var _ = run(0, script);
    String name = folder.resolve("results/latest").toRealPath().getFileName().toString();
    assertThat(Files.readAllLines(folder.resolve("keys")))
        .isNotEmpty()
        .allMatch(key -> key.startsWith(name) && !key.endsWith("-barrier"));
  }

  @Test
  @Tag("release")
  void adviceAboutADescribedRedisNamesNoOptionOfRunningClusters() throws Exception {
    need("redis-server", "iptables-restore");
    assumeTrue(Sandbox.here().lack().isEmpty(), Sandbox.here().lack());
    String script =
        """
        cat >assay.yaml <<'END'
        name: masters
        port: 6379
        command: exec redis-server --bind {{host}} --protected-mode no --dir {{data}}
        client: {protocol: redis}
        claims: {recovery: 5s}
        END
        assay run --file assay.yaml --nodes 2 --faults none
        """;
    assertThat(run(ExitCode.ENVIRONMENT, script))
        .contains("protocol: redis", "2 masters among 2 nodes", "client program")
        .doesNotContain("--endpoints", "--connect");
  }

  @ParameterizedTest
  @CsvSource({"etcd, etcd", "nats, nats-server", "redis, redis-server"})
  @Tag("release")
  void tlsAndAPasswordAreUsedVerifiedAndNeverRecorded(String system, String program)
      throws Exception {
    need("openssl", "curl", program);
    assertThat(run(0, "source \"$SCRIPTS/secured.sh\"; secured_" + system))
        .contains("leaders seen: n", "password: 75", "authority: 75", "host: 75")
        .doesNotContain(SECRET, "io.grpc", "\tat ");
    try (Stream<Path> files = Files.walk(folder.resolve("results"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        assertThat(Files.readString(file, StandardCharsets.ISO_8859_1))
            .as("%s", file)
            .doesNotContain(SECRET, "PRIVATE KEY");
      }
    }
  }
}
