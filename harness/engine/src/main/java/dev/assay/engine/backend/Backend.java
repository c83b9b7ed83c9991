package dev.assay.engine.backend;

import dev.assay.checker.history.Entry;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.core.fault.NodeGroups;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.ChosenRun;
import dev.assay.engine.RingRuns;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.UsageException;
import dev.assay.engine.system.Systems;
import dev.assay.nemesis.FaultFit;
import dev.assay.nemesis.FaultKinds;
import dev.assay.nemesis.Schedule;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A kind of cluster. Implementations hold no state and are called from any thread. */
public interface Backend {
  /** Its name in {@code --cluster} and {@code run.json}. */
  String name();

  /** The actions that it supports on this machine, and why it lacks others. */
  Capabilities capabilities(RunSpec.Own own);

  /**
   * Checks that a run is possible, and removes what killed runs left in {@code out}. Starts no node
   * and writes no file.
   */
  Prepared prepare(ChosenRun chosen, Path out, RunListener listener)
      throws IOException, InterruptedException;

  /**
   * A run that is ready to start. {@code spec} includes the settings that the backend draws, {@code
   * system} is null in the simulator, and the system's {@code version} is empty if unknown.
   */
  record Prepared(RunSpec spec, @Nullable SystemDefinition system, String version, Opener opener) {}

  /** Opens the cluster of one run. Called once. */
  interface Opener {
    /** The history's time 0 is the start of {@code clock}. */
    Stage open(RunFiles files, Stopwatch clock) throws IOException, InterruptedException;
  }

  /** Whether it runs the reference server on virtual time, so that a seed repeats a run exactly. */
  default boolean simulated() {
    return false;
  }

  /** Why {@code --cluster} cannot select it; empty if it can. */
  default String notSelectable() {
    return "";
  }

  /**
   * Records a run's history, by default in this process. Returns a callback that adds files to
   * explain a counterexample.
   */
  default Consumer<List<Entry>> record(Run.Recording recording)
      throws IOException, InterruptedException {
    return recording.here();
  }

  /**
   * Called after a run is checked, if its nodes' files are elsewhere: fetches their {@code data}.
   */
  default void collect(RunSpec spec, boolean data, RunListener listener)
      throws IOException, InterruptedException {}

  /** Why it does not work on this machine at all; empty if it does. May take a second. */
  default String unavailable() {
    return "";
  }

  /** Whether the harness can break the links between a system's nodes. */
  default boolean controlsLinks(@Nullable SystemDefinition tested) {
    return tested == null || !tested.server().launcher().ports().peers().isEmpty();
  }

  /** Whether it can run a user-supplied system. */
  default boolean runs(SystemDefinition brought, Map<String, String> settings) {
    return true;
  }

  /** What this machine lacks to start the system's nodes; empty if nothing. */
  default String missing(SystemDefinition system, Map<String, String> settings) {
    return "";
  }

  /** The fault plan drawn from a run's seed. */
  default List<PlannedFault> plan(RunSpec spec, NodeGroups groups) {
    return Schedule.draw(
        spec.faults(),
        groups,
        Duration.ofMillis(spec.timeLimitMillis()),
        new Seed(spec.seed()).fork("plan"),
        List.of(),
        true,
        spec.faultPolicy());
  }

  /** The faults available for a system here; null means the default reference server. */
  default FaultKinds.Means means(
      @Nullable SystemDefinition tested, Map<String, String> settings, RunSpec.Own own) {
    FaultKinds.Means main = groupMeans(tested, settings, own);
    if (tested == null || tested.otherGroups().isEmpty()) {
      return main;
    }
    List<FaultKinds.Group> others = new ArrayList<>();
    for (NodeGroup group : tested.otherGroups()) {
      FaultKinds.Means means =
          groupMeans(new SystemDefinition(group.server(), tested.clients()), group.settings(), own);
      others.add(new FaultKinds.Group(group.name(), group.count(), group.side(), means));
    }
    return main.withGroups(tested.name(), others);
  }

  private FaultKinds.Means groupMeans(
      @Nullable SystemDefinition tested, Map<String, String> settings, RunSpec.Own own) {
    Capabilities can =
        UsageException.unlessGiven(() -> RingRuns.capabilities(capabilities(own), settings));
    FaultPolicy usual = FaultPolicy.DEFAULT;
    if (tested != null) {
      can = can.without(NodeVersions.unsupportedActions(settings, tested.server()));
      // Built-in systems' plans ignore their settings, so that seeds keep their meaning.
      long failover = Systems.isBuiltIn(tested) ? 0 : tested.claims().failoverMillis();
      usual = FaultFit.usual(failover, tested.claims().keepsData());
    }
    boolean peers = controlsLinks(tested);
    return new FaultKinds.Means(
        can.actions(),
        can.lacking(),
        peers,
        tested == null || tested.server().probe().reportsLeader(),
        tested == null || !tested.clients().followsLeader(),
        usual);
  }
}
