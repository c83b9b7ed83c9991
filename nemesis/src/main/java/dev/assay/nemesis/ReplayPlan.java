package dev.assay.nemesis;

import dev.assay.checker.exercise.FaultStrike;
import dev.assay.checker.fault.Parameters;
import dev.assay.checker.history.Entry;
import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The plan by which a run on real nodes is repeated: each fault strikes when it did, at nodes that
 * have the same parts, and right when clients hear the same.
 */
public final class ReplayPlan {
  private ReplayPlan() {}

  /**
   * The plan.
   *
   * @param plan the earlier run's
   * @param strikes what the earlier run's history tells; a fault that is not among them is repeated
   *     by the clock
   */
  public static List<PlannedFault> of(List<PlannedFault> plan, List<FaultStrike> strikes) {
    if (PlanStep.isStepwise(plan)) {
      // It has its roles and its order by itself.
      return plan;
    }
    Map<Long, FaultStrike> byFault = new TreeMap<>();
    strikes.forEach(strike -> byFault.put(strike.fault(), strike));
    List<PlannedFault> replayed = new ArrayList<>();
    for (PlannedFault fault : plan) {
      FaultStrike strike = byFault.get((long) fault.id());
      replayed.add(
          strike == null
              ? fault
              : ReplayedMoment.of(strike).in(fault, Math.max(0, strike.nanos())));
    }
    replayed.sort(Comparator.comparingLong(PlannedFault::atNanos));
    return List.copyOf(replayed);
  }

  /**
   * The moment in which a fault of an earlier run struck, as it stands among the parameters of the
   * same fault when it is repeated: nodes are known by who led, and time by what clients heard.
   *
   * @param leader the leader then; empty when there was none
   * @param line what a client had sent or heard right before, {@code ok write}; or empty
   * @param node of which node
   * @param damage what was damaged, for the cluster
   * @param delayNanos how long after that line the fault struck
   */
  record ReplayedMoment(
      String leader, String line, String node, Map<String, Object> damage, long delayNanos) {
    private static final String LEADER = "thenLed";
    private static final String LINE = "thenLine";
    private static final String NODE = "thenNode";
    private static final String DELAY_MICROS = "thenMicros";

    /** The parameters that tell of an earlier run, and are nothing to the cluster. */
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

    /** What stands among the parameters of a fault; empty when it repeats none. */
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

    /** The fault with this moment among its parameters, and no other one. */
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

    /** The node that has the part now that a node had then, when this one leads. */
    String now(String then, String leads) {
      if (leader.isEmpty() || leads.isEmpty()) {
        return then;
      }
      return then.equals(leader) ? leads : then.equals(leads) ? leader : then;
    }

    /** The fault with the nodes that have the same parts now. */
    PlannedFault recast(PlannedFault fault, String leads) {
      if (!(fault.parameters().get(Parameters.ORDER) instanceof List<?> order)) {
        return fault;
      }
      return fault.with(
          Parameters.ORDER, order.stream().map(node -> now(String.valueOf(node), leads)).toList());
    }
  }
}
