package dev.assay.shrink;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Stretch;
import dev.assay.core.plan.WithNext;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TimeRange;
import dev.assay.engine.LooseEnds;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.define.TestSetup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A run to try while shrinking. Its spec's fault kinds are derived from its plan. */
public record ShrinkCandidate(RunSpec spec, List<PlannedFault> plan) {
  private static final long MILLI = 1_000_000;

  public ShrinkCandidate {
    plan = List.copyOf(plan);
    spec =
        spec.withFaults(kinds(plan.stream()))
            .withFaultPolicy(
                spec.faultPolicy().withSwarm(kinds(inStretches(plan, _ -> true).stream())));
  }

  private static List<String> kinds(Stream<PlannedFault> faults) {
    return faults.map(PlannedFault::kind).distinct().sorted().toList();
  }

  /** The numbers of its stretches. */
  public List<Long> stretches() {
    return Plan.of(plan).stretches().stream().map(Stretch::number).toList();
  }

  List<Integer> ids() {
    return plan.stream().map(PlannedFault::id).toList();
  }

  /** Only these stretches. They run once, and are then repeated until this time limit. */
  ShrinkCandidate keeping(List<Long> numbers, long millis) {
    List<PlannedFault> kept = inStretches(Plan.of(plan).stored(), numbers::contains);
    return new ShrinkCandidate(
        spec.withTimeLimitMillis(millis), LooseEnds.tied(kept, spec.nodes()));
  }

  ShrinkCandidate withoutStretches(List<Long> numbers) {
    return without(inStretches(plan, numbers::contains).stream().map(PlannedFault::id).toList());
  }

  /**
   * See {@link Plan#without}. A fault stays if one of its steps causes the disk call that a
   * remaining fault waits for.
   */
  ShrinkCandidate without(List<Integer> ids) {
    Plan whole = Plan.of(plan);
    List<Step> steps = whole.steps();
    Set<Integer> removed = new TreeSet<>(ids);
    for (int at = 1; at < steps.size(); at++) {
      Step waiting = steps.get(at - 1);
      if (waiting.conditions().contains(new WithNext()) && !removed.contains(waiting.id())) {
        removed.remove(steps.get(at).id());
      }
    }
    Plan rest = whole;
    for (int id : removed) {
      rest = rest.without(id);
    }
    return removed.isEmpty()
        ? this
        : new ShrinkCandidate(spec, LooseEnds.tied(rest.stored(), spec.nodes()));
  }

  /** Without the cues of a kind that takes a number. */
  ShrinkCandidate withoutCues(Cue.Kind kind) {
    return new ShrinkCandidate(spec, plan.stream().map(it -> withoutCues(it, kind)).toList());
  }

  private static PlannedFault withoutCues(PlannedFault fault, Cue.Kind kind) {
    Map<String, Object> parameters = new TreeMap<>(fault.parameters());
    for (String place : List.of(Cue.AWAIT, Cue.UNTIL)) {
      List<String> cues = new ArrayList<>(fault.texts(place));
      if (cues.removeIf(cue -> cue.startsWith(kind.text("")))) {
        parameters.compute(place, (_, _) -> cues.isEmpty() ? null : cues);
      }
    }
    return fault.with(parameters);
  }

  /** Its test, in this setup. */
  TestDefinition in(TestSetup setup) throws IOException {
    return setup.test(spec, plan.isEmpty() ? List.of("none") : spec.faults(), plan);
  }

  /** The faults of the stretches with such numbers. */
  public static List<PlannedFault> inStretches(List<PlannedFault> plan, Predicate<Long> numbers) {
    Set<Integer> ids = new HashSet<>();
    for (Fault fault : Plan.of(plan).faults()) {
      if (fault.origin() instanceof Fault.InStretch in && numbers.test(in.number())) {
        ids.add(fault.id());
      }
    }
    return plan.stream().filter(fault -> ids.contains(fault.id())).toList();
  }

  /** When the last fault ends, in milliseconds of the main phase; 0 without faults. */
  long lastFaultMillis() {
    return plan.stream()
        .mapToLong(fault -> (fault.atNanos() + fault.durationNanos()) / MILLI)
        .max()
        .orElse(0);
  }

  /** When the first fault begins, in milliseconds of the main phase; 0 without faults. */
  long firstFaultMillis() {
    return plan.stream().mapToLong(PlannedFault::atNanos).min().orElse(0) / MILLI;
  }

  ShrinkCandidate noLongerThan(long millis) {
    return new ShrinkCandidate(
        spec.withTimeLimitMillis(Math.min(spec.timeLimitMillis(), millis)), plan);
  }

  /** The same run with its first {@code millis} cut off. */
  ShrinkCandidate earlier(long millis) {
    return new ShrinkCandidate(
        spec.withTimeLimitMillis(spec.timeLimitMillis() - millis),
        plan.stream()
            .map(fault -> fault.at(fault.id(), fault.atNanos() - millis * MILLI))
            .toList());
  }

  public ShrinkCandidate with(RunSpec other) {
    return new ShrinkCandidate(other, plan);
  }

  /** One line of progress. */
  public String text() {
    List<String> kinds = plan.stream().map(PlannedFault::kind).toList();
    List<Long> stretches = stretches();
    String faults =
        switch (stretches.size()) {
          case 0 -> kinds.isEmpty() ? "none" : kinds.toString();
          case 1 -> kinds + " in stretch " + stretches.getFirst();
          default -> kinds.size() + " in " + stretches.size() + " stretches";
        };
    String time = TimeRange.text(spec.timeLimitMillis());
    String rate = spec.rate() == 0 ? "" : "; " + (long) spec.rate() + " operations per second";
    return "faults: %s; %d nodes; %d clients; %s%s"
        .formatted(faults, spec.nodes(), spec.concurrency(), time, rate);
  }
}
