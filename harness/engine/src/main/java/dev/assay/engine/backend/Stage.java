package dev.assay.engine.backend;

import dev.assay.core.fault.FailoverFaults;
import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.HistorySink;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunParts;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Driver;
import dev.assay.core.spi.Nemesis;
import dev.assay.core.spi.Workload;
import dev.assay.nemesis.ClientLines;
import dev.assay.nemesis.MinorityFaults;
import dev.assay.nemesis.PlannedNemesis;
import dev.assay.nemesis.Shortlist;
import dev.assay.nemesis.Stretches;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The cluster and the driver of one run. Used by the thread that opened it. */
public interface Stage extends AutoCloseable {
  /** The runner's components; {@code steers} allows holding and adding faults to test failover. */
  record Parts(
      Driver driver,
      Cluster cluster,
      Workload workload,
      Client.Factory clients,
      RunnerSettings settings,
      boolean steers) {}

  Parts parts();

  /** Wraps the sink so that the stage sees each history entry as it is recorded. */
  default HistorySink observing(HistorySink sink) {
    return sink;
  }

  /** Starts the runner and returns when it has ended. Throws if the run did not complete. */
  void execute(Runner runner) throws IOException, InterruptedException;

  /**
   * Runs the workload and the plan, and returns the plan with the faults that the run drew or
   * added.
   *
   * @param words the faults as the user named them
   * @param replay whether the plan comes from an earlier run, so that no new faults are added
   */
  default List<PlannedFault> drive(
      RunSpec spec, List<String> words, List<PlannedFault> plan, boolean replay, HistorySink sink)
      throws IOException, InterruptedException {
    Parts parts = parts();
    Driver driver = parts.driver();
    Cluster cluster = parts.cluster();
    ClientLines lines = new ClientLines(observing(sink), driver);
    boolean stepwise = PlanStep.isStepwise(plan);
    Nemesis nemesis =
        new PlannedNemesis(cluster, driver, plan, lines, Shortlist.implied(words, spec.faults()));
    Duration limit = Duration.ofMillis(spec.timeLimitMillis());
    FailoverFaults failover =
        stepwise || !parts.steers()
            ? null
            : replay
                ? MinorityFaults.NONE
                : MinorityFaults.of(spec.faults(), spec.nodeNames(), limit);
    Runner runner =
        new Runner(
            new RunParts(
                spec, plan, driver, cluster, nemesis, parts.workload(), parts.clients(), lines),
            parts.settings(),
            failover);
    List<String> swarm = spec.faultPolicy().swarm();
    if (!replay && !swarm.isEmpty()) {
      runner.drawFrom(new Stretches(swarm, cluster.voters().size(), new Seed(spec.seed())));
    }
    execute(runner);
    return runner.plan();
  }

  /** Stops the nodes. */
  @Override
  default void close() {}
}
