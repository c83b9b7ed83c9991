package dev.assay.engine;

import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.Seed;
import dev.assay.nemesis.RandomPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A scripted fault schedule: a few faults, repeated every {@code periodMillis} with a little
 * jitter. It finds bugs that need several faults in a fixed order, each within a narrow window,
 * which would take random plans years.
 *
 * <p>The text form, stored in a run's description, is the period in milliseconds and the faults,
 * separated by semicolons. A fault is its kind, start, duration and plan parameters: {@code 4000;
 * partition-leader 0 900; power-loss 100 1500 trigger=newleader-acked size=3}. List elements are
 * joined by plus signs.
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
    List<PlannedFault> steps = Stream.of(parts).skip(1).map(WrittenPlan::step).toList();
    return new WrittenPlan(number(parts[0]), steps);
  }

  static PlannedFault step(String text) {
    String[] words = text.split("\\s+", -1);
    Arguments.refuse(words.length < 3, "expected KIND START_MS DURATION_MS, not '" + text + "'");
    Map<String, Object> parameters = new TreeMap<>();
    for (int i = 3; i < words.length; i++) {
      int equals = words[i].indexOf('=');
      Arguments.refuse(equals < 1, "a parameter must be name=value, not " + words[i]);
      String name = words[i].substring(0, equals);
      Object value = value(words[i].substring(equals + 1));
      Object earlier = parameters.put(name, value);
      Arguments.refuse(earlier != null && !earlier.equals(value), name + " is given twice");
    }
    return new PlannedFault(
        0, words[0], number(words[1]) * MILLI, number(words[2]) * MILLI, parameters);
  }

  private static Object value(String text) {
    if (text.matches("-?\\d{1,18}")) {
      return Long.valueOf(text);
    }
    if (text.equals("true") || text.equals("false")) {
      return Boolean.valueOf(text);
    }
    return text.contains("+") ? List.of(text.split("\\+")) : text;
  }

  private static long number(String text) {
    Arguments.refuse(!text.matches("\\d{1,9}"), "times must be whole milliseconds, not " + text);
    return Long.parseLong(text);
  }

  /** One period without jitter, as a {@linkplain PlanStep stepwise} plan for real nodes. */
  public List<PlannedFault> stepwise() {
    return stepwise(steps);
  }

  static List<PlannedFault> stepwise(List<PlannedFault> steps) {
    return RandomPlan.numbered(
        steps.stream().map(step -> step.with(PlanStep.STEPWISE, true)).toList());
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
