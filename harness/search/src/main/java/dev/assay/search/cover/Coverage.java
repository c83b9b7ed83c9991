package dev.assay.search.cover;

import dev.assay.checker.situation.Situation;
import dev.assay.checker.situation.SituationTable;
import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.checker.situation.SituationTable.Tier;
import dev.assay.checker.situation.WorkloadJob;
import dev.assay.report.suite.SituationRow;
import dev.assay.report.suite.Status;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Target;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Which situations and workloads a search has tested. Every trial with a verdict counts, whatever
 * it was aimed at.
 */
public final class Coverage {
  private final Target target;
  private final List<Row> rows;
  private final Map<Row, Long> counts = new HashMap<>();
  private final Set<String> workloads = new HashSet<>();

  /** Why the latest trial that was aimed at a situation has missed it, by the situation's id. */
  private final Map<String, String> misses = new HashMap<>();

  private long aimedMillis;
  private long aims;

  public Coverage(Target target) {
    this.target = target;
    List<SituationTable.Use> uses =
        Stream.of(WorkloadJob.values())
            .flatMap(job -> workloads(job).stream().limit(1))
            .map(it -> new SituationTable.Use(WorkloadJob.of(it), isResident(it), hasHolders(it)))
            .toList();
    var promises = target.scope().promises();
    this.rows =
        SituationTable.of(
            new SituationTable.Subject(
                uses,
                target.kinds(),
                promises.faults(),
                target.place().nodes(),
                target.namesLeader() && target.place().nodes() > 1,
                !promises.followsLeader(),
                promises.failover() && target.minority() > 0,
                target.canBlackOut() && target.keepsData()));
  }

  /** A required situation needs the plainest workload, since others may check weaker guarantees. */
  List<String> workloads(Row row) {
    List<String> all = workloads(row.situation().job());
    return row.tier() == Tier.REQUIRED ? all.subList(0, 1) : all;
  }

  /** The workloads that can reach a job's situations, with the plainest one first. */
  private List<String> workloads(WorkloadJob job) {
    List<String> all = target.workloads().stream().filter(it -> WorkloadJob.of(it) == job).toList();
    boolean holders = all.stream().anyMatch(this::hasHolders);
    return all.stream()
        .filter(it -> hasHolders(it) == holders)
        .sorted(Comparator.comparingInt(WorkloadJob::rank))
        .toList();
  }

  boolean isResident(String workload) {
    return target.lease().isClaimed() && (!target.lease().builtIn() || target.locks(workload));
  }

  private boolean hasHolders(String workload) {
    return isResident(workload) && WorkloadJob.hasHolders(workload);
  }

  public List<Row> rows() {
    return rows;
  }

  boolean isReached(Row row) {
    return counts.containsKey(row);
  }

  List<String> untestedWorkloads() {
    return target.workloads().stream().filter(it -> !workloads.contains(it)).toList();
  }

  void add(Outcome outcome) {
    if (outcome.status() == Status.VALID || outcome.status() == Status.INVALID) {
      String workload = outcome.job().trial().workload();
      workloads.add(workload);
      outcome.feedback().situations().forEach((id, times) -> count(workload, id, times));
    }
    List<String> aimed = outcome.job().situations();
    aimed.forEach(
        id -> misses.put(id, why(outcome, Situation.of(id).map(Situation::fault).orElse(""))));
    aims += aimed.size();
    aimedMillis += aimed.isEmpty() ? 0 : outcome.millis();
  }

  private void count(String workload, String id, long times) {
    Situation.of(id)
        .ifPresent(seen ->
            rows.stream()
                .filter(row -> row.situation().includes(seen) && workloads(row).contains(workload))
                .forEach(row -> counts.merge(row, times, Long::sum)));
  }

  private static String why(Outcome outcome, String fault) {
    boolean proven =
        outcome.feedback().activity().proven().keySet().stream()
            .anyMatch(kind -> Situation.faultOf(kind).equals(fault));
    return switch (outcome.status()) {
      case VALID ->
          proven
              ? "Its fault took effect, but the history does not show the rest."
              : "Its fault found no such client, or took no effect.";
      case INVALID -> "Its trial had a violation.";
      default -> "Its trial had no verdict: " + outcome.reason();
    };
  }

  /** What a valid search must still test. */
  public Missing missing() {
    List<SituationRow> situations =
        table().stream().filter(row -> row.required() && row.count() == 0).toList();
    long each = aims == 0 ? 0 : aimedMillis / aims;
    List<String> untested = untestedWorkloads();
    return new Missing(situations, untested, each * (situations.size() + untested.size()));
  }

  public List<SituationRow> table() {
    return rows.stream().map(this::shown).toList();
  }

  private SituationRow shown(Row row) {
    Situation situation = row.situation();
    return new SituationRow(
        situation.id(),
        situation.job().word(),
        situation.text(),
        row.tier() == Tier.REQUIRED,
        counts.getOrDefault(row, 0L),
        isReached(row) ? "" : misses.getOrDefault(situation.id(), ""));
  }
}
