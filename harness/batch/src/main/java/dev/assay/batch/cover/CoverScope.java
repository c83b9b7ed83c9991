package dev.assay.batch.cover;

import dev.assay.checker.situation.Situation;
import dev.assay.checker.situation.SituationTable;
import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.checker.situation.SituationTable.Tier;
import dev.assay.checker.situation.WorkloadJob;
import dev.assay.core.run.RunSpec;
import dev.assay.history.fault.FaultKind;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * A system, and the workloads and kinds of fault with which its situations may be reached.
 *
 * @param place its cluster, settings and clients
 */
public record CoverScope(
    RunSpec place, SystemTraits traits, List<String> workloads, List<String> kinds) {
  private static final int LEAST_VOTERS_FOR_FAILOVER = 3;

  List<Row> rows() {
    List<SituationTable.Use> uses =
        Stream.of(WorkloadJob.values())
            .flatMap(job -> workloads(job).stream().limit(1))
            .map(it ->
                new SituationTable.Use(
                    WorkloadJob.of(it), traits.hasResidents(it), traits.hasHolders(it)))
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
            traits.failover() && voters >= LEAST_VOTERS_FOR_FAILOVER,
            kinds.contains(FaultKind.POWER_LOSS.word()) && traits.blackouts() && keepsData());
    // A node without a disk must have copied the others' data before the next one is removed.
    return SituationTable.of(subject).stream()
        .filter(row -> keepsData() || !row.situation().beneath().equals(Situation.RECOVERY))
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

  boolean keepsData() {
    return place.faultPolicy().keepsData();
  }
}
