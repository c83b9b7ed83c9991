package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.exercise.FaultStrike;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.runner.VirtualTimeDriver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A fault that struck n3, which led, and n1, 2 ms after n1 had answered a write. */
class ReplayPlanTest {
  private static final long MILLI = 1_000_000;
  private static final PlannedFault PLANNED =
      new PlannedFault(
          4,
          "kill",
          500 * MILLI,
          1000 * MILLI,
          Map.of("order", List.of("n3", "n1", "n2"), "size", 2L));

  private final VirtualTimeDriver driver = new VirtualTimeDriver();
  private final FakeCluster cluster = new FakeCluster(driver);
  private final List<Entry> history = new ArrayList<>();
  private final ClientLines lines = new ClientLines(history::add, driver);
  private final PlannedNemesis nemesis = new PlannedNemesis(cluster, driver, List.of(), lines);

  private static Entry line(EntryType type, String f, String node) {
    return Entry.line(0, type, new Actor.Client(1), f, 1L).withNode(node);
  }

  private static List<PlannedFault> replayed(String leader) {
    Entry last = line(EntryType.OK, "write", "n1");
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

  private void runFor(long nanos) {
    long until = driver.now() + nanos;
    driver.at(until, () -> {});
    boolean _ = driver.runUntil(() -> driver.now() >= until, until);
  }

  private void begin(PlannedFault fault) {
    driver.post(() -> nemesis.begin(fault, _ -> {}));
    runFor(10 * MILLI);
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
    driver.post(() -> {
      lines.append(line(EntryType.OK, "write", "n1"));
      lines.append(line(EntryType.OK, "read", "n3"));
      lines.append(line(EntryType.INVOKE, "write", "n3"));
    });
    runFor(10 * MILLI);
    assertThat(cluster.asked).isEmpty();
    driver.post(() -> lines.append(line(EntryType.OK, "write", "n3")));
    runFor(MILLI);
    assertThat(cluster.asked).isEmpty();
    runFor(2 * MILLI);
    assertThat(cluster.injected)
        .singleElement()
        .satisfies(action -> {
          assertThat(action.nodes()).containsExactly("n1", "n3");
          assertThat(action.parameters()).isEmpty();
        });
    assertThat(history).hasSize(4);
  }

  @Test
  void aFaultIsStillInjectedIfNoNodeAnswersAgain() {
    cluster.leads("n3", 1);
    begin(replayed("n3").getFirst());
    runFor(900 * MILLI);
    assertThat(cluster.asked).isEmpty();
    runFor(200 * MILLI);
    assertThat(cluster.injected.getFirst().nodes()).containsExactly("n3", "n1");
  }

  @Test
  void targetsAreUnchangedIfTheOriginalRunHadNoLeader() {
    cluster.leads("n2", 1);
    begin(replayed("").getFirst());
    driver.post(() -> lines.append(line(EntryType.OK, "write", "n1")));
    runFor(10 * MILLI);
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
