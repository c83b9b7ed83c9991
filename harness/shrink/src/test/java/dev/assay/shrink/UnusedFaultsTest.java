package dev.assay.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.core.plan.Plan;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.NodeGroups;
import dev.assay.engine.FaultSchedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UnusedFaultsTest {
  private static final RunSpec SPEC =
      RunSpec.of("reference")
          .withCluster("virtual")
          .withWorkload("set")
          .withConcurrency(6)
          .withSeed(7);

  private static final String STRETCHES =
      "kill 0 10 stretch=1 roles=leader; pause 20 10 stretch=2 roles=leader await=writes:1;"
          + " kill 40 10 stretch=2 roles=leader await=writes:2;"
          + " pause 60 10 stretch=2 roles=leader await=writes:3; kill 80 10 stretch=3 roles=leader";

  /** What remains after a run that began this many stretches, and the first faults of its plan. */
  private static ShrinkCandidate left(String lines, long stretches, int faults) {
    FaultSchedule schedule = FaultSchedule.parse("test", lines.replace("; ", "\n"));
    Plan plan = Plan.of(schedule.on(SPEC, new NodeGroups("", SPEC.nodeNames(), Map.of())).plan());
    List<Entry> history = new ArrayList<>();
    long first = stretches == 0 ? 0 : plan.firstIdOfExecutions(SPEC.nodes());
    for (int at = 0; at < faults; at++) {
      Map<String, Object> step = Map.of("fault", first + at, "phase", "begin");
      history.add(Entry.line(at, EntryType.INVOKE, new Actor.Nemesis(), "kill", step));
    }
    Map<String, Object> pace = Map.of("stretches", stretches);
    history.add(Entry.line(faults, EntryType.EVENT, new Actor.Nemesis(), Events.PACE, pace));
    return UnusedFaults.dropped(new ShrinkCandidate(SPEC, plan.stored()), history);
  }

  @Test
  void stretchesThatNeverBeganGoAndSoDoTheirKinds() {
    ShrinkCandidate left = left(STRETCHES, 1, 1);
    assertThat(left.ids()).containsExactly(0);
    assertThat(left.spec().faults()).containsExactly("kill");
  }

  @Test
  void theFaultWhoseWritesWereUnderWayStays() {
    assertThat(left(STRETCHES, 2, 1).ids()).containsExactly(0, 1);
    assertThat(left(STRETCHES, 2, 2).ids()).containsExactly(0, 1, 2);
  }

  @Test
  void aLaterHealTakesOverThoseWrites() {
    ShrinkCandidate left =
        left(
            "pause 0 30 stretch=1 roles=leader; kill 10 10 stretch=1 roles=leader await=writes:9",
            1,
            1);
    assertThat(left.ids()).containsExactly(0);
    assertThat(left.plan().getFirst().texts("until")).containsExactly("writes:9");
  }

  @Test
  void aPlanThatWasRepeatedStaysWhole() {
    assertThat(left(STRETCHES, 4, 6).ids()).hasSize(5);
  }

  @Test
  void aScheduleLosesItsLateFaults() {
    assertThat(left("kill 0 50 roles=n1; pause 400 100 roles=n2", 0, 1).ids()).containsExactly(0);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "disk-slow %d 10 stretch=%d roles=leader",
        "kill %d 10 stretch=%d roles=leader await=watch:1+event"
      })
  void oneFaultStaysOfThoseThatChangeTheRunFromItsStart(String line) {
    String more = "; " + line.formatted(100, 4) + "; " + line.formatted(120, 5);
    assertThat(left(STRETCHES + more, 1, 1).ids()).containsExactly(0, 5);
  }
}
