package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.LossLimit;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.spi.Cluster.NodeStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LostDataTest {
  private static final long SECOND = 1_000_000_000;

  private final PlanRun run = new PlanRun();
  private final FakeCluster cluster = run.cluster;

  private static PlannedFault fault(int id, String kind, int atSeconds, String... hit) {
    List<String> order =
        Stream.concat(Stream.of(hit), FakeCluster.NODES.stream()).distinct().toList();
    return new PlannedFault(
        id, kind, atSeconds * SECOND, SECOND, Map.of("order", order, "size", (long) hit.length));
  }

  private void positions(int... applied) {
    for (int at = 0; at < applied.length; at++) {
      cluster.statuses.put(
          FakeCluster.NODES.get(at),
          new NodeStatus(true, at == 0 ? "leader" : "follower", 1, "")
              .with(Map.of("applied", Integer.toString(applied[at]))));
    }
  }

  private List<List<String>> hit() {
    return cluster.injected.stream().map(FaultAction::nodes).toList();
  }

  @Test
  void aPowerLossOfAllNodesHitsOnlyAMinorityUnderThatClaim() {
    cluster.lossLimit = Optional.of(new LossLimit(true, ""));
    run.start(fault(0, "power-loss", 0, "n2", "n1", "n3"));
    run.runFor(3 * SECOND);
    assertThat(hit()).containsExactly(List.of("n2"));
    assertThat(cluster.healed).isEqualTo(cluster.injected);
    assertThat(run.answers).allMatch(answer -> answer.containsKey("erases"));
    assertThat(run.answers.getFirst().get("proof")).asString().contains("spared n1, n3");
  }

  @Test
  void aClaimOnDisksAloneLeavesPowerLossesAsTheyAre() {
    cluster.lossLimit = Optional.of(new LossLimit(false, ""));
    run.start(fault(0, "disk-wipe", 0, "n3"), fault(1, "power-loss", 3, "n1", "n2", "n3"));
    run.runFor(6 * SECOND);
    assertThat(hit().getLast()).hasSize(3);
  }

  @Test
  void theNextLossWaitsUntilTheNodeHasPassedTheOthersPositions() {
    cluster.lossLimit = Optional.of(new LossLimit(false, "applied"));
    positions(50, 0, 49);
    run.start(fault(0, "disk-wipe", 0, "n2"), fault(1, "disk-wipe", 3, "n3"));
    run.runFor(4 * SECOND);
    positions(60, 50, 60);
    run.runFor(SECOND);
    assertThat(hit()).containsExactly(List.of("n2"));
    positions(70, 51, 70);
    run.runFor(SECOND);
    assertThat(hit()).containsExactly(List.of("n2"), List.of("n3"));
    assertThat(run.answers).noneMatch(answer -> answer.containsKey("stillDown"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"disk-rollback", "power-loss", "membership", "bit-flip", "disk-error"})
  void withoutAPositionEveryLaterLossHitsTheSameNode(String kind) {
    cluster.lossLimit = Optional.of(new LossLimit(true, ""));
    positions(50, 50, 50);
    run.start(fault(0, "disk-wipe", 0, "n2"), fault(1, kind, 60, "n3"));
    run.runFor(63 * SECOND);
    assertThat(hit()).containsExactly(List.of("n2"), List.of("n2"));
  }

  @Test
  void aNewMemberCountsAsANodeThatLacksData() {
    cluster.lossLimit = Optional.of(new LossLimit(false, ""));
    run.start(fault(0, "membership", 0, "n1"), fault(1, "disk-wipe", 3, "n3"));
    run.runFor(6 * SECOND);
    assertThat(hit()).containsExactly(List.of("n1"), List.of("n1"));
  }

  @Test
  void aLossThatWasSkippedDoesNotCount() {
    cluster.lossLimit = Optional.of(new LossLimit(false, ""));
    cluster.skipsAfter = 0;
    run.start(fault(0, "disk-wipe", 0, "n1"), fault(1, "disk-wipe", 3, "n3"));
    run.runFor(6 * SECOND);
    assertThat(hit()).containsExactly(List.of("n1"), List.of("n3"));
  }

  @Test
  void aMajorityThatNeedsTheNodeIsNotRequiredToServe() {
    cluster.lossLimit = Optional.of(new LossLimit(false, ""));
    run.start(fault(0, "disk-wipe", 0, "n2"), fault(1, "kill", 3, "n1"), fault(2, "kill", 6, "n2"));
    run.runFor(9 * SECOND);
    assertThat(run.answers.get(2)).containsEntry("stillDown", List.of("n2"));
    assertThat(run.answers.get(4)).doesNotContainKey("stillDown");
  }
}
