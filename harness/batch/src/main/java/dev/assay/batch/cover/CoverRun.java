package dev.assay.batch.cover;

import dev.assay.batch.PlannedRun;
import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.checker.situation.SituationTable.Tier;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Variety;
import dev.assay.engine.FaultLine;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.system.Descriptions;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A run that is aimed at some situations of one job.
 *
 * @param faults the lines of its schedule
 * @param millis its length on the schedule's clock, which does not count the waits
 */
public record CoverRun(
    CoverScope scope, String workload, List<Row> rows, List<PlannedFault> faults, long millis) {
  /** Operations are most of a run's cost, and a situation needs only a few. */
  private static final long RATE = 20;

  /** About how long a failover and the recovery from it take. */
  private static final long FAILOVER_MILLIS = 3_000;

  /** The ids of its situations. */
  public List<String> aims() {
    return rows.stream().map(row -> row.situation().id()).toList();
  }

  public boolean isRequired() {
    return rows.getFirst().tier() == Tier.REQUIRED;
  }

  /** Two clients on each node are enough for a holder and a waiter there. */
  public int clients() {
    return Math.min(scope.place().concurrency(), 2 * Math.max(2, scope.place().nodes()));
  }

  /** Operations per second. */
  public long rate() {
    return scope.place().rate() > 0 ? (long) Math.ceil(scope.place().rate()) : RATE;
  }

  public Variety variety() {
    return Variety.USUAL.withExtras(scope.traits().extras(workload));
  }

  /** About how long its steps wait for their consequences. */
  public long waitMillis() {
    long lease = scope.traits().lease().nanos() / 1_000_000;
    return rows.stream()
        .mapToLong(row -> FAILOVER_MILLIS + (row.situation().isOfLease() ? lease : 0))
        .sum();
  }

  public PlannedRun planned(long seed) {
    RunSpec spec =
        scope
            .place()
            .withWorkload(workload)
            .withClients(clients(), (double) rate(), millis)
            .withVariety(variety())
            .withSeed(seed);
    ScriptedRun run = FaultSchedule.generated(schedule(), spec, Descriptions.nodeGroups(spec));
    return new PlannedRun(run.spec(), run.faultWords(), run.plan());
  }

  /** The lines of its length and its faults. */
  public String schedule() {
    return faults.stream()
        .map(fault -> FaultLine.text(fault) + "\n")
        .collect(Collectors.joining("", "millis=" + millis + "\n", ""));
  }
}
