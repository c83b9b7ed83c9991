package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.run.FaultStrike;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.spi.Outcome;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A fault that struck n3, which led, and n1, 2 ms after n1 had answered a read. */
class ReplayPlanTest {
  private static final long MILLI = 1_000_000;
  private static final Outcome DONE = new Outcome.Ok(null, null);
  private static final PlannedFault PLANNED =
      new PlannedFault(
          4,
          "kill",
          500 * MILLI,
          1000 * MILLI,
          Map.of("order", List.of("n3", "n1", "n2"), "size", 2L));

  private final PlanRun run = new PlanRun();
  private final FakeCluster cluster = run.cluster;

  private static Entry line(EntryType type, String f, String node) {
    return Entry.line(0, type, new Actor.Client(1), f, 1L).withNode(node);
  }

  private static List<PlannedFault> replayed(String leader) {
    Entry last = line(EntryType.OK, "read", "n1");
    FaultStrike strike =
        new FaultStrike(
            4,
            "kill",
            700 * MILLI,
            MILLI,
            List.of("n1", "n3"),
            leader,
            1,
            Map.of(),
            last,
            3 * MILLI);
    return ReplayPlan.of(List.of(PLANNED), List.of(strike));
  }

  /** Returns when the fault is due. */
  private void begin(PlannedFault fault) {
    run.start(fault);
    run.runFor(710 * MILLI);
  }

  @Test
  void aFaultIsReplayedAtItsActualRatherThanItsPlannedTime() {
    assertThat(replayed("n3").getFirst().atNanos()).isEqualTo(700 * MILLI);
    assertThat(replayed("n3").getFirst().durationNanos()).isEqualTo(1000 * MILLI);
  }

  @Test
  void aFaultWaitsUntilTheNodeInThatRoleCompletesTheSameOperation() {
    cluster.leads("n1", 3);
    begin(replayed("n3").getFirst());
    run.answer("n1", DONE);
    run.answer("n3", new Outcome.Fail("refused"));
    run.runFor(10 * MILLI);
    assertThat(cluster.asked).isEmpty();
    run.runFor(200 * MILLI);
    run.answer("n3", DONE);
    run.runFor(MILLI);
    assertThat(cluster.asked).isEmpty();
    run.runFor(2 * MILLI);
    assertThat(cluster.injected)
        .singleElement()
        .satisfies(action -> {
          assertThat(action.nodes()).containsExactly("n1", "n3");
          assertThat(action.parameters()).isEmpty();
        });
  }

  @Test
  void aFaultIsStillInjectedIfNoNodeAnswersAgain() {
    cluster.leads("n3", 1);
    begin(replayed("n3").getFirst());
    run.runFor(900 * MILLI);
    assertThat(cluster.asked).isEmpty();
    run.runFor(200 * MILLI);
    assertThat(cluster.injected.getFirst().nodes()).containsExactly("n3", "n1");
  }

  @Test
  void targetsAreUnchangedIfTheOriginalRunHadNoLeader() {
    cluster.leads("n2", 1);
    begin(replayed("").getFirst());
    run.answer("n1", DONE);
    run.runFor(10 * MILLI);
    assertThat(cluster.injected.getFirst().nodes()).containsExactly("n3", "n1");
  }

  @Test
  void aReplayOfAReplayUsesItsOwnTiming() {
    List<PlannedFault> once = replayed("n3");
    FaultStrike other =
        new FaultStrike(
            4, "kill", 800 * MILLI, 0, List.of("n1"), "n1", 0, Map.of("damagedByte", 7L), null, 0);
    assertThat(ReplayPlan.of(once, List.of(other)).getFirst().parameters())
        .containsEntry("thenLed", "n1")
        .containsOnlyKeys("order", "size", "thenLed", "damagedByte");
    assertThat(ReplayPlan.of(List.of(PLANNED), List.of())).containsExactly(PLANNED);
  }
}
