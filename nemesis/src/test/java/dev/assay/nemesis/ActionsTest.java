package dev.assay.nemesis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.assay.checker.history.Events;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Step;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.NodeGroups;
import dev.assay.history.fault.ActionNames;
import dev.assay.nemesis.FaultKinds.Means;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;

/** How maintenance actions are selected, planned and executed. */
final class ActionsTest {
  private static final long MILLI = 1_000_000;
  private static final List<String> BOTH = List.of("action-compact", "action-transfer");

  private final PlanRun run = new PlanRun();

  private static List<String> expand(boolean ours, String... words) {
    Means means = new Means(Set.of(ActionKind.KILL), Map.of(), true, true);
    return ActionNames.among(
        FaultKinds.expand(List.of(words), 3, means.with(new OfferedActions(BOTH, ours))));
  }

  @Test
  void allAndActionSelectEveryActionButMixedSelectsNone() {
    assertThat(expand(true, "all")).isEqualTo(BOTH).isEqualTo(expand(true, "action"));
    assertThat(expand(true, "mixed")).isEmpty();
    assertThat(expand(true, "mixed", "action-compact")).containsExactly("action-compact");
    assertThatThrownBy(() -> expand(true, "action-compakt")).hasMessageContaining("action-compact");
  }

  @Test
  void onAnotherOwnersClusterOnlyItsOwnNameSelectsAnAction() {
    assertThat(expand(false, "all")).isEmpty();
    assertThat(expand(false, "action-compact")).containsExactly("action-compact");
    assertThatThrownBy(() -> expand(false, "action")).hasMessageContaining("did not start");
    assertThat(new OfferedActions(BOTH, false).addedTo(List.of("mixed"))).containsExactly("mixed");
  }

  @Test
  void defaultFaultsGainTheActionsUnlessTheyChooseSomeOrAreNone() {
    OfferedActions offered = new OfferedActions(BOTH, true);
    assertThat(offered.addedTo(List.of("kill"))).containsExactly("kill", "action");
    assertThat(offered.addedTo(List.of("action-compact"))).containsExactly("action-compact");
    assertThat(offered.addedTo(List.of("none"))).containsExactly("none");
  }

  private static List<PlannedFault> plan(List<String> kinds, long seed) {
    return RandomPlan.draw(
        kinds,
        NodeGroups.of(FakeCluster.NODES),
        Duration.ofSeconds(20),
        new Seed(seed),
        List.of(),
        true,
        FaultPolicy.DEFAULT);
  }

  @Test
  void aTimedPlanHasManyActionsAndKeepsItsFaults() {
    List<String> faults = List.of("kill", "partition");
    for (long seed = 0; seed < 20; seed++) {
      List<PlannedFault> plan = plan(ActionNames.added(faults, BOTH), seed);
      assertThat(plan).extracting(PlannedFault::id).doesNotHaveDuplicates();
      assertThat(
              plan.stream()
                  .filter(it -> faults.contains(it.kind()))
                  .map(it -> it.at(0, it.atNanos())))
          .as("seed %d", seed)
          .isEqualTo(plan(faults, seed).stream().map(it -> it.at(0, it.atNanos())).toList());
      for (String kind : BOTH) {
        assertThat(plan).filteredOn(it -> it.kind().equals(kind)).hasSizeGreaterThan(10);
      }
    }
  }

  @Test
  void walksBeginActionsAtEventsAndCrashNodesInsideThem() {
    List<String> kinds = Walks.usable(List.of("action-compact", "kill", "partition"));
    Walks walks = new Walks(kinds, new Walks.Server(3, false, true), true);
    RandomGenerator random = new Seed(1).random();
    List<Step.Begin> steps = new ArrayList<>();
    for (int at = 1; at <= 30; at++) {
      for (Step step :
          Plan.of(
                  new Plan(walks.of(Collections.nCopies(2, Occasion.MAINTENANCE), random).steps())
                      .stored())
              .steps()) {
        if (step instanceof Step.Begin inject && inject.conditions().contains(Cue.EVENT)) {
          steps.add(inject);
        }
      }
    }
    assertThat(steps)
        .anyMatch(Step.Act.class::isInstance)
        .anyMatch(it -> it.fault().kind().equals("kill") && it.conditions().contains(Cue.ACTED));
  }

  private static PlannedFault step(int id, String kind, long atMillis, String role) {
    return new PlannedFault(
        id,
        kind,
        atMillis * MILLI,
        10 * MILLI,
        Map.of(PlanCodec.STEPWISE, true, PlanCodec.ROLES, role));
  }

  @Test
  void noStepWaitsForAnActionWhichEndsWhenItIsAnswered() {
    run.cluster.injectMillis = 1_000;
    run.start(
        step(0, "action-compact", 0, "n2"),
        step(1, "action-compact", 20, "n2"),
        step(2, "pause", 40, "n2"));
    run.runFor(500 * MILLI);
    assertThat(run.cluster.asked).containsExactly("inject 0", "inject 1", "inject 2");
    assertThat(run.answers).isEmpty();
    run.runFor(2_000 * MILLI);
    assertThat(run.answers)
        .hasSize(6)
        .allMatch(answer -> Boolean.TRUE.equals(answer.get("proven")));
  }

  @Test
  void aRefusedActionIsUnprovenAndNotRepeated() {
    run.cluster.unprovenInjections = 1;
    run.start(List.of(step(0, "action-compact", 0, "n2")), Set.of("action-compact"));
    run.runFor(2_000 * MILLI);
    assertThat(run.cluster.injected).hasSize(1);
    assertThat(run.answers.getFirst())
        .containsEntry("proven", false)
        .containsEntry(Events.OPTIONAL, true);
  }

  @Test
  void anActionOfTheLeaderGoesThereWithItsTargetAsTheOtherNode() {
    run.cluster.leads("n1", 1);
    run.start(step(0, "action-transfer", 0, "n3"));
    run.runFor(1_000 * MILLI);
    FaultAction sent = run.cluster.injected.getFirst();
    assertThat(sent.nodes()).containsExactly("n1");
    assertThat(sent.parameters()).containsEntry(FaultAction.OTHER, "n3");
  }
}
