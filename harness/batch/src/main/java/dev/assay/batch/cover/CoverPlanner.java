package dev.assay.batch.cover;

import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.checker.situation.SituationTable.Tier;
import dev.assay.checker.situation.WorkloadJob;
import dev.assay.engine.cover.CoverRun;
import dev.assay.engine.cover.CoverScope;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Proposes runs for the situations that are not yet reached, with the most urgent ones first. A
 * situation that a run has missed is tried again in a shorter run.
 */
public final class CoverPlanner {
  /** The most situations in a run, for each attempt. One bad step can cost a run its verdict. */
  private static final List<Integer> SIZES = List.of(12, 3, 1, 1, 1);

  /** A situation that is not required gets this number of attempts. */
  private static final int OPTIONAL_ATTEMPTS = 2;

  public final Coverage coverage;
  private final CoverScope scope;
  private final Map<String, Integer> attempts = new HashMap<>();
  private final Set<String> running = new HashSet<>();
  private final Map<WorkloadJob, Integer> runs = new EnumMap<>(WorkloadJob.class);
  private final Map<Tier, Integer> runsOfTier = new EnumMap<>(Tier.class);

  public CoverPlanner(CoverScope scope) {
    this.scope = scope;
    this.coverage = new Coverage(scope);
  }

  /**
   * A run of the most urgent {@code wanted} row, and of as many like it as it {@code fits}.
   *
   * @param workloads those that it may use
   */
  public Optional<CoverRun> next(
      Predicate<Row> wanted,
      List<String> workloads,
      Predicate<CoverRun> fits,
      RandomGenerator random) {
    List<Row> rows =
        worthTrying().filter(wanted).filter(row -> !among(row, workloads).isEmpty()).toList();
    if (rows.isEmpty()) {
      return Optional.empty();
    }
    Row first = rows.getFirst();
    List<String> usable = among(first, workloads);
    String workload = usable.get(runs(first) % usable.size());
    return Optional.of(
        CoverRun.of(scope, workload, scope.clients(workload), alike(first, rows), fits, random));
  }

  /** One run of all these rows of one job, whether or not they have been reached. */
  public CoverRun repeating(List<Row> rows, RandomGenerator random) {
    String workload = scope.workloads(rows.getFirst()).getFirst();
    return CoverRun.of(scope, workload, scope.clients(workload), rows, _ -> true, random);
  }

  /** The further kinds of fault take turns with the variants of the removals, and pairs follow. */
  private Stream<Row> worthTrying() {
    return coverage
        .open()
        .filter(row -> row.tier() != Tier.CHAIN && !running.contains(row.situation().id()))
        .filter(
            row -> attempts(row) < (row.tier() == Tier.REQUIRED ? SIZES.size() : OPTIONAL_ATTEMPTS))
        .sorted(
            Comparator.comparing((Row row) -> row.tier() != Tier.REQUIRED)
                .thenComparingInt(this::attempts)
                .thenComparing(row -> row.tier() == Tier.PAIR)
                .thenComparingInt(row -> runsOfTier.getOrDefault(row.tier(), 0))
                .thenComparing(row -> row.tier() != Tier.KIND)
                .thenComparingInt(this::runs));
  }

  /** The first row, and those that may share its run. */
  private List<Row> alike(Row first, List<Row> rows) {
    return rows.stream()
        .filter(row -> row.situation().job() == first.situation().job())
        .filter(row -> row.tier() == first.tier() && attempts(row) == attempts(first))
        .limit(SIZES.get(attempts(first)))
        .toList();
  }

  private List<String> among(Row row, List<String> workloads) {
    return scope.workloads(row).stream().filter(workloads::contains).toList();
  }

  private int attempts(Row row) {
    return attempts.getOrDefault(row.situation().id(), 0);
  }

  private int runs(Row row) {
    return runs.getOrDefault(row.situation().job(), 0);
  }

  /** No further run is proposed for these situations until this one has {@link #ended}. */
  public void started(String workload, List<String> aims) {
    running.addAll(aims);
    aims.forEach(it -> attempts.merge(it, 1, Integer::sum));
    runs.merge(WorkloadJob.of(workload), 1, Integer::sum);
    coverage.rows().stream()
        .filter(row -> aims.contains(row.situation().id()))
        .findFirst()
        .ifPresent(row -> runsOfTier.merge(row.tier(), 1, Integer::sum));
  }

  /** Takes any run, also one that was not proposed here. */
  public void ended(CoverResult result) {
    result.aims().forEach(running::remove);
    coverage.add(result);
  }
}
