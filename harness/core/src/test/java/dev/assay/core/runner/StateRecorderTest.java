package dev.assay.core.runner;

import static dev.assay.core.runner.World.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.invariant.NodeState;
import dev.assay.core.view.ClusterView;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class StateRecorderTest {
  private final World world = new World(1);
  private final ClusterView view = new ClusterView(world.driver, world.cluster);

  @BeforeEach
  void attach() {
    StateRecorder.attach(
        view,
        new Journal(world.driver, world.history::add),
        new ClaimedInvariants("epoch", "", List.of("epoch"), List.of(), Map.of(), false));
  }

  /** Begins a query, of which the answer takes this long, and lets one millisecond pass. */
  private void ask(String node, long epoch, long millis) {
    world.cluster.epoch = epoch;
    world.cluster.statusNanos.put(node, millis * MILLI);
    view.ask(node, () -> {});
    pass(1);
  }

  private void pass(long millis) {
    long end = world.driver.now() + millis * MILLI;
    world.driver.at(end, () -> {});
    var _ = world.driver.runUntil(() -> world.driver.now() >= end, end + MILLI);
  }

  private List<String> recorded() {
    return world.history.stream().map(it -> it.actor() + " " + NodeState.of(it).values()).toList();
  }

  @Test
  void anAnswerIsDroppedIfItsQueryOverlapsTheOneBefore() {
    ask("n2", 5, 10);
    ask("n2", 5, 20);
    pass(12);
    world.cluster.epoch = 4;
    pass(20);
    assertThat(recorded()).containsExactly("n2 {epoch=5}");
    ask("n2", 4, 10);
    pass(20);
    assertThat(recorded()).containsExactly("n2 {epoch=5}", "n2 {epoch=4}");
  }

  @Test
  void anAnswerIsDroppedIfItMayComeFromAProcessThatHasExited() {
    ask("n2", 5, 10);
    view.died("n2");
    pass(20);
    assertThat(recorded()).isEmpty();
  }

  @Test
  void anUnchangedStateIsRepeatedOnlyOnceForALeaderAndAfterARestart() {
    for (int round = 0; round < 5; round++) {
      if (round == 4) {
        view.died("n2");
        pass(1);
      }
      ask("n1", 1, 2);
      ask("n2", 1, 2);
      pass(5);
    }
    assertThat(recorded())
        .containsExactly("n1 {epoch=1}", "n2 {epoch=1}", "n1 {epoch=1}", "n2 {epoch=1}");
  }

  @Test
  void aCutHistoryKeepsEachNodesLastStateUnlessDataWasErased() {
    for (long epoch = 1; epoch < 4; epoch++) {
      ask("n2", epoch, 2);
      pass(5);
    }
    long last = world.history.getLast().time();
    assertThat(CrashHistory.cut(world.history, last, Map.of()))
        .extracting(it -> it.f() + NodeState.of(it).values())
        .containsExactly("state{epoch=2}", "crash{}");
    world.history.addFirst(
        Entry.line(0, EntryType.INFO, new Actor.Nemesis(), "membership", Map.of()).withTime(0));
    assertThat(CrashHistory.cut(world.history, last, Map.of())).hasSize(1);
  }
}
