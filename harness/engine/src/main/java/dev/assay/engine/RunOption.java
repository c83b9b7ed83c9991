package dev.assay.engine;

import static dev.assay.engine.RunOption.Trait.ALWAYS_SHOWN;
import static dev.assay.engine.RunOption.Trait.DERIVED;
import static dev.assay.engine.RunOption.Trait.SHAPES_FAULTS;

import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Secrets;
import dev.assay.core.run.StartDate;
import dev.assay.core.run.TimeRange;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * An option that sets a component of a {@link RunSpec}. Merging a request, comparing a replay and
 * writing the repeat command all go through these constants, in the order of their declaration.
 *
 * @param <T> the type of the value that a user gives
 */
public final class RunOption<T> {
  /** What distinguishes an option in a replay or in the repeat command. */
  public enum Trait {
    /** The faults are drawn from it, so a replay with another value is a new run. */
    SHAPES_FAULTS,
    /** Other options may imply its value, so a replay reports only a change that was asked for. */
    DERIVED,
    /** The repeat command has it even with its default value. */
    ALWAYS_SHOWN
  }

  private static final List<RunOption<?>> ALL = new ArrayList<>();

  public static final RunOption<String> SYSTEM =
      of("--system", RunSpec::system, RunSpec::withSystem, SHAPES_FAULTS, DERIVED);
  public static final RunOption<String> CLUSTER =
      of("--cluster", RunSpec::cluster, RunSpec::withCluster, SHAPES_FAULTS);
  public static final RunOption<Instant> START_DATE =
      of(
          StartDate.OPTION,
          RunSpec::startDate,
          (run, date) -> run.withStartDate("" + date),
          DERIVED);
  public static final RunOption<Integer> NODES =
      of("--nodes", RunSpec::nodes, RunSpec::withNodes, SHAPES_FAULTS);

  // A request has lists of its own for these two: it yields one run for each workload, and only the
  // system can expand the groups of faults.
  static {
    of("--workload", RunSpec::workload, RunSpec::withWorkload, SHAPES_FAULTS, ALWAYS_SHOWN);
    of("--faults", RunOption::faults, RunSpec::withFaults, SHAPES_FAULTS, ALWAYS_SHOWN);
  }

  public static final RunOption<TimeRange> FAULT_DURATION =
      of(
          "--fault-duration",
          run -> run.faultPolicy().duration(),
          (run, time) -> run.withFaultPolicy(run.faultPolicy().withDuration(time)),
          SHAPES_FAULTS);
  public static final RunOption<TimeRange> FAULT_INTERVAL =
      of(
          "--fault-interval",
          run -> run.faultPolicy().interval(),
          (run, time) -> run.withFaultPolicy(run.faultPolicy().withInterval(time)),
          SHAPES_FAULTS);
  public static final RunOption<Boolean> STEADY_PARTITIONS =
      of(
          "--steady-partitions",
          run -> run.faultPolicy().steady(),
          (run, on) -> run.withFaultPolicy(run.faultPolicy().steadyIf(on)),
          SHAPES_FAULTS);
  public static final RunOption<Integer> CONCURRENCY =
      of("--concurrency", RunSpec::concurrency, RunSpec::withConcurrency);
  public static final RunOption<Double> RATE = of("--rate", RunSpec::rate, RunSpec::withRate);
  public static final RunOption<Duration> TIME_LIMIT =
      of(
          "--time-limit",
          run -> TimeRange.text(run.timeLimitMillis()),
          (run, limit) -> run.withTimeLimitMillis(limit.toMillis()),
          SHAPES_FAULTS,
          ALWAYS_SHOWN);
  public static final RunOption<String> BUG = of("--bug", RunSpec::bug, RunSpec::withBug);
  public static final RunOption<Map<String, String>> SETTINGS =
      of("--set", run -> Secrets.shown(run.settings()), RunOption::adding);
  public static final RunOption<Long> SEED =
      of("--seed", RunSpec::seed, RunSpec::withSeed, SHAPES_FAULTS, ALWAYS_SHOWN);

  private final String flag;
  private final Function<RunSpec, Object> shown;
  private final BiFunction<RunSpec, T, RunSpec> setter;
  private final List<Trait> traits;

  private RunOption(
      String flag,
      Function<RunSpec, Object> shown,
      BiFunction<RunSpec, T, RunSpec> setter,
      List<Trait> traits) {
    this.flag = flag;
    this.shown = shown;
    this.setter = setter;
    this.traits = traits;
  }

  private static <T> RunOption<T> of(
      String flag,
      Function<RunSpec, Object> shown,
      BiFunction<RunSpec, T, RunSpec> setter,
      Trait... traits) {
    RunOption<T> option = new RunOption<>(flag, shown, setter, List.of(traits));
    ALL.add(option);
    return option;
  }

  public static List<RunOption<?>> all() {
    return List.copyOf(ALL);
  }

  private static String faults(RunSpec run) {
    return run.faults().isEmpty() ? "none" : String.join(",", run.faults());
  }

  private static RunSpec adding(RunSpec run, Map<String, String> given) {
    Map<String, String> settings = new TreeMap<>(run.settings());
    settings.putAll(given);
    return run.withSettings(settings);
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  /** The run with a value that the user has given. */
  public RunSpec apply(RunSpec run, T value) {
    return setter.apply(run, value);
  }

  /** The words of each occurrence of this option on a command line that gives the run's value. */
  public List<List<String>> uses(RunSpec run) {
    return switch (shown.apply(run)) {
      case Boolean on -> on ? List.of(List.of(flag)) : List.of();
      case Map<?, ?> pairs ->
          pairs.entrySet().stream()
              .map(it -> List.of(flag, it.getKey() + "=" + it.getValue()))
              .toList();
      case Object value -> List.of(List.of(flag, value.toString()));
    };
  }
}
