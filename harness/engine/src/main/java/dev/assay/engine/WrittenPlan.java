package dev.assay.engine;

import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.Seed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * A plan of faults that is written down instead of drawn: the same few faults again and again, with
 * a little chance in their times. What needs several faults in one order, each within a narrow
 * window, is found by an exercise of that kind, and by random plans in years.
 *
 * <p>As a text, which is how a run's description holds it, a drill is its period in milliseconds
 * and its faults, with semicolons between them; a fault is its kind, when it begins and how long it
 * lasts, and its parameters as they stand in a plan: {@code 4000; partition-leader 0 900;
 * power-loss 100 1500 trigger=newleader-acked size=3}. A list has plus signs between its elements.
 *
 * @param periodMillis after so long it begins anew
 * @param steps the faults of one period
 */
public record WrittenPlan(long periodMillis, List<Step> steps) {
  /** Each fault begins up to so much later than it says. */
  private static final long CHANCE_MILLIS = 60;

  /** One fault; {@code atMillis} counts from the start of the period. */
  public record Step(String kind, long atMillis, long forMillis, Map<String, Object> parameters) {
    private PlannedFault at(long millis) {
      return new PlannedFault(0, kind, millis * 1_000_000, forMillis * 1_000_000, parameters);
    }
  }

  public WrittenPlan {
    steps = List.copyOf(steps);
    if (periodMillis <= 0 || steps.isEmpty()) {
      throw new IllegalArgumentException("a drill has a period and faults");
    }
  }

  /** The kinds of its faults, each once. */
  public List<String> kinds() {
    return steps.stream().map(Step::kind).distinct().sorted().toList();
  }

  /** Throws {@link IllegalArgumentException}, which names the malformed part. */
  public static WrittenPlan parse(String text) {
    String[] parts = text.strip().split("\\s*;\\s*", -1);
    List<Step> steps = Stream.of(parts).skip(1).map(WrittenPlan::step).toList();
    return new WrittenPlan(number(parts[0]), steps);
  }

  static Step step(String text) {
    String[] words = text.split("\\s+", -1);
    if (words.length < 3) {
      throw new IllegalArgumentException("a fault is: kind, begin, duration; not " + text);
    }
    Map<String, Object> parameters = new TreeMap<>();
    for (int i = 3; i < words.length; i++) {
      int equals = words[i].indexOf('=');
      if (equals < 1) {
        throw new IllegalArgumentException("a parameter is name=value, not " + words[i]);
      }
      parameters.put(words[i].substring(0, equals), value(words[i].substring(equals + 1)));
    }
    return new Step(words[0], number(words[1]), number(words[2]), parameters);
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
    if (!text.matches("\\d{1,9}")) {
      throw new IllegalArgumentException("times are whole milliseconds, not " + text);
    }
    return Long.parseLong(text);
  }

  /** One period without any chance, as a {@linkplain PlanStep stepwise} plan for real nodes. */
  public List<PlannedFault> stepwise() {
    return stepwise(steps);
  }

  static List<PlannedFault> stepwise(List<Step> steps) {
    List<PlannedFault> faults = new ArrayList<>();
    for (Step step : steps) {
      Map<String, Object> parameters = new TreeMap<>(step.parameters());
      parameters.put(PlanStep.STEPWISE, true);
      faults.add(step.at(step.atMillis()).with(parameters));
    }
    return numbered(faults);
  }

  /** The plan: whole periods, as many as fit. */
  public List<PlannedFault> plan(long limitMillis, Seed seed) {
    RandomGenerator dice = seed.fork("drill").random();
    List<PlannedFault> faults = new ArrayList<>();
    for (long begin = 0; begin + periodMillis <= limitMillis; begin += periodMillis) {
      for (Step step : steps) {
        faults.add(step.at(begin + step.atMillis() + dice.nextLong(CHANCE_MILLIS + 1)));
      }
    }
    return numbered(faults);
  }

  private static List<PlannedFault> numbered(List<PlannedFault> faults) {
    faults.sort(Comparator.comparingLong(PlannedFault::atNanos));
    List<PlannedFault> plan = new ArrayList<>();
    for (PlannedFault fault : faults) {
      plan.add(fault.at(plan.size(), fault.atNanos()));
    }
    return plan;
  }
}
