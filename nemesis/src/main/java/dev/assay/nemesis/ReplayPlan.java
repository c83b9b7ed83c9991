package dev.assay.nemesis;

import dev.assay.checker.exercise.FaultStrike;
import dev.assay.checker.fault.Parameters;
import dev.assay.checker.history.Entry;
import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.fault.Stretch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the plan that replays a run on real nodes: each fault strikes at the same time, hits nodes
 * with the same roles, and follows the same kind of client entry.
 */
public final class ReplayPlan {
  private ReplayPlan() {}

  /**
   * Retimes an earlier run's plan by the {@code strikes} in its history. A fault without a strike
   * keeps its planned time.
   */
  public static List<PlannedFault> of(List<PlannedFault> plan, List<FaultStrike> strikes) {
    if (PlanStep.isStepwise(plan)) {
      // A stepwise plan already fixes its roles and order.
      return plan;
    }
    Map<Long, FaultStrike> byFault = new TreeMap<>();
    strikes.forEach(strike -> byFault.put(strike.fault(), strike));
    List<PlannedFault> replayed = new ArrayList<>();
    for (PlannedFault fault : plan) {
      FaultStrike strike = byFault.get((long) fault.id());
      replayed.add(
          strike == null || Stretch.includes(fault)
              ? fault
              : ReplayedMoment.of(strike).in(fault, Math.max(0, strike.nanos())));
    }
    replayed.sort(Comparator.comparingLong(PlannedFault::atNanos));
    return List.copyOf(replayed);
  }

  /**
   * The circumstances in which a fault struck in an earlier run, stored in the replayed fault's
   * parameters: nodes are relative to the leader, and time is relative to a client entry.
   *
   * @param leader the leader at that time; empty if there was none
   * @param line the client entry just before, such as {@code ok write}; or empty
   * @param node the node of that entry
   * @param damage what was damaged, passed on to the cluster
   * @param delayNanos how long after that entry the fault struck
   */
  record ReplayedMoment(
      String leader, String line, String node, Map<String, Object> damage, long delayNanos) {
    private static final String LEADER = "thenLed";
    private static final String LINE = "thenLine";
    private static final String NODE = "thenNode";
    private static final String DELAY_MICROS = "thenMicros";

    /** The parameters that describe the earlier run, and are not passed to the cluster. */
    static final List<String> NAMES = List.of(LEADER, LINE, NODE, DELAY_MICROS);

    static ReplayedMoment of(FaultStrike strike) {
      Entry last = strike.last();
      return last == null
          ? new ReplayedMoment(strike.leader(), "", "", strike.damage(), 0)
          : new ReplayedMoment(
              strike.leader(),
              ClientLines.word(last),
              String.valueOf(last.node()),
              strike.damage(),
              Math.max(0, strike.sinceNanos() - strike.feltNanos()));
    }

    /** Reads the moment from a fault's parameters; empty if the fault is not a replay. */
    static Optional<ReplayedMoment> of(PlannedFault fault) {
      Map<String, Object> parameters = fault.parameters();
      if (!(parameters.get(LEADER) instanceof String leader)) {
        return Optional.empty();
      }
      return Optional.of(
          new ReplayedMoment(
              leader,
              String.valueOf(parameters.getOrDefault(LINE, "")),
              String.valueOf(parameters.getOrDefault(NODE, "")),
              Map.of(),
              fault.figure(DELAY_MICROS, 0) * 1_000));
    }

    /** The fault with this moment in its parameters, replacing any other. */
    PlannedFault in(PlannedFault fault, long atNanos) {
      Map<String, Object> parameters = new TreeMap<>(fault.parameters());
      parameters.keySet().removeAll(NAMES);
      parameters.putAll(damage);
      parameters.put(LEADER, leader);
      if (!line.isEmpty()) {
        parameters.put(LINE, line);
        parameters.put(NODE, node);
        parameters.put(DELAY_MICROS, delayNanos / 1_000);
      }
      return fault.with(parameters).at(fault.id(), atNanos);
    }

    /** The node that now has the former role of {@code then}, given the current leader. */
    String now(String then, String leads) {
      if (leader.isEmpty() || leads.isEmpty()) {
        return then;
      }
      return then.equals(leader) ? leads : then.equals(leads) ? leader : then;
    }

    /** The fault with its nodes replaced by those that now have their roles. */
    PlannedFault recast(PlannedFault fault, String leads) {
      if (!(fault.parameters().get(Parameters.ORDER) instanceof List<?> order)) {
        return fault;
      }
      return fault.with(
          Parameters.ORDER, order.stream().map(node -> now(String.valueOf(node), leads)).toList());
    }
  }
}
