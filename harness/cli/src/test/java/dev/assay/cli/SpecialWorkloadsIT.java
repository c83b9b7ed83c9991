package dev.assay.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.assay.cluster.linux.Program;
import dev.assay.engine.backend.Backends;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The workloads of one service's own API, with the client library and on virtual time. */
@Tag("release")
class SpecialWorkloadsIT {
  @TempDir private Path folder;

  private Checkout.Said run(String cluster, String options) throws Exception {
    String lack = cluster.equals("virtual") ? Backends.VIRTUAL.unavailable() : "";
    assumeTrue(lack.isEmpty(), lack);
    Path checkout = folder.toRealPath().resolve("checkout");
    var _ = Checkout.create(checkout);
    String command = "./assay run --seed 1 --faults none --cluster " + cluster;
    return Checkout.type(checkout, command + " " + options, Map.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"process", "virtual"})
  void zooKeeperKeepsItsPersistentWatches(String cluster) throws Exception {
    Checkout.Said said =
        run(cluster, "--system zookeeper --workload watch-persistent --time-limit 4s");
    assertThat(said.exitCode()).as(said.text()).isZero();
  }

  /** Debian 12 has etcd 3.4.23, which grants the lock to a waiter whose lease has ended. */
  @ParameterizedTest
  @ValueSource(strings = {"process", "virtual"})
  void etcdGrantsLocksThatWereNeverOwnedOnlyBefore35(String cluster) throws Exception {
    assumeTrue(Program.isThere("etcd"), "etcd is not installed");
    // Waiters give up during the few holds that last for leases, so the run must span several.
    String text = run(cluster, "--system etcd --workload etcd-lock --time-limit 30s").text();
    assertThat(text)
        .containsPattern("mutual-exclusion +valid")
        .containsPattern("fenced +valid")
        .containsPattern(
            "lock-owned +" + (text.contains("system: etcd 3.4.") ? "invalid" : "valid"));
  }

  /** A client that dropped repeated or early messages would hide this bug of 3.4 (issue 15220). */
  @ParameterizedTest
  @ValueSource(strings = {"process", "virtual"})
  void etcdKeepsItsRevisionsWithoutFaultsButSendsUntrueNoticesBefore35(String cluster)
      throws Exception {
    assumeTrue(Program.isThere("etcd"), "etcd is not installed");
    String text =
        run(cluster, "--system etcd --workload revisions --rate 100 --time-limit 4s").text();
    assertThat(text).containsPattern("revisions +valid").containsPattern("watch-gapless +valid");
    if (text.contains("system: etcd 3.4.")) {
      assertThat(text).containsPattern("watch-progress +invalid");
    }
  }
}
