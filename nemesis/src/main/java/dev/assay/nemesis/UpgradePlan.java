package dev.assay.nemesis;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Moment;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.NodeGroups;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import dev.assay.history.fault.QualifiedName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Plans an upgrade as operators do it: one node at a time, spread over the run, so that the other
 * faults hit mixed versions. A rollback follows in the reverse order.
 */
final class UpgradePlan {
  /** The last step begins by this part of the run, so that the final versions get faults too. */
  private static final double LAST = 0.75;

  /** A step is over once its node is back, and fits between two other faults of its track. */
  private static final long STEP_NANOS = 1_000_000;

  private final List<PlannedFault> steps = new ArrayList<>();
  private final FaultPolicy policy;

  /** The steps of those among the {@code kinds} that change versions. */
  UpgradePlan(List<String> kinds, NodeGroups groups, FaultPolicy policy, Seed seed) {
    this.policy = policy;
    for (String kind : kinds) {
      if (FaultKind.named(kind) == FaultKind.UPGRADE) {
        List<String> order = new ArrayList<>(groups.nodes(QualifiedName.parse(kind).group()));
        Collections.shuffle(order, seed.fork(kind).random());
        order.forEach(node -> steps.add(step(kind, node, order)));
        if (QualifiedName.isUnqualified(kind) && kinds.contains(FaultKind.ROLLBACK.word())) {
          order.reversed().forEach(node -> steps.add(step(FaultKind.ROLLBACK.word(), node, order)));
        }
      }
    }
  }

  /** The time that the other faults must leave: with given times, each step takes a turn. */
  long reservedNanos() {
    return steps.size() * turnNanos(policy);
  }

  static long turnNanos(FaultPolicy policy) {
    return policy.paced() ? policy.interval().leastMillis() * 1_000_000 + STEP_NANOS : 0;
  }

  /** The other faults plus the steps. */
  List<PlannedFault> beside(List<PlannedFault> others, long limit) {
    List<PlannedFault> plan = new ArrayList<>(others);
    long at = 0;
    for (int number = 0; number < steps.size(); number++) {
      long due = Math.max(at, (long) (limit * LAST * (number + 1) / steps.size()));
      at = policy.paced() ? makeTurn(plan, due) : free(plan, due);
      PlannedFault step = steps.get(number);
      plan.add(new PlannedFault(0, step.kind(), at, STEP_NANOS, step.parameters()));
    }
    return steps.isEmpty() ? plan : RandomPlan.numbered(plan);
  }

  private static PlannedFault step(String kind, String node, List<String> group) {
    List<String> order = Stream.concat(Stream.of(node), group.stream()).distinct().toList();
    return new PlannedFault(0, kind, 0, STEP_NANOS, Map.of(Parameters.ORDER, order))
        .with(Parameters.SIZE, 1L);
  }

  /** Delays the faults that begin after {@code due} by one turn, and returns that turn's time. */
  private long makeTurn(List<PlannedFault> plan, long due) {
    long turn = turnNanos(policy);
    long quietFrom =
        plan.stream().filter(it -> it.atNanos() <= due).mapToLong(UpgradePlan::end).max().orElse(0);
    plan.replaceAll(it ->
        it.atNanos() <= due
            ? it
            : new PlannedFault(
                it.id(), it.kind(), it.atNanos() + turn, it.durationNanos(), it.parameters()));
    long at = quietFrom + turn - STEP_NANOS;
    return plan.stream().allMatch(it -> FaultKind.named(it.kind()).has(FaultKind.Trait.ONCE))
        ? Math.max(at, due)
        : at;
  }

  /** The first time from this one on at which no fault of processes is planned. */
  private static long free(List<PlannedFault> plan, long from) {
    return plan.stream()
        .filter(it -> FaultKind.named(it.kind()).track() == FaultKind.Track.PROCESS)
        .filter(it -> it.atNanos() <= from + STEP_NANOS && from <= end(it))
        .findFirst()
        .map(it -> free(plan, end(it) + 1))
        .orElse(from);
  }

  /** A fault that waits for a trigger may begin when it should have ended. */
  private static long end(PlannedFault fault) {
    return fault.atNanos() + (Moment.delays(fault) ? 2 : 1) * fault.durationNanos();
  }
}
