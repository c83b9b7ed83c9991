package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.core.fault.ActionKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

class FaultKindsTest {
  private static final Set<ActionKind> ALL = FakeCluster.ACTIONS;

  @Test
  void expandsGroupsToSortedKindsEachOnce() {
    assertThat(FaultKinds.expand(List.of("process", "kill"), 5, ALL))
        .containsExactly(
            "kill",
            "kill-all",
            "kill-leader",
            "pause",
            "pause-leader",
            "restart",
            "rolling-restart");
    assertThat(FaultKinds.expand(List.of("network"), 5, ALL))
        .contains("partition", "partition-ring", "delay", "reset")
        .doesNotContain("kill");
    assertThat(FaultKinds.expand(List.of("mixed"), 5, ALL)).hasSize(16).isSorted();
    assertThat(FaultKinds.expand(List.of("all"), 5, ALL))
        .isEqualTo(FaultKinds.expand(List.of("mixed"), 5, ALL));
  }

  @Test
  void kindsMissingFromAGroupAreListedByKindAndSummarizedByReason() {
    FaultKinds.Means means =
        new FaultKinds.Means(
            Set.of(ActionKind.KILL, ActionKind.CUT),
            Map.of(ActionKind.STOP, "it needs TERM", ActionKind.PAUSE, "no"),
            true,
            true);
    SortedMap<String, String> lacking = FaultKinds.leftOut(List.of("process", "delay"), 3, means);
    assertThat(lacking)
        .isEqualTo(Map.of("stop", "it needs TERM", "pause", "no", "pause-leader", "no"));
    assertThat(FaultKinds.lines(lacking))
        .containsExactly("stop: it needs TERM", "pause, pause-leader: no");
    assertThat(FaultKinds.leftOut(List.of("delay"), 3, means)).isEmpty();
  }

  @Test
  void noneIsNoFaultAndStandsAlone() {
    assertThat(FaultKinds.expand(List.of("none"), 5, ALL)).isEmpty();
    assertThat(FaultKinds.expand(List.of(), 5, ALL)).isEmpty();
    assertThatThrownBy(() -> FaultKinds.expand(List.of("none", "kill"), 5, ALL))
        .hasMessageContaining("none cannot be combined");
  }

  @Test
  void anUnknownWordIsRefusedWithTheKnownOnes() {
    assertThatThrownBy(() -> FaultKinds.expand(List.of("earthquake"), 5, ALL))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("unknown fault earthquake; expected one of: ")
        .hasMessageContaining("partition-leader")
        .hasMessageContaining("mixed");
  }

  @Test
  void aGroupExpandsToTheSupportedKinds() {
    assertThat(FaultKinds.expand(List.of("mixed"), 1, ALL))
        .contains("kill", "isolate-clients")
        .doesNotContain("partition", "partition-ring");
    assertThat(FaultKinds.expand(List.of("mixed"), 2, ALL))
        .contains("partition")
        .doesNotContain("partition-ring");
    assertThat(FaultKinds.expand(List.of("mixed"), 3, Set.of(ActionKind.PAUSE)))
        .containsExactly("pause", "pause-leader");
  }

  @Test
  void aKindThatIsNamedMustBePossible() {
    assertThatThrownBy(() -> FaultKinds.expand(List.of("partition-ring"), 2, ALL))
        .hasMessage("the fault partition-ring needs at least 3 nodes, but the cluster has 2");
    assertThatThrownBy(() -> FaultKinds.expand(List.of("pause"), 3, Set.of(ActionKind.KILL)))
        .hasMessage("the fault pause is not possible here: this cluster does not support it");
  }

  private static final Set<ActionKind> SIMULATED =
      Set.of(
          ActionKind.CUT,
          ActionKind.DELAY,
          ActionKind.LOSS,
          ActionKind.RESET,
          ActionKind.KILL,
          ActionKind.PAUSE,
          ActionKind.POWER_LOSS,
          ActionKind.DISK_SLOW,
          ActionKind.DISK_FULL,
          ActionKind.DISK_ERROR,
          ActionKind.BIT_FLIP,
          ActionKind.TRUNCATE,
          ActionKind.CLOCK_JUMP,
          ActionKind.CLOCK_SKEW,
          ActionKind.CLOCK_DRIFT);

  @Test
  void disksAndClocksAreGroupsWhereTheClusterCanBreakThem() {
    assertThat(FaultKinds.expand(List.of("disk"), 3, SIMULATED))
        .containsExactly(
            "bit-flip", "disk-error", "disk-full", "disk-slow", "power-loss", "truncate");
    assertThat(FaultKinds.expand(List.of("clock"), 3, SIMULATED))
        .containsExactly("clock-drift", "clock-jump", "clock-skew");
    assertThat(FaultKinds.known()).contains("disk", "clock", "resources");
  }

  @Test
  void mixedIsNetworkAndProcessesAndAllIsEverything() {
    List<String> mixed = FaultKinds.expand(List.of("mixed"), 3, SIMULATED);
    assertThat(mixed)
        .contains("partition-bridge", "loss")
        .doesNotContain("power-loss", "disk-full", "clock-jump", "bit-flip");
    assertThat(FaultKinds.expand(List.of("all"), 3, SIMULATED))
        .containsAll(mixed)
        .contains("disk-full", "clock-jump")
        .doesNotContain("core");
  }

  @Test
  void aGroupOfWhichNothingIsPossibleIsRefusedAndSoIsAKind() {
    assertThatThrownBy(() -> FaultKinds.expand(List.of("disk"), 3, ALL))
        .hasMessage("no fault of the group disk is possible here");
    assertThatThrownBy(() -> FaultKinds.expand(List.of("bit-flip"), 3, ALL))
        .hasMessage("the fault bit-flip is not possible here: this cluster does not support it");
  }

  @Test
  void theCoreFaultIsSelectedOnlyByName() {
    assertThat(FaultKinds.expand(List.of("process"), 3, SIMULATED)).doesNotContain("core");
    assertThat(FaultKinds.expand(List.of("core", "kill"), 3, SIMULATED))
        .containsExactly("core", "kill");
    assertThatThrownBy(() -> FaultKinds.expand(List.of("core"), 2, SIMULATED))
        .hasMessageContaining("needs at least 3 nodes");
  }

  @Test
  void anExternalClusterSupportsOnlyClientLinkFaults() {
    FaultKinds.Means clients =
        new FaultKinds.Means(
            Set.of(ActionKind.CUT, ActionKind.DELAY, ActionKind.RESET), Map.of(), false, false);
    assertThat(FaultKinds.expand(List.of("mixed"), 3, clients))
        .containsExactly("delay", "isolate-clients", "reset");
    assertThatThrownBy(() -> FaultKinds.expand(List.of("partition-one"), 3, clients))
        .hasMessageContaining("partition-one is not possible here: faults can affect only client");
    assertThatThrownBy(() -> FaultKinds.expand(List.of("kill"), 3, clients))
        .hasMessageContaining("this cluster does not support it");
  }

  @Test
  void leaderFaultsNeedASystemThatReportsItsLeader() {
    FaultKinds.Means unled =
        new FaultKinds.Means(Set.of(ActionKind.CUT, ActionKind.KILL), Map.of(), true, false);
    assertThat(FaultKinds.expand(List.of("mixed"), 3, unled))
        .contains("kill", "partition")
        .doesNotContain("kill-leader", "partition-leader");
    assertThatThrownBy(() -> FaultKinds.expand(List.of("kill-leader"), 3, unled))
        .hasMessageContaining("do not report which one is the leader");
  }
}
