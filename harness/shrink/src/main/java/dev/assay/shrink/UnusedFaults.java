package dev.assay.shrink;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.StretchPace;
import dev.assay.cluster.disk.NodeDisks;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Role;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Stretch;
import dev.assay.core.runner.OperationChoice;
import dev.assay.history.fault.FaultFields;
import dev.assay.nemesis.FaultKinds;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Drops the faults that a run never reached, because a node had exited, the cluster was stuck, or
 * the violation was already certain. Up to that moment, the remaining plan gives the same run, so
 * no replay is needed.
 */
public final class UnusedFaults {
  /** A plan runs differently from its start if it has such a fault, so it keeps one of each. */
  private static final List<Predicate<Plan>> SHAPE_THE_RUN =
      List.of(
          Plan::needsEvents,
          plan -> actions(plan).anyMatch(ActionKind.UPGRADE::equals),
          UnusedFaults::timesDisks);

  private final ShrinkCandidate whole;
  private final Plan plan;
  private final Set<Integer> begun = new TreeSet<>();
  private final long begunStretches;

  private UnusedFaults(ShrinkCandidate whole, List<Entry> history) {
    this.whole = whole;
    this.plan = Plan.of(whole.plan());
    this.begunStretches = StretchPace.of(history).map(StretchPace::stretches).orElse(0L);
    List<Fault> inStretches =
        plan.stretches().stream().flatMap(it -> new Plan(it.steps()).faults().stream()).toList();
    int firstId = plan.firstIdOfExecutions(whole.spec().nodes());
    for (Entry entry : history) {
      if (OperationChoice.isStep(entry)
          && Events.fields(entry).get(FaultFields.FAULT) instanceof Long id) {
        boolean renumbered = id >= firstId && !inStretches.isEmpty();
        int at = id.intValue() - firstId;
        begun.add(renumbered ? inStretches.get(at % inStretches.size()).id() : id.intValue());
      }
    }
  }

  /** The candidate without the faults that its run, which has this history, never reached. */
  public static ShrinkCandidate dropped(ShrinkCandidate whole, List<Entry> history) {
    return whole.without(new UnusedFaults(whole, history).ids());
  }

  private List<Integer> ids() {
    Set<Integer> unused = new TreeSet<>(whole.ids());
    unused.removeAll(begun);
    List<Stretch> stretches = plan.stretches();
    for (int at = 0; at < Math.min(begunStretches, stretches.size()); at++) {
      Stretch stretch = stretches.get(at);
      List<Step> steps = stretch.steps();
      (at + 1 < begunStretches ? steps : reached(steps)).forEach(step -> unused.remove(step.id()));
    }
    for (Predicate<Plan> shapes : SHAPE_THE_RUN) {
      List<Integer> ids =
          whole.plan().stream()
              .filter(fault -> shapes.test(Plan.of(List.of(fault))))
              .map(PlannedFault::id)
              .toList();
      if (!ids.isEmpty() && unused.containsAll(ids)) {
        unused.remove(ids.getFirst());
      }
    }
    return List.copyOf(unused);
  }

  /**
   * The steps of the last stretch whose cues may have run. The writes that a fault was still
   * waiting for may be the cause, so it stays, unless a later heal takes over its cues.
   */
  private List<Step> reached(List<Step> steps) {
    int next = 0;
    for (int at = 0; at < steps.size(); at++) {
      next = steps.get(at) instanceof Step.Begin && isBegun(steps.get(at)) ? at + 1 : next;
    }
    while (next < steps.size()
        && (!(steps.get(next) instanceof Step.Begin inject) || mayBeSkipped(inject))) {
      next++;
    }
    boolean takenOver = steps.stream().skip(next).anyMatch(this::isBegun);
    return steps.subList(0, takenOver ? next : Math.min(next + 1, steps.size()));
  }

  /** Otherwise, disk calls take no time. */
  private static boolean timesDisks(Plan plan) {
    return plan.watchesDisks()
        || actions(plan)
            .filter(NodeDisks.actions()::contains)
            .anyMatch(it -> it != ActionKind.POWER_LOSS);
  }

  private static Stream<ActionKind> actions(Plan plan) {
    return FaultKinds.actions(plan.faults().stream().map(Fault::kind).toList()).stream();
  }

  private boolean isBegun(Step step) {
    return begun.contains(step.id());
  }

  /** A stretch goes on after a fault whose event did not come. */
  private static boolean mayBeSkipped(Step.Begin inject) {
    return inject.conditions().contains(Cue.ONLY_AT_EVENT)
        || (inject.fault().target() instanceof FaultTarget.Current(List<Role> roles, var _)
            && roles.stream().anyMatch(Role::isOfEvent));
  }
}
