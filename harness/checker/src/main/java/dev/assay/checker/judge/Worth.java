package dev.assay.checker.judge;

import dev.assay.checker.exercise.FaultTally;
import dev.assay.checker.exercise.StretchPace;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Verdict;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Estimates the bug-finding power of a valid run: how many seeded bugs were found by measured runs
 * of the same density ({@link SeededRuns}). Simulated and external clusters get no estimate.
 *
 * @param density the number of successful operations that overlapped a fault
 * @param found how many bugs such runs find; empty if the run is thinner than all measured levels
 * @param bugs how many bugs were seeded
 * @param faultsRequested false if the run was meant to have no faults
 * @param stretches whether the run had stretches, unlike the measured runs
 *     <p>It is only a rough guide for other servers. Each measured run had the workload and faults
 *     that its bug needs, and no stretches. A level has 30 runs, so a difference of one bug may be
 *     chance.
 */
public record Worth(
    long density, OptionalInt found, int bugs, boolean faultsRequested, boolean stretches) {
  private static final Set<String> MEASURED = Set.of("process", "namespace", "docker");

  /** The estimate for a run without stretches. */
  public Worth(long density, OptionalInt found, int bugs, boolean faultsRequested) {
    this(density, found, bugs, faultsRequested, false);
  }

  /** The estimate for a run with faults. */
  public Worth(long density, OptionalInt found, int bugs) {
    this(density, found, bugs, true);
  }

  /** The number of successful operations that overlapped a fault. */
  public static long density(List<OperationTally> operations) {
    return operations.stream().mapToLong(tally -> tally.duringFaults().ok()).sum();
  }

  /** The estimate for a valid run on a measured kind of cluster; otherwise empty. */
  static Optional<Worth> of(List<Entry> history, Verdict verdict, List<OperationTally> operations) {
    boolean asMeasured = MEASURED.contains(String.valueOf(Events.run(history).get("cluster")));
    if (verdict != Verdict.VALID || !asMeasured || !Events.crashes(history).isEmpty()) {
      return Optional.empty();
    }
    Worth measured = SeededRuns.measured().worth(density(operations));
    boolean faults = !FaultTally.of(history).isEmpty();
    boolean stretches = StretchPace.of(history).filter(pace -> pace.stretches() > 0).isPresent();
    return Optional.of(
        new Worth(measured.density, measured.found, measured.bugs, faults, stretches));
  }

  /** Whether such runs find less than half of the bugs. */
  public boolean thin() {
    return found.isEmpty() || found.getAsInt() * 2 < bugs;
  }

  /** A warning for a thin run with faults. Assay itself prints only {@link #outageWarning}. */
  public Optional<String> warning() {
    return faultsRequested && thin()
        ? Optional.of("Thin run: %s, so a bug is easily missed.".formatted(operations()))
        : Optional.empty();
  }

  /**
   * A warning if no operation succeeded under faults. The guarantee {@code exercised} accepts such
   * a run, because it counts successes at any time. Unlike {@link #text}, this holds for every
   * system.
   */
  public Optional<String> outageWarning() {
    return faultsRequested && density == 0
        ? Optional.of("No operation succeeded under faults, so a bug is easily missed.")
        : Optional.empty();
  }

  private String operations() {
    return "%,d operation%s succeeded under faults".formatted(density, density == 1 ? "" : "s");
  }

  /** The measured detection rate in words; it holds for the reference server only. */
  public String text() {
    if (!faultsRequested) {
      return "No faults were requested, so the run tested only normal operation.";
    }
    String operations = operations();
    if (found.isEmpty()) {
      return "%s, fewer than Assay needs to estimate how many bugs such a run finds."
          .formatted(operations);
    }
    return ("%s. By Assay's measurements, that is enough to find %d of the %d seeded bugs"
                + " (deliberate bugs in the reference server, not counting simulator-only ones),"
                + " given the right workload and faults for each bug.")
            .formatted(operations, found.getAsInt(), bugs)
        + (stretches ? " Unlike this run, the measured runs had no fault sequences." : "");
  }

  /** The form stored in {@code verdict.json}. */
  public Map<String, Object> json() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("thin", thin());
    json.put("operations", density);
    found.ifPresent(many -> json.put("found", (long) many));
    json.put("of", (long) bugs);
    json.put("faultsRequested", faultsRequested);
    json.put("text", text());
    return json;
  }
}
