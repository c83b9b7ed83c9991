package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.runner.VirtualTimeDriver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Faults that wait for a moment, cuts that flap, and nodes that come back early. */
class TriggerTest {
  private static final long SECOND = 1_000_000_000;
  private static final long MILLI = 1_000_000;
  private static final List<String> ORDER = List.of("n2", "n3", "n1");

  private final PlanRun run = new PlanRun();
  private final VirtualTimeDriver driver = run.driver;
  private final FakeCluster cluster = run.cluster;
  private final List<Map<String, Object>> answers = run.answers;

  private static PlannedFault fault(int id, String kind, Map<String, Object> drawn) {
    Map<String, Object> parameters = new HashMap<>(drawn);
    parameters.put("order", ORDER);
    return new PlannedFault(id, kind, 0, 2 * SECOND, parameters);
  }

  private static PlannedFault triggered(int id, String kind, String hits) {
    return fault(
        id,
        kind,
        Map.of("trigger", "acked", "triggerDelayMicros", 3_000L, "hits", hits, "size", 1L));
  }

  @Test
  void hitsTheTriggeringNodeAfterTheGivenDelay() {
    run.start(triggered(0, "kill", "moment-node"));
    run.runFor(SECOND);
    assertThat(cluster.asked).isEmpty();
    driver.post(() -> cluster.passes("n3", "led"));
    driver.post(() -> cluster.passes("n1", "acked"));
    run.runFor(2 * MILLI);
    assertThat(cluster.asked).isEmpty();
    run.runFor(2 * MILLI);
    assertThat(cluster.injected)
        .singleElement()
        .matches(action -> action.kind() == ActionKind.KILL);
    assertThat(cluster.injected.getFirst().nodes()).containsExactly("n1");
    run.runFor(SECOND);
    assertThat(answers.getFirst()).containsEntry("applied", true).containsEntry("proven", true);
  }

  @Test
  void canHitTheDrawnNodesInsteadOfTheTriggeringNode() {
    run.start(triggered(0, "power-loss", "drawn"));
    run.runFor(MILLI);
    driver.post(() -> cluster.passes("n1", "acked"));
    run.runFor(SECOND);
    assertThat(cluster.injected.getFirst().nodes()).containsExactly("n2");
    assertThat(cluster.injected.getFirst().parameters()).isEmpty();
  }

  @Test
  void aCutTargetsTheTriggeringNode() {
    run.start(triggered(0, "partition-one", "moment-node"));
    run.runFor(MILLI);
    driver.post(() -> cluster.passes("n1", "acked"));
    run.runFor(SECOND);
    assertThat(cluster.injected.getFirst().nodes()).containsExactly("n1");
    assertThat(cluster.injected.getFirst().links())
        .hasSize(4)
        .allMatch(link -> link.from().equals("n1") || link.to().equals("n1"));
  }

  @Test
  void aFaultWhoseTriggerNeverFiresIsNotAppliedAndFreesTheTrack() {
    PlannedFault waits = triggered(0, "kill", "moment-node");
    run.start(waits, fault(1, "pause", Map.of()).at(1, SECOND));
    run.runFor(SECOND);
    run.runFor(SECOND / 2);
    assertThat(cluster.asked).isEmpty();
    run.runFor(SECOND);
    assertThat(answers.getFirst())
        .containsEntry("applied", false)
        .containsEntry("proven", false)
        .containsEntry("proof", "the trigger 'acked' did not occur within 2000 ms");
    assertThat(cluster.asked).containsExactly("inject 1");
    cluster.passes("n1", "acked");
    run.runFor(2 * SECOND);
    assertThat(cluster.asked).containsExactly("inject 1", "heal 1");
    assertThat(answers.get(2))
        .containsEntry("fault", 0L)
        .containsEntry("phase", "end")
        .containsEntry("applied", false);
  }

  @Test
  void aFaultThatEndsWhileItWaitsNeverStrikes() {
    PlannedFault waits = triggered(0, "kill", "moment-node");
    run.start(waits);
    run.runFor(SECOND);
    cluster.passes("n1", "acked");
    run.interrupt();
    run.runFor(3 * SECOND);
    assertThat(cluster.asked).isEmpty();
    assertThat(answers).hasSize(2);
  }

  @Test
  void aFlappingCutOpensAndClosesUntilItEnds() {
    PlannedFault flaps = fault(0, "partition-one", Map.of("flapMillis", 300L));
    run.start(flaps);
    run.runFor(SECOND);
    assertThat(cluster.asked).containsExactly("inject 0", "heal 0", "inject 0", "heal 0");
    assertThat(answers).hasSize(1);
    run.interrupt();
    run.runFor(3 * SECOND);
    assertThat(cluster.asked).hasSize(5).last().isEqualTo("heal 0");
    assertThat(answers.getLast())
        .containsEntry("phase", "end")
        .containsEntry("proven", true)
        .containsEntry("flaps", 3L);
    assertThat(cluster.injected.getFirst().parameters()).isEmpty();
  }

  @Test
  void someNodesGetTheirPowerBackAtOnceAndTheOthersAtTheEnd() {
    PlannedFault loss = fault(0, "power-loss", Map.of("size", 3L, "early", 2L));
    run.start(loss);
    run.runFor(SECOND);
    assertThat(cluster.injected.getFirst().nodes()).isEqualTo(ORDER);
    assertThat(cluster.healed.getFirst().nodes()).containsExactly("n3", "n1");
    assertThat(answers.getFirst())
        .containsEntry("proof", "seen power-loss; then: gone power-loss")
        .containsEntry("nodes", ORDER);
    run.interrupt();
    run.runFor(SECOND);
    assertThat(cluster.healed).hasSize(2);
    assertThat(cluster.healed.getLast().nodes()).isEqualTo(ORDER);
  }

  @Test
  void damageThatFoundNoFileIsTriedAgainAFewTimes() {
    cluster.unprovenInjections = 3;
    run.start(
        fault(0, "bit-flip", Map.of("file", 1L, "millionths", 5L, "bit", 7L)),
        fault(1, "truncate", Map.of("file", 1L, "millionths", 5L)).at(1, 6 * SECOND));
    run.runFor(5 * SECOND);
    assertThat(cluster.injected).hasSize(4);
    assertThat(cluster.injected.getFirst().parameters())
        .isEqualTo(Map.of("file", 1L, "millionths", 5L, "bit", 7L));
    cluster.unprovenInjections = 100;
    run.runFor(20 * SECOND);
    assertThat(answers.get(2)).containsEntry("fault", 1L).containsEntry("proven", false);
  }
}
