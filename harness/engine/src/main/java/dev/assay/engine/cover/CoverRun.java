package dev.assay.engine.cover;

import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.checker.situation.SituationTable.Tier;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Variety;
import dev.assay.core.spi.NodeGroups;
import dev.assay.engine.FaultLine;
import dev.assay.engine.FaultSchedule;
import dev.assay.engine.ScriptedRun;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * A run that is aimed at some situations of one job.
 *
 * @param faults the lines of its schedule
 * @param millis its length on the schedule's clock, which does not count the waits
 * @param waitMillis about how long its steps wait for their consequences
 */
public record CoverRun(
    CoverScope scope,
    String workload,
    int clients,
    List<Row> rows,
    List<PlannedFault> faults,
    long millis,
    long waitMillis) {
  /** Operations are most of a run's cost, and a situation needs only a few. */
  private static final long RATE = 20;

  /** The run of the first row, and of as many of the next ones as it {@code fits}. */
  public static CoverRun of(
      CoverScope scope,
      String workload,
      int clients,
      List<Row> rows,
      Predicate<CoverRun> fits,
      RandomGenerator random) {
    CoverRun run = SituationSteps.run(scope, workload, clients, rows.subList(0, 1), random);
    for (int size = 2; size <= rows.size(); size++) {
      CoverRun longer = SituationSteps.run(scope, workload, clients, rows.subList(0, size), random);
      if (!fits.test(longer)) {
        break;
      }
      run = longer;
    }
    return run;
  }

  /** The ids of its situations. */
  public List<String> aims() {
    return rows.stream().map(row -> row.situation().id()).toList();
  }

  public boolean isRequired() {
    return rows.getFirst().tier() == Tier.REQUIRED;
  }

  /** Operations per second. */
  public long rate() {
    return scope.place().rate() > 0 ? (long) Math.ceil(scope.place().rate()) : RATE;
  }

  public Variety variety() {
    return Variety.USUAL.withExtras(scope.traits().extras(workload));
  }

  /** The place with its own clients, rate and length. */
  public RunSpec spec(long seed) {
    return scope
        .place()
        .withWorkload(workload)
        .withClients(clients, (double) rate(), millis)
        .withVariety(variety())
        .withSeed(seed);
  }

  /** With the clients and the rate of {@code spec}, and without faults for the rest of its time. */
  public ScriptedRun on(RunSpec spec, NodeGroups groups) {
    String text = schedule(Math.max(millis, spec.timeLimitMillis()));
    return FaultSchedule.generated(text, spec, groups);
  }

  /** The lines of its length and its faults. */
  public String schedule() {
    return schedule(millis);
  }

  private String schedule(long length) {
    return faults.stream()
        .map(fault -> FaultLine.text(fault) + "\n")
        .collect(Collectors.joining("", "millis=" + length + "\n", ""));
  }
}
