package dev.assay.engine;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.FailoverFaults;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Stretch;
import dev.assay.core.run.HistorySink;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.PaddingClient;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.RunnerOptions;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Driver;
import dev.assay.core.spi.Workload;
import dev.assay.core.view.ClusterView;
import dev.assay.history.fault.ActionNames;
import dev.assay.nemesis.ClusterNemesis;
import dev.assay.nemesis.MinorityFaults;
import dev.assay.nemesis.Shortlist;
import dev.assay.nemesis.Stretches;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The cluster and the driver of one run. Used by the thread that opened it. */
public interface Stage extends AutoCloseable {
  /** The runner's components; {@code steers} allows holding and adding faults to test failover. */
  record Parts(
      Driver driver,
      Cluster cluster,
      Workload workload,
      Client.Factory clients,
      RunnerSettings settings,
      boolean steers) {
    /** The run may do without the {@code optional} kinds of fault if they do not apply. */
    public Runner.RunParts of(
        RunSpec spec, List<PlannedFault> plan, Set<String> optional, HistorySink sink) {
      return new Runner.RunParts(
          spec,
          plan,
          driver,
          cluster,
          view -> new ClusterNemesis(view, optional),
          workload,
          PaddingClient.padded(clients, spec.variety().valueBytes()),
          sink);
    }
  }

  Parts parts();

  /** Wraps the sink so that the stage sees each history entry as it is recorded. */
  default HistorySink observing(HistorySink sink) {
    return sink;
  }

  /** The options that the runner needs on this stage. */
  default RunnerOptions options() {
    return RunnerOptions.NONE;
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
    Duration limit = Duration.ofMillis(spec.timeLimitMillis());
    FailoverFaults failover =
        replay ? MinorityFaults.NONE : MinorityFaults.of(spec.faults(), spec.nodeNames(), limit);
    RunnerOptions options = options().testingFailover(parts.steers() ? failover : null);
    if (!replay && !spec.faultPolicy().swarm().isEmpty()) {
      options = options.drawingFrom(view -> stretches(spec, view));
    }
    Runner runner =
        new Runner(
            parts.of(spec, plan, optional(words, spec, plan), observing(sink)),
            parts.settings(),
            options);
    execute(runner);
    return runner.plan();
  }

  /** Draws each stretch for the nodes that vote at that time. */
  private static Stretch.Source stretches(RunSpec spec, ClusterView view) {
    return (number, slowRestarts) -> {
      List<String> others = view.nonVoters();
      int voters = view.cluster().nodes().size() - others.size();
      // The simulator's seeds keep their stretches.
      List<String> cutOff = view.cluster().learnsVoters() ? others : List.of();
      return new Stretches(spec.faultPolicy().swarm(), voters, cutOff, new Seed(spec.seed()))
          .draw(number, slowRestarts);
    };
  }

  /**
   * The kinds that a run may do without if they find nothing to act on: those that a suite chose or
   * only a group names, and those that only stretches use, whose steps get no second attempt. A
   * schedule's faults may be meant to interrupt its actions.
   */
  private static Set<String> optional(List<String> words, RunSpec spec, List<PlannedFault> plan) {
    Set<String> kinds = new TreeSet<>();
    Plan.of(plan).faults().stream()
        .collect(Collectors.groupingBy(Fault::kind))
        .forEach((kind, faults) -> {
          if (faults.stream().allMatch(fault -> fault.origin() instanceof Fault.InStretch)) {
            kinds.add(kind);
          }
        });
    kinds.addAll(
        spec.faultPolicy().optional() ? spec.faults() : Shortlist.implied(words, spec.faults()));
    if (Plan.of(plan).isSchedule() && !ActionNames.without(spec.faults()).isEmpty()) {
      kinds.addAll(ActionNames.among(spec.faults()));
    }
    return kinds;
  }

  /** Stops the nodes. */
  @Override
  default void close() {}
}
