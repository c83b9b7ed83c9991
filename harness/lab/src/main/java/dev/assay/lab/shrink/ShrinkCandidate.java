package dev.assay.lab.shrink;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TimeRange;
import java.util.List;

/** A run to try while shrinking. Its spec's fault kinds are derived from its plan. */
public record ShrinkCandidate(RunSpec spec, List<PlannedFault> plan) {
  private static final long MILLI = 1_000_000;

  public ShrinkCandidate {
    plan = List.copyOf(plan);
    spec = spec.withFaults(plan.stream().map(PlannedFault::kind).distinct().sorted().toList());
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

  /** With other faults, and ending at most {@code calmMillis} after the last. */
  ShrinkCandidate with(List<PlannedFault> faults, long calmMillis) {
    ShrinkCandidate other = new ShrinkCandidate(spec, faults);
    long enough = other.lastFaultMillis() + calmMillis;
    return faults.isEmpty() ? other : other.noLongerThan(enough);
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
    String time = TimeRange.text(spec.timeLimitMillis());
    String rate = spec.rate() == 0 ? "" : "; " + (long) spec.rate() + " operations per second";
    return "faults: %s; %d nodes; %d clients; %s%s"
        .formatted(kinds.isEmpty() ? "none" : kinds, spec.nodes(), spec.concurrency(), time, rate);
  }
}
