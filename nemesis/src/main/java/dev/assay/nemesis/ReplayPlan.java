package dev.assay.nemesis;

import dev.assay.checker.history.Entry;
import dev.assay.checker.run.FaultStrike;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.ClientLine;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Step;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the plan that replays a run on real nodes: each fault strikes at the same time, hits nodes
 * with the same roles, and follows the same kind of client entry.
 */
public final class ReplayPlan {
  private ReplayPlan() {}

  /**
   * Retimes an earlier run's plan by the {@code strikes} in its history. A fault without a strike
   * keeps its planned time. Schedules and stretches already fix their roles and order.
   */
  public static List<PlannedFault> of(List<PlannedFault> stored, List<FaultStrike> strikes) {
    Plan plan = Plan.of(stored);
    if (plan.isSchedule()) {
      return stored;
    }
    Map<Long, FaultStrike> byFault = new TreeMap<>();
    strikes.forEach(strike -> byFault.put(strike.fault(), strike));
    Map<Integer, PlannedFault> replayed = new LinkedHashMap<>();
    stored.forEach(line -> replayed.put(line.id(), line));
    for (Fault fault : plan.faults()) {
      FaultStrike strike = byFault.get((long) fault.id());
      FaultTarget target =
          fault.target() instanceof FaultTarget.Replayed again ? again.named() : fault.target();
      if (strike != null && target instanceof FaultTarget.Named named) {
        replayed.computeIfPresent(
            fault.id(),
            (_, line) ->
                new Plan(steps(fault, named, strike, line.durationNanos())).stored().getFirst());
      }
    }
    return replayed.values().stream()
        .sorted(Comparator.comparingLong(PlannedFault::atNanos))
        .toList();
  }

  private static List<Step> steps(
      Fault fault, FaultTarget.Named nodes, FaultStrike strike, long nanos) {
    Map<String, Object> parameters = new TreeMap<>(fault.parameters());
    parameters.putAll(strike.damage());
    FaultTarget target = new FaultTarget.Replayed(nodes, strike.leader());
    Entry last = strike.last();
    long delay = Math.max(0, strike.sinceNanos() - strike.feltNanos());
    return Step.timed(
        new Fault(fault.id(), fault.kind(), target, parameters, fault.origin()),
        Math.max(0, strike.nanos()),
        nanos,
        last == null ? List.of() : List.of(ClientLine.of(last, strike.leader(), delay)));
  }
}
