package dev.assay.lab.shrink;

import dev.assay.checker.fault.FaultKind;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TimeRange;
import dev.assay.engine.sim.RandomSimulation;
import dev.assay.simulator.WorldSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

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

  ShrinkCandidate with(RunSpec other) {
    return new ShrinkCandidate(other, plan);
  }

  ShrinkCandidate without(String setting) {
    Map<String, String> settings = new TreeMap<>(spec.settings());
    settings.remove(setting);
    return with(spec.withSettings(settings));
  }

  /** The same simulated run with other latencies; variant 0 is this one. */
  ShrinkCandidate salted(long variant) {
    Map<String, String> settings = new TreeMap<>(spec.settings());
    settings.put(RandomSimulation.SALT, Long.toString(RandomSimulation.salt(spec) + variant));
    return variant == 0 ? this : with(spec.withSettings(settings));
  }

  /** On fewer simulated nodes, without the settings and faults that need the others. */
  ShrinkCandidate onNodes(int count) {
    List<String> nodes = spec.withNodes(count).nodeNames();
    Map<String, String> settings = new TreeMap<>(spec.settings());
    for (String gone : spec.nodeNames().subList(count, spec.nodes())) {
      settings.remove(WorldSettings.CLOCK_RATE + gone);
      settings.remove(WorldSettings.SLOW_SYNC_NODE, gone);
    }
    settings.computeIfPresent(
        WorldSettings.OBSERVERS, (_, n) -> Integer.parseInt(n) < count ? n : "0");
    List<PlannedFault> possible = new ArrayList<>();
    for (PlannedFault fault : plan) {
      Map<String, Object> parameters = new TreeMap<>(fault.parameters());
      parameters.replaceAll((_, value) ->
          value instanceof List<?> list ? list.stream().filter(nodes::contains).toList() : value);
      if (FaultKind.named(fault.kind()).leastNodes() <= count) {
        possible.add(fault.with(parameters));
      }
    }
    return new ShrinkCandidate(spec.withNodes(count).withSettings(settings), possible);
  }

  /** One line of progress. */
  String text() {
    List<String> kinds = plan.stream().map(PlannedFault::kind).toList();
    String time = TimeRange.text(spec.timeLimitMillis());
    String rate = spec.rate() == 0 ? "" : "; " + (long) spec.rate() + " operations per second";
    return "faults: %s; %d nodes; %d clients; %s%s"
        .formatted(kinds.isEmpty() ? "none" : kinds, spec.nodes(), spec.concurrency(), time, rate);
  }
}
