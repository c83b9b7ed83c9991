package dev.assay.nemesis;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.Seed;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Parameters;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Plans ring changes alongside other faults. A move is brief and would rarely overlap a fault by
 * chance, so a change begins just before another fault where possible.
 */
final class RingPlan {
  private static final long MILLI = 1_000_000;
  private static final long PERIOD = 5_000 * MILLI;

  /** Real nodes take longer to come back, and changes would pile up. */
  private static final long REAL_PERIOD = 2 * PERIOD;

  /** Lead times are log-uniform up to this, like the durations of moves. */
  private static final double MOST_LEAD_MILLIS = 800;

  private RingPlan() {}

  /** The other faults plus one change per period, in time order. */
  static List<PlannedFault> beside(
      List<PlannedFault> others, List<String> nodes, long limit, boolean real, Seed seed) {
    RandomGenerator random = seed.random();
    List<PlannedFault> plan = new ArrayList<>(others);
    long period = Math.clamp(limit, 1, real ? REAL_PERIOD : PERIOD);
    for (long start = 0; start + period <= limit; start += period) {
      long from = start + period / 5;
      long strike =
          others.stream()
              .mapToLong(PlannedFault::atNanos)
              .filter(at -> at >= from && at < from + period / 2)
              .min()
              .orElse(from);
      long lead = (long) (MILLI * Math.pow(MOST_LEAD_MILLIS, random.nextDouble()));
      long lasts = (long) (period * random.nextDouble(0.1, 0.3));
      plan.add(
          new PlannedFault(
              0,
              FaultKind.RING_CHANGE.word(),
              Math.max(start, strike - lead),
              lasts,
              Parameters.draw(FaultKind.RING_CHANGE, nodes, random)));
    }
    return RandomPlan.numbered(plan);
  }
}
