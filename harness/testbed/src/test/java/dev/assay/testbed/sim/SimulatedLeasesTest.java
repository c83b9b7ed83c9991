package dev.assay.testbed.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.judge.Judgement;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.define.RunRequest;
import dev.assay.simulator.SimCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Locks and elections with resident clients, in the simulator. */
final class SimulatedLeasesTest {
  private static final Map<String, String> LEASES = Map.of(RandomSimulation.LEASES, "true");

  private static RunSpec spec(String workload, String... faults) {
    return RandomSimulation.completed(
        RunRequest.DEFAULTS
            .withCluster(RandomSimulation.CLUSTER)
            .withSeed(1)
            .withWorkload(workload)
            .withFaults(List.of(faults))
            .withClients(6, 100, 60_000)
            .withSettings(LEASES));
  }

  @ParameterizedTest
  @ValueSource(strings = {"lock", "lock-fenced", "election"})
  void locksAreGrantedAndLeasesKeptUnderEachFaultOfAClientsLink(String workload) {
    String[] faults = {"client-cut", "client-delay", "client-lost-reply", "client-reset"};

    Judgement judgement = Simulation.run(spec(workload, faults)).judgement();

    assertThat(judgement.verdict()).as(judgement.reason()).isEqualTo(Verdict.VALID);
    assertThat(judgement.kindsProven()).containsExactly(faults);
    assertThat(judgement.guarantees())
        .filteredOn(it -> it.verdict() == Verdict.VALID)
        .extracting(Guarantee::name)
        .contains("lock-granted", "lease-kept");
  }

  @Test
  void aSessionExpiresIfACutOutlastsIt() {
    assertThat(Simulation.run(spec("lock", "client-cut")).moments()).containsKey("session-expired");
  }

  @ParameterizedTest
  @ValueSource(strings = {"client-delay", "client-lost-reply", "client-reset"})
  @Tag("runs")
  void theOtherFaultsMakeClientsReconnect(String fault) {
    assertThat(Simulation.run(spec("lock", fault)).moments().get("session-served"))
        .isGreaterThan(Simulation.run(spec("lock")).moments().get("session-served"));
  }

  @Test
  void aDrawnFaultHitsAnyClientIfNoneHasItsRole() {
    RunSpec alone = spec("lock", "client-cut").withConcurrency(1);

    Simulation.Result run = Simulation.run(alone);

    assertThat(run.plan()).anyMatch(it -> it.texts("roles").equals(List.of("waiter", "client")));
    assertThat(run.history().toString()).doesNotContain("no client had the role");
  }

  @Test
  void withoutAFaultNoSessionExpires() {
    assertThat(Simulation.run(spec("lock")).moments()).doesNotContainKey("session-expired");
  }

  @Test
  @Tag("slow")
  void aRecordedRunHasTheHistoryOfItsSeed(@TempDir Path out) throws Exception {
    Simulation.Result run = Simulation.run(new SeedSearch("", "", LEASES).spec(3));

    assertThat(LeaseClaims.in(run.history())).isEqualTo(SimCluster.LEASE);
    assertThat(run.judgement().guarantees())
        .filteredOn(it -> it.name().equals("lease-kept"))
        .singleElement()
        .satisfies(it -> assertThat(it.reason()).doesNotContain("Not tested"));
    assertThat(SeedSearch.record(run, out).judgement().operationsInAll())
        .isEqualTo(run.judgement().operationsInAll());
  }

  @Test
  void aSeedHasNoLeasesUnlessItAsksForThem() {
    RunSpec spec = new SeedSearch("lock", "", Map.of()).spec(3).withTimeLimitMillis(2_000);

    assertThat(LeaseClaims.in(Simulation.run(spec).history())).isEqualTo(LeaseClaims.NONE);
  }

  @Test
  void leasesNeedAWorkloadOfLocks() {
    assertThatThrownBy(() -> spec("register")).hasMessageContaining("needs a workload of locks");
  }
}
