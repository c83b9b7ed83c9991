package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Servers without a tree, and their users' commands. */
class OtherServersIT {
  private static final Path SCRIPTS = Path.of("src/test/resources/servers").toAbsolutePath();

  @TempDir(cleanup = CleanupMode.ON_SUCCESS) // Only the files of the nodes explain a failure.
  private Path folder;

  /** What the commands say; {@code assay} is on their path. */
  private String typed(int exitCode, String commands) throws IOException, InterruptedException {
    Path checkout = folder.toRealPath().resolve("checkout");
    if (!Files.exists(checkout)) {
      var _ = Checkout.create(checkout);
    }
    Checkout.Said said =
        Checkout.type(
            folder,
            commands,
            Map.of("PATH", Checkout.path(checkout), "SCRIPTS", SCRIPTS.toString()));
    assertThat(said.exitCode()).as(said.text()).isEqualTo(exitCode);
    return said.text();
  }

  private static void need(String... programs) {
    for (String program : programs) {
      assumeTrue(Program.isThere(program), program + " is not installed");
    }
  }

  @ParameterizedTest
  @CsvSource({"python, python3", "go, go", "java, sh"})
  @Tag("release")
  void aSkeletonIsValidAndEachOfItsBugsIsFound(String language, String program) throws Exception {
    need(program);
    assertThat(
            typed(
                0,
                "assay init all --kind kv,queue,lock --language "
                    + language
                    + " && sh all/test.sh --faults none --time-limit 1s"))
        .contains("8 runs: 8 valid");
    for (var kind :
        Map.of(
                "registers",
                "Not linearizable .* no valid order allows (both .*)?the (read|compare-and-set)",
                "kv",
                "is lost",
                "queue",
                "twice",
                "lock",
                "Two clients hold the lock")
            .entrySet()) {
      var _ = typed(0, "assay init %s --kind %<s --language %s".formatted(kind.getKey(), language));
      String bug =
          new DocPage(Files.readString(folder.resolve(kind.getKey(), "README.md")))
              .block("", "bug=")
              .lines()
              .toList()
              .getLast();
      assertThat(typed(1, "cd " + kind.getKey() + " && " + bug))
          .containsPattern("why: .*" + kind.getValue());
    }
    assertTheCounterexampleHasARead(folder.resolve("registers/results/latest"));
  }

  /**
   * Timing decides the anomaly's name, and which operations the verdict's sentence mentions. But
   * the bug affects only reads, so a counterexample without a read would be a false alarm.
   */
  private static void assertTheCounterexampleHasARead(Path run) {
    JsonNode verdict = JsonMapper.shared().readTree(run.resolve("verdict.json"));
    List<JsonNode> broken =
        verdict
            .path("guarantees")
            .valueStream()
            .filter(each -> !each.path("verdict").asString().equals("valid"))
            .toList();
    assertThat(broken).map(each -> each.path("name").asString()).containsExactly("linearizable");
    assertThat(broken.getFirst().path("evidence").valueStream())
        .map(entry -> entry.path("type").asString() + " " + entry.path("f").asString())
        .contains("ok read");
  }

  @Test
  @Tag("runs")
  @Tag("slow")
  void transactionsAreCheckedAtTheClaimedOrRequestedLevel() throws Exception {
    need("python3");
    String run = shared("--nodes 1 --workload list-append --faults none --time-limit 2s");
    assertThat(typed(0, run)).containsPattern("\\bserializable +valid");
    assertThat(typed(0, "assay check --workload list-append results/latest/history.jsonl"))
        .doesNotContain("strict");
    assertThat(typed(1, run + " --consistency strict-serializable"))
        .containsPattern("strict-serializable +invalid");
  }

  @Test
  @Tag("runs")
  @Tag("slow")
  void declaredServerCapabilitiesEnableTheFaultsThatNeedThem() throws Exception {
    need("python3");
    assertThat(
            typed(
                0,
                shared(
                    "--workload list-append --faults kill-leader,membership,bit-flip --time-limit"
                        + " 8s")))
        .contains("faults of 3 kinds were proven");
  }

  private static String shared(String options) {
    return "assay run --seed 1 --concurrency 3 --rate 200 --server 'exec python3"
        + " \"$SCRIPTS/shared.py\" server' --client 'exec python3 \"$SCRIPTS/shared.py\"' "
        + options;
  }

  @Test
  @Tag("release")
  void aSingleRedisKeepsEveryGuarantee() throws Exception {
    need("redis-server");
    assertThat(typed(0, "assay suite --system redis --nodes 1 --faults none --time-limit 1s"))
        .contains("10 runs: 10 valid");
  }

  @Test
  @Tag("release")
  void aRedisFailoverLosesWritesMadeWithoutWait() throws Exception {
    need("redis-server");
    assertThat(
            typed(
                1,
                "assay run --system redis --workload set --faults partition-leader --set wait=0"
                    + " --rate 200 --time-limit 15s --seed 1"))
        .containsPattern("durable +invalid")
        .containsPattern("exercised +valid")
        .contains("Known issue in redis");
  }

  @Test
  @Tag("release")
  void oneNatsNodeKeepsEveryGuaranteeAndThreeCanBePartitioned() throws Exception {
    need("nats-server");
    assertThat(typed(0, "assay suite --system nats --nodes 1 --faults none --time-limit 1s"))
        .contains("5 runs: 5 valid");
    // The first read comes before the first fault, since NATS may refuse all later ones.
    String output =
        typed(
            0,
            "assay run --system nats --workload set --faults partition-one --rate 200"
                + " --fault-interval 2s --time-limit 12s --seed 1 || test $? = 1");
    assertThat(output).containsPattern("(1 fault of 1 kind was|faults of 1 kind were) proven");
    if (output.contains("INVALID")) {
      // The cause is named only for the versions that have the defect.
      assertThat(output).contains("Known issue in nats: Before version 2.10.23");
      DivergedReplicas.assertExplain(folder.resolve("results/latest"));
    }
  }

  @Test
  @Tag("release")
  void etcdOnThreeHostsIsKilledAndPausedOverSsh() throws Exception {
    need("etcd", "sshd", "ssh", "ip", "unshare");
    assumeTrue(System.getProperty("user.name").equals("root"), "namespaces need root");
    assertThat(
            typed(
                0,
                "unshare --net --pid --mount-proc --kill-child bash \"$SCRIPTS/three-hosts.sh\""))
        .contains("faults of 4 kinds were proven");
  }
}
