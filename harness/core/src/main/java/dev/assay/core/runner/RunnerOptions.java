package dev.assay.core.runner;

import dev.assay.core.plan.FailoverFaults;
import dev.assay.core.plan.Stretch;
import dev.assay.core.view.ClusterView;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What a {@link Runner} does besides following its plan. Derive them from {@link #NONE}. */
public record RunnerOptions(
    @Nullable FailoverFaults removals,
    @Nullable Function<ClusterView, Stretch.Source> stretches,
    BooleanSupplier timeIsUp,
    boolean backsOff,
    @Nullable OperationChoice choice,
    boolean logsStates,
    OutageProbes.@Nullable Source probes) {
  public static final RunnerOptions NONE =
      new RunnerOptions(null, null, () -> false, false, null, false, null);

  /**
   * Tests failover with these faults (see {@link FailoverProducer}), unless they are null, the
   * system declares no failover, the cluster is external, or there is only one client, which may be
   * attached to the removed node.
   */
  public RunnerOptions testingFailover(@Nullable FailoverFaults faults) {
    return new RunnerOptions(faults, stretches, timeIsUp, backsOff, choice, logsStates, probes);
  }

  /** Begins the main phase with stretches, if the cluster supports them. */
  public RunnerOptions drawingFrom(Function<ClusterView, Stretch.Source> source) {
    return new RunnerOptions(removals, source, timeIsUp, backsOff, choice, logsStates, probes);
  }

  /**
   * Ends the current stretch, and begins no other, once the test is true. From the second stretch
   * on, the driver asks it every few milliseconds.
   */
  public RunnerOptions endingStretchesWhen(BooleanSupplier test) {
    return new RunnerOptions(removals, stretches, test, backsOff, choice, logsStates, probes);
  }

  /** Lowers the clients' rate while a stretch waits for a long deadline. */
  public RunnerOptions backingOff() {
    return new RunnerOptions(removals, stretches, timeIsUp, true, choice, logsStates, probes);
  }

  /** Sends only the chosen operations, if there is a choice. */
  public RunnerOptions sendingOnly(@Nullable OperationChoice operations) {
    return new RunnerOptions(
        removals, stretches, timeIsUp, backsOff, operations, logsStates, probes);
  }

  /** Keeps the {@linkplain Runner#stateChanges changes in the nodes' states}. */
  public RunnerOptions loggingStates() {
    return new RunnerOptions(removals, stretches, timeIsUp, backsOff, choice, true, probes);
  }

  /** Measures outages with these probes, if there are any. */
  public RunnerOptions probing(OutageProbes.@Nullable Source source) {
    return new RunnerOptions(removals, stretches, timeIsUp, backsOff, choice, logsStates, source);
  }
}
