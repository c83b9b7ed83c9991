package dev.assay.engine.cover;

import dev.assay.checker.lease.Habit;
import dev.assay.checker.situation.Situation;
import dev.assay.checker.situation.SituationTable;
import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.checker.situation.SituationTable.Tier;
import dev.assay.checker.situation.WorkloadJob;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.history.fault.FaultKind;
import dev.assay.workloads.BuiltInWorkload;
import dev.assay.workloads.Workloads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A system, and the workloads and kinds of fault with which its situations may be reached.
 *
 * @param place its cluster, settings and clients
 */
public record CoverScope(
    RunSpec place, SystemTraits traits, List<String> workloads, List<String> kinds) {
  private static final int MOST_LOCKS = 3;

  private static final Set<String> OVERLAPS =
      Set.of(Situation.RECOVERY, Situation.LAG, Situation.SUCCESSION, Situation.FRESH);

  /** The table of situations, in the order in which they are covered. */
  public List<Row> rows() {
    List<SituationTable.Use> uses =
        Stream.of(WorkloadJob.values())
            .flatMap(job -> workloads(job).stream().limit(1))
            .map(it ->
                new SituationTable.Use(
                    WorkloadJob.of(it),
                    traits.hasResidents(it),
                    traits.hasHolders(it),
                    Habit.among(traits.extras(it))))
            .toList();
    long voters = place.nodeNames().stream().filter(it -> !traits.nonVoters().contains(it)).count();
    var subject =
        new SituationTable.Subject(
            uses,
            kinds,
            traits.claimed(),
            place.nodes(),
            traits.namesLeader() && place.nodes() > 1,
            !traits.followsLeader(),
            traits.failover() && voters >= SituationTable.LEAST_VOTERS_FOR_FAILOVER,
            kinds.contains(FaultKind.POWER_LOSS.word()) && traits.blackouts() && keepsData());
    // A node without a disk must have copied the others' data before the next one is removed.
    return SituationTable.of(subject).stream()
        .filter(row -> keepsData() || !OVERLAPS.contains(row.situation().beneath()))
        .toList();
  }

  /** A required situation needs the plainest workload, since others may check weaker guarantees. */
  public List<String> workloads(Row row) {
    List<String> all = workloads(row.situation().job());
    return row.tier() == Tier.REQUIRED ? all.subList(0, 1) : all;
  }

  /** The workloads that can reach a job's situations, with the plainest one first. */
  private List<String> workloads(WorkloadJob job) {
    List<String> all = workloads.stream().filter(it -> WorkloadJob.of(it) == job).toList();
    boolean holders = all.stream().anyMatch(traits::hasHolders);
    return all.stream()
        .filter(it -> traits.hasHolders(it) == holders)
        .sorted(Comparator.comparingInt(WorkloadJob::rank))
        .toList();
  }

  /**
   * Two clients on each node are enough for a holder and a waiter there. Further ones make
   * independent locks, which share the cost of the nodes.
   */
  public int clients(String workload) {
    int least = Math.min(place.concurrency(), 2 * Math.max(2, place.nodes()));
    if (!traits.hasHolders(workload)) {
      return least;
    }
    BuiltInWorkload definition = Workloads.of(workload).orElseThrow();
    int locks = Math.min(MOST_LOCKS, definition.locks(place.concurrency()));
    return IntStream.rangeClosed(least, place.concurrency())
        .filter(it -> definition.locks(it) >= locks)
        .findFirst()
        .orElse(least);
  }

  /**
   * A run with the most important situations that fit into the time limit of {@link #place}, and
   * with all its clients. Only faults of holders test what a lease adds, so those come first. The
   * seed selects among the situations that are not required. Empty if the table is.
   */
  public Optional<CoverRun> sample() {
    RandomGenerator random = new Seed(place.seed()).fork("situations").random();
    List<Row> rows = new ArrayList<>(rows());
    rows.removeIf(row -> row.tier() == Tier.CHAIN);
    if (rows.isEmpty()) {
      return Optional.empty();
    }
    long required = rows.stream().filter(row -> row.tier() == Tier.REQUIRED).count();
    Collections.shuffle(rows.subList((int) required, rows.size()), random);
    rows.subList(0, (int) required).sort(Comparator.comparing(it -> !it.situation().hitsClient()));
    Predicate<CoverRun> fits = run -> run.millis() + run.waitMillis() <= place.timeLimitMillis();
    return Optional.of(
        CoverRun.of(this, place.workload(), place.concurrency(), rows, fits, random));
  }

  boolean keepsData() {
    return place.faultPolicy().keepsData();
  }
}
