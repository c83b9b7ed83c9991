package dev.assay.nemesis;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.Seed;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Plans maintenance actions alongside the faults of a timed plan. An action is brief and would
 * rarely meet a fault or another action by chance, so many are placed next to one.
 */
final class ActionPlan {
  private static final long MILLI = 1_000_000;
  private static final long USUAL_GAP = 700 * MILLI;

  /** A longer run gets longer gaps. */
  private static final int MOST_TURNS = 1_000;

  /** Distances to a neighbour are log-uniform up to this, like the durations of actions. */
  private static final double MOST_NEAR_MILLIS = 300;

  private final List<String> kinds;
  private final List<String> nodes;
  private final RandomGenerator random;
  private final List<String> round = new ArrayList<>();
  private final List<PlannedFault> actions = new ArrayList<>();

  ActionPlan(List<String> kinds, List<String> nodes, Seed seed) {
    this.kinds = kinds.stream().distinct().sorted().toList();
    this.nodes = nodes;
    this.random = seed.random();
  }

  /** The faults and the actions in time order. Each kind comes once before any is repeated. */
  List<PlannedFault> beside(List<PlannedFault> faults, long limit, FaultPolicy policy) {
    long usual = Math.max(USUAL_GAP, policy.interval().leastMillis() * MILLI);
    long gap = Math.max(Math.min(usual, limit / (3L * kinds.size())), 1 + limit / MOST_TURNS);
    for (long from = 0; from + gap < limit; from += gap) {
      long at = from + random.nextLong(gap);
      String node = nodes.get(random.nextInt(nodes.size()));
      add(at, node);
      if (random.nextInt(4) == 0) {
        add(Math.min(at + near(), limit - 1), node);
      }
    }
    for (PlannedFault fault : faults) {
      // The fault strikes inside the action, or the action meets the recovery.
      long at =
          random.nextBoolean()
              ? fault.atNanos() - near()
              : fault.atNanos() + fault.durationNanos() + 3 * near();
      if (at >= 0 && at < limit && actions.size() < 2 * MOST_TURNS) {
        add(
            at,
            fault.texts(Parameters.ORDER).stream()
                .filter(nodes::contains)
                .findFirst()
                .orElse(nodes.getFirst()));
      }
    }
    return RandomPlan.numbered(Stream.concat(faults.stream(), actions.stream()).toList());
  }

  private long near() {
    return (long) (MILLI * Math.pow(MOST_NEAR_MILLIS, random.nextDouble()));
  }

  private void add(long atNanos, String node) {
    if (round.isEmpty()) {
      round.addAll(kinds);
      Collections.shuffle(round, Random.from(random));
    }
    Map<String, Object> parameters = Parameters.draw(FaultKind.ACTION, nodes, random);
    parameters.put(
        Parameters.ORDER, Stream.concat(Stream.of(node), nodes.stream()).distinct().toList());
    actions.add(new PlannedFault(0, round.removeLast(), atNanos, MILLI, parameters));
  }
}
