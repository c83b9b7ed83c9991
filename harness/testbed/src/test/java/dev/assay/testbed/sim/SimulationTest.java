package dev.assay.testbed.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunSpec;
import dev.assay.simulator.MessageRecorder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimulationTest {
  private static final int SEEDS = 60;

  @Test
  @Tag("simulation")
  void theServerKeepsItsGuaranteesAndEverySyncModeIsCovered() throws InterruptedException {
    SimulationBatch.Summary summary =
        SimulationBatch.run(1, SEEDS, seed -> RandomSimulation.draw(seed, "", ""), _ -> {});
    assertThat(summary.failures()).isEmpty();
    assertThat(summary.acknowledged()).isGreaterThan(SEEDS * 500L);
    assertThat(summary.exercised())
        .containsKeys("sync-diff", "sync-trunc", "sync-snap", "torn-tail", "session-expired");
  }

  @ParameterizedTest
  @Tag("simulation")
  @ValueSource(strings = {"zab", "paxos"})
  void membersChangeUnderAllFaults(String broadcast) throws InterruptedException {
    Map<String, String> fixed = Map.of("reconfigEnabled", "true", "broadcast", broadcast);
    SimulationBatch.Summary summary =
        SimulationBatch.run(
            1, SEEDS / 2, seed -> RandomSimulation.draw(seed, "", "", fixed), _ -> {});

    assertThat(summary.failures()).isEmpty();
    assertThat(summary.exercised().get("change-proposed")).isGreaterThan(5L * SEEDS);
  }

  @Test
  void aReplayCapturesMessagesBetweenNodes() {
    RunSpec spec = RandomSimulation.draw(2, "register", "");
    Simulation.Result result = Simulation.run(spec);
    long middle = result.simulatedNanos() / 3;
    long reach = 500_000_000;

    List<MessageRecorder.Transfer> heard =
        Simulation.traffic(spec, result.plan(), result.traceHash(), List.of(middle), reach);

    assertThat(heard)
        .isNotEmpty()
        .allSatisfy(message -> {
          assertThat(message.sent()).isBetween(middle - reach, middle + reach);
          assertThat(
                  message.arrived() == MessageRecorder.NEVER || message.arrived() > message.sent())
              .isTrue();
          assertThat(message.text()).doesNotContain("PING", "PONG");
        });
    assertThat(heard)
        .extracting(MessageRecorder.Transfer::text)
        .anyMatch(text -> text.startsWith("COMMIT"));
  }

  /** The leader alone decides what is refused, and responses wait for each other. */
  @ParameterizedTest
  @ValueSource(strings = {"zab", "paxos"})
  @Tag("runs")
  void aFullTreeAndFewBytesForResponsesBreakNoGuarantee(String broadcast) {
    Map<String, String> tight =
        Map.of("treeBytes", "30000", "replyBytes", "4096", "broadcast", broadcast);
    RunSpec drawn = RandomSimulation.draw(3, "set", "", tight);
    // The limit of the tree applies only once all nodes are upgraded.
    List<String> faults = drawn.faults().stream().filter(it -> !it.equals("upgrade")).toList();
    Simulation.Result result = Simulation.run(drawn.withFaults(faults));
    assertThat(result.judgement().verdict())
        .as(result.judgement().reason())
        .isEqualTo(Verdict.VALID);
    assertThat(result.history().stream().map(entry -> String.valueOf(entry.error())).distinct())
        .anyMatch(error -> error.startsWith("the addition was refused"));
  }

  /** Nodes of an older version are replaced one by one, while others fail. */
  @Test
  @Tag("simulation")
  void aRollingUpgradeIsInvisibleToClients() {
    for (long seed = 1; seed <= 10; seed++) {
      RunSpec spec =
          RunSpec.of("reference")
              .withCluster("sim")
              .withWorkload("set")
              .withFaults(List.of("kill-leader", "partition-one", "rolling-restart", "upgrade"))
              .withClients(5, 100, 20_000)
              .withSeed(seed);
      Simulation.Result result = Simulation.run(spec);
      assertThat(SimulationBatch.seeded(result).anomaly()).as("seed %d", seed).isEmpty();
      assertThat(result.judgement().kindsProven()).contains("upgrade", "rolling-restart");
    }
  }

  /**
   * Election messages overtook each other, and a node looked for a leader while a quorum waited for
   * it to lead, round after round.
   */
  @Test
  void aNodeThatIsFollowedLeads() {
    String faults =
        "bit-flip,clock-drift,clock-jump,clock-skew,core,disk-error,disk-full,disk-slow,"
            + "isolate-clients,kill-all,kill-leader,partition,partition-bridge,partition-leader,"
            + "partition-one,partition-oneway,pause-leader,power-loss,reset,restart";
    RunSpec spec =
        RunSpec.of("reference")
            .withCluster("sim")
            .withNodes(5)
            .withFaults(List.of(faults.split(",")))
            .withClients(5, 100, 45_000)
            .withSeed(888)
            .withSettings(
                Map.of(
                    "faultMillis", "30000",
                    "latencyMicros", "2000",
                    "segmentBytes", "40000",
                    "snapshotEvery", "20",
                    "timersFirst", "true"));
    assertThat(SimulationBatch.seeded(Simulation.run(spec)).anomaly()).isEmpty();
  }

  /** Two of three nodes are upgraded, and one of them leads under its very first number. */
  @Test
  void aPaxosLeaderWritesNothingThatAnUnheardOldNodeCannotRead() {
    Simulation.Result result =
        Simulation.run(RandomSimulation.draw(4003, "", "", Map.of("broadcast", "paxos")));
    assertThat(result.spec().faults()).contains("upgrade");
    assertThat(result.invariants()).isEmpty();
  }

  /** Queued changes stalled commits, while the leader submitted each expiry again every tick. */
  @Test
  void expiriesBehindQueuedChangesDoNotExhaustTheLeadersMemory() {
    Map<String, String> fixed = Map.of("reconfigEnabled", "true", "broadcast", "zab");
    Simulation.Result result = Simulation.run(RandomSimulation.draw(12301976, "", "", fixed));

    assertThat(SimulationBatch.seeded(result).anomaly()).isEmpty();
  }
}
