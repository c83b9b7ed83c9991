package dev.assay.engine;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.Seed;
import dev.assay.nemesis.RandomPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A scripted fault schedule: a few faults, repeated every {@code periodMillis} with a little
 * jitter. It finds bugs that need several faults in a fixed order, each within a narrow window,
 * which would take random plans years.
 *
 * <p>The text form, stored in a run's description, is the period in milliseconds and the faults,
 * separated by semicolons. A fault is a {@link FaultLine}: {@code 4000; partition-leader 0 900;
 * power-loss 100 1500 trigger=newleader-acked size=3}.
 *
 * @param steps the faults, with times that count from the start of the period
 */
public record WrittenPlan(long periodMillis, List<PlannedFault> steps) {
  private static final long MILLI = 1_000_000;

  /** The maximum random delay of a fault's start. */
  private static final long CHANCE_MILLIS = 60;

  public WrittenPlan {
    steps = List.copyOf(steps);
    Arguments.refuse(
        periodMillis <= 0 || steps.isEmpty(),
        "a scripted fault schedule needs a positive period and at least one fault");
  }

  /** The distinct kinds of its faults. */
  public List<String> kinds() {
    return steps.stream().map(PlannedFault::kind).distinct().sorted().toList();
  }

  /** Throws {@link IllegalArgumentException}, which names the malformed part. */
  public static WrittenPlan parse(String text) {
    String[] parts = text.strip().split("\\s*;\\s*", -1);
    List<PlannedFault> steps = Stream.of(parts).skip(1).map(FaultLine::parse).toList();
    return new WrittenPlan(FaultLine.millis(parts[0]), steps);
  }

  /** One period without jitter, as a schedule for real nodes. */
  public List<PlannedFault> stepwise() {
    return stepwise(steps);
  }

  static List<PlannedFault> stepwise(List<PlannedFault> steps) {
    return RandomPlan.numbered(
        steps.stream().map(step -> step.with(PlanCodec.STEPWISE, true)).toList());
  }

  /** A plan of as many whole periods as fit in the limit. */
  public List<PlannedFault> plan(long limitMillis, Seed seed) {
    RandomGenerator dice = seed.fork("drill").random();
    List<PlannedFault> faults = new ArrayList<>();
    for (long begin = 0; begin + periodMillis <= limitMillis; begin += periodMillis) {
      for (PlannedFault step : steps) {
        faults.add(step.at(0, step.atNanos() + (begin + dice.nextLong(CHANCE_MILLIS + 1)) * MILLI));
      }
    }
    return RandomPlan.numbered(faults);
  }
}
