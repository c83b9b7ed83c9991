package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Events;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.VirtualTimeDriver;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.FaultKind.Track;
import dev.assay.history.fault.Parameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterNemesisTest {
  private static final long SECOND = 1_000_000_000;

  private final PlanRun run = new PlanRun();
  private final VirtualTimeDriver driver = run.driver;
  private final FakeCluster cluster = run.cluster;
  private final List<Map<String, Object>> answers = run.answers;

  /** A fault that begins at once, and outlasts the test. */
  private static PlannedFault fault(int id, String kind, Map<String, Object> drawn) {
    return new PlannedFault(id, kind, 0, 500 * SECOND, drawn);
  }

  private static PlannedFault fault(int id, String kind, int atSeconds, Map<String, Object> drawn) {
    return new PlannedFault(id, kind, atSeconds * SECOND, SECOND, drawn);
  }

  @Test
  void cutsTheDrawnMinorityOffAndHealsExactlyThat() {
    PlannedFault fault =
        fault(3, "partition", Map.of("order", List.of("n2", "n3", "n1"), "size", 1L));
    run.start(fault);
    run.runFor(SECOND);
    Map<String, Object> begun = answers.getFirst();
    assertThat(begun)
        .containsEntry("fault", 3L)
        .containsEntry("phase", "begin")
        .containsEntry("applied", true)
        .containsEntry("proven", true)
        .containsEntry("proof", "seen cut")
        .containsEntry("probes", 6L)
        .containsEntry("nodes", List.of("n2"));
    assertThat(cluster.injected.getFirst().links())
        .containsExactlyInAnyOrder(
            new Link("n2", "n1"), new Link("n2", "n3"), new Link("n1", "n2"), new Link("n3", "n2"));
    run.interrupt();
    run.runFor(SECOND);
    assertThat(cluster.healed).isEqualTo(cluster.injected);
    assertThat(answers.getLast()).containsEntry("phase", "end").containsEntry("proven", true);
  }

  @Test
  void recordsTheObservedEffectRatherThanTheRequestedOne() {
    run.start(fault(0, "partition-one", Map.of("probes", 1L, "other", 2L)));
    run.runFor(SECOND);
    assertThat(answers.getFirst()).containsEntry("probes", 6L).containsEntry("other", 2L);
  }

  @Test
  void killsTheLeaderOfTheHighestEpoch() {
    cluster.leads("n1", 4);
    cluster.leads("n3", 5);
    run.start(fault(0, "kill-leader", Map.of()));
    run.runFor(SECOND);
    assertThat(cluster.injected.getFirst().kind()).isEqualTo(ActionKind.KILL);
    assertThat(cluster.injected.getFirst().nodes()).containsExactly("n3");
  }

  @Test
  void aLeaderRestartHitsTheLeaderOrTheDrawnNodeIfThereIsNoLeader() {
    Map<String, Object> drawn =
        Map.of("leader", true, "size", 1L, "order", List.of("n1", "n2", "n3"));
    run.start(fault(0, "stop", 0, drawn), fault(1, "restart", 3, drawn));
    run.runFor(2 * SECOND);
    assertThat(cluster.injected.getFirst().nodes()).containsExactly("n1");
    cluster.leads("n3", 5);
    run.runFor(2 * SECOND);
    assertThat(cluster.injected.getLast().nodes()).containsExactly("n3");
    assertThat(cluster.injected.getLast().parameters()).doesNotContainKey("leader");
  }

  @Test
  void aNodeThatDoesNotAnswerDoesNotHoldUpTheSearchForTheLeader() {
    cluster.leads("n2", 1);
    cluster.statuses.remove("n1");
    run.start(fault(0, "pause-leader", Map.of()));
    run.runFor(SECOND);
    assertThat(cluster.injected.getFirst().nodes()).containsExactly("n2");
  }

  @Test
  void findsTheLeaderAlsoWhenEveryNodeAnswersSlowly() {
    cluster.leads("n2", 1);
    cluster.statuses.remove("n1");
    cluster.statusMillis = 700;
    run.start(fault(0, "kill-leader", Map.of()));
    run.runFor(2 * SECOND);
    assertThat(cluster.injected.getFirst().nodes()).containsExactly("n2");
  }

  @Test
  void aResetThatFoundNothingToResetIsTriedAgainWithinTheSameFault() {
    cluster.unprovenInjections = 3;
    run.start(fault(0, "reset", Map.of("size", 1L)));
    run.runFor(5 * SECOND);
    assertThat(cluster.injected).hasSize(4);
    assertThat(answers)
        .singleElement()
        .matches(answer -> Boolean.TRUE.equals(answer.get("proven")));
  }

  @Test
  void anotherFaultThatIsNotProvenIsReportedAsThat() {
    cluster.unprovenInjections = 1;
    run.start(fault(0, "pause", Map.of()));
    run.runFor(5 * SECOND);
    assertThat(cluster.injected).hasSize(1);
    assertThat(answers)
        .singleElement()
        .matches(answer -> Boolean.FALSE.equals(answer.get("proven")));
  }

  @Test
  void anUnprovenCutIsHealedAndRetried() {
    cluster.unprovenInjections = 1;
    run.start(fault(0, "partition-one", Map.of()));
    run.runFor(5 * SECOND);
    assertThat(cluster.asked).containsExactly("inject 0", "heal 0", "inject 0");
    assertThat(answers)
        .singleElement()
        .matches(answer -> Boolean.TRUE.equals(answer.get("proven")));
  }

  @Test
  void aCutThatEndsBeforeItIsMadeAgainIsReportedAsItWas() {
    PlannedFault fault = fault(0, "partition-one", Map.of());
    cluster.unprovenInjections = 1;
    run.start(fault);
    run.runFor(SECOND / 10);
    run.interrupt();
    run.runFor(5 * SECOND);
    assertThat(cluster.injected).hasSize(1);
    assertThat(answers).hasSize(2);
    assertThat(answers.getFirst())
        .containsEntry("phase", "begin")
        .containsEntry("applied", true)
        .containsEntry("proven", false);
  }

  @Test
  void aDelayIsAlwaysWellAboveItsJitter() {
    for (long seed = 0; seed < 500; seed++) {
      Map<String, Object> drawn =
          Parameters.draw(FaultKind.DELAY, FakeCluster.NODES, new Seed(seed).random());
      long delay = (long) drawn.getOrDefault("delayMillis", 0L);
      long jitter = (long) drawn.getOrDefault("jitterMillis", 0L);
      assertThat(delay - jitter).as("seed %d", seed).isGreaterThan(delay / 2);
    }
  }

  @Test
  void waitsForALeaderAndReportsIfThereIsNone() {
    run.start(
        fault(0, "kill-leader", 0, Map.of()), fault(1, "kill-leader", Map.of()).at(1, 5 * SECOND));
    driver.after(2 * SECOND, () -> cluster.leads("n2", 2));
    run.runFor(4 * SECOND);
    assertThat(cluster.injected.getFirst().nodes()).containsExactly("n2");
    cluster.statuses.clear();
    run.runFor(20 * SECOND);
    assertThat(cluster.injected).hasSize(1);
    assertThat(answers.getLast())
        .containsEntry("applied", false)
        .containsEntry("proven", false)
        .containsEntry("proof", "no node reported being the leader");
  }

  @Test
  void aProcessFaultWaitsUntilTheOneBeforeIsHealed() {
    cluster.restartMillis = 4_000;
    run.start(fault(0, "kill", 0, Map.of()), fault(1, "pause", Map.of()).at(1, SECOND));
    run.runFor(4 * SECOND);
    assertThat(cluster.asked).containsExactly("inject 0", "heal 0");
    run.runFor(3 * SECOND);
    assertThat(cluster.asked).containsExactly("inject 0", "heal 0", "inject 1");
  }

  @Test
  void aNetworkFaultDoesNotWaitForAProcessFault() {
    run.start(
        fault(0, "kill", Map.of()),
        fault(1, "delay", Map.of("delayMillis", 100L, "jitterMillis", 10L, "size", 2L)));
    run.runFor(SECOND);
    assertThat(cluster.asked).containsExactly("inject 0", "inject 1");
    assertThat(cluster.injected.getLast().parameters())
        .isEqualTo(Map.of("delayMillis", 100L, "jitterMillis", 10L));
  }

  @Test
  void aRestartIsKillAndStartAtOnceAndItsEndDoesNothing() {
    PlannedFault fault = fault(0, "restart", Map.of());
    run.start(fault);
    run.runFor(SECOND);
    assertThat(cluster.asked).containsExactly("inject 0", "heal 0");
    assertThat(answers.getLast())
        .containsEntry("proven", true)
        .containsEntry("proof", "seen kill; then: gone kill");
    run.interrupt();
    run.runFor(SECOND);
    assertThat(cluster.asked).hasSize(2);
    assertThat(answers.getLast()).containsEntry("phase", "end").containsEntry("proven", true);
  }

  @Test
  void aRollingRestartGoesOnWhenTheNodeBeforeServesAndItsEndDoesNothing() {
    PlannedFault fault = fault(0, "rolling-restart", Map.of("order", List.of("n2", "n3", "n1")));
    cluster.statuses.put("n2", new NodeStatus(true, "looking", 1, ""));
    run.start(fault);
    run.runFor(SECOND);
    assertThat(cluster.asked).containsExactly("inject 0", "heal 0");
    assertThat(answers).isEmpty();
    cluster.leads("n2", 2);
    run.runFor(SECOND);
    assertThat(cluster.healed).isEqualTo(cluster.injected);
    assertThat(cluster.healed.stream().map(FaultAction::nodes))
        .containsExactly(List.of("n2"), List.of("n3"), List.of("n1"));
    assertThat(answers.getLast())
        .containsEntry("nodes", List.of("n2", "n3", "n1"))
        .containsEntry("proven", true);
    run.interrupt();
    run.runFor(SECOND);
    assertThat(cluster.asked).hasSize(6);
    assertThat(answers.getLast()).containsEntry("phase", "end").containsEntry("proven", true);
  }

  @Test
  void aRollingRestartThatEndsEarlyGivesEveryNodeItsTurnAllTheSame() {
    PlannedFault fault = fault(0, "rolling-restart", Map.of());
    cluster.statuses.put("n1", new NodeStatus(true, "looking", 1, ""));
    run.start(fault);
    run.runFor(SECOND);
    run.interrupt();
    run.runFor(SECOND);
    assertThat(cluster.asked).hasSize(6);
    assertThat(answers.stream().map(answer -> answer.get("phase"))).containsExactly("begin", "end");
  }

  @Test
  void aRollingRestartDoesNotWaitForeverForANodeThatDoesNotServe() {
    cluster.statuses.put("n1", new NodeStatus(false, "", -1, "unreachable"));
    run.start(fault(0, "rolling-restart", Map.of()));
    run.runFor(6 * SECOND);
    assertThat(cluster.asked).hasSize(6);
    assertThat(answers.getLast()).containsEntry("proven", true);
  }

  @Test
  void aFaultThatStillWaitsForItsTrackAtTheEndNeverBegins() {
    run.start(fault(0, "kill", Map.of()), fault(1, "kill", Map.of()));
    run.runFor(SECOND);
    run.interrupt();
    run.runFor(SECOND);
    assertThat(cluster.asked).containsExactly("inject 0", "heal 0");
    assertThat(answers).extracting(answer -> answer.get("fault")).containsExactly(0L, 0L);
  }

  @Test
  void aFaultWhoseBeginningWasNeverAnsweredIsHealedAllTheSame() {
    PlannedFault fault = fault(0, "pause", Map.of());
    cluster.injectHangs = true;
    run.start(fault);
    run.runFor(SECOND);
    assertThat(answers).isEmpty();
    run.interrupt();
    run.runFor(SECOND);
    assertThat(cluster.asked).containsExactly("inject 0", "heal 0");
  }

  @Test
  void everyKindCanBeBegunAndEnded() {
    cluster.leads("n2", 1);
    List<PlannedFault> plan = new ArrayList<>();
    for (String word : FaultKinds.expand(List.of("all"), 5, FakeCluster.ACTIONS)) {
      int id = plan.size();
      plan.add(
          fault(
              id,
              word,
              2 * id,
              Parameters.draw(FaultKind.named(word), FakeCluster.NODES, new Seed(id).random())));
    }
    run.start(plan, Set.of());
    run.runFor(SECOND * 3 / 2);
    for (PlannedFault fault : plan) {
      assertThat(answers)
          .as(fault.kind())
          .hasSize(2 * fault.id() + 2)
          .allMatch(a -> Boolean.TRUE.equals(a.get("proven")));
      boolean links = !cluster.injected.getLast().links().isEmpty();
      assertThat(links)
          .as(fault.kind())
          .isEqualTo(FaultKind.named(fault.kind()).track() == Track.NETWORK);
      run.runFor(2 * SECOND);
    }
  }

  private void beginAndEnd(String kind) {
    PlannedFault fault = fault(0, kind, Map.of("size", 2L));
    run.start(fault);
    run.runFor(60 * SECOND);
    run.interrupt();
    run.runFor(SECOND);
  }

  @ParameterizedTest
  @ValueSource(strings = {"truncate", "restart", "pause", "rolling-restart"})
  void aSkippedFaultIsNeitherAppliedNorHealed(String kind) {
    cluster.skipsAfter = 0;
    beginAndEnd(kind);
    assertThat(answers).extracting(answer -> answer.get("applied")).containsExactly(false, false);
    assertThat(answers.getFirst().get("proof")).asString().startsWith("no file");
    assertThat(cluster.healed).isEmpty();
  }

  @Test
  void aFaultIsHealedIfAnyOfItsAttemptsWasApplied() {
    cluster.unprovenInjections = 1;
    cluster.skipsAfter = 1;
    beginAndEnd("truncate");
    assertThat(cluster.injected).hasSizeGreaterThan(1);
    assertThat(answers.getFirst()).containsEntry("applied", true);
    assertThat(cluster.healed).hasSize(1);
  }

  @Test
  void aFaultThatSkipsOnlySomeNodesWasApplied() {
    cluster.skipsAfter = 1;
    beginAndEnd("rolling-restart");
    assertThat(answers.getFirst()).containsEntry("applied", true).containsEntry("proven", false);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mixed", "reset"})
  void aFaultThatCannotApplyIsTriedOnceAndIsOptionalUnlessItWasNamed(String word) {
    cluster.skipsAfter = 0;
    cluster.skip = Evidence.inapplicable("only UDP");
    Set<String> optional = Shortlist.implied(List.of(word, "kill"), List.of("kill", "reset"));
    run.start(List.of(fault(0, "reset", Map.of())), optional);
    run.runFor(SECOND);
    assertThat(cluster.injected).hasSize(1);
    assertThat(answers.getFirst()).containsEntry("proof", "only UDP");
    assertThat(answers.getFirst().containsKey(Events.OPTIONAL)).isEqualTo(word.equals("mixed"));
  }

  @Test
  void theSearchForAConnectionEndsWithItsReason() {
    cluster.skipsAfter = 0;
    cluster.skip = Evidence.inapplicableNow("no connection");
    cluster.injectMillis = 2_000;
    run.start(fault(0, "reset", Map.of()));
    run.runFor(15 * SECOND);
    assertThat(cluster.injected).hasSizeGreaterThan(1);
    assertThat(answers.getFirst()).containsEntry("proof", "no connection");
  }

  @Test
  void slowRetriesEndBeforeTheRunnersDeadline() {
    cluster.unprovenInjections = Integer.MAX_VALUE;
    cluster.injectMillis = 5_000;
    run.start(fault(0, "reset", Map.of()));
    run.runFor(45 * SECOND);
    assertThat(answers.getFirst()).containsEntry("proof", "seen reset");
  }
}
