package dev.assay.engine;

import dev.assay.checker.history.Entry;
import dev.assay.checker.verdict.Verdict;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.system.Claims;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.SystemProvider;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.FaultFit;
import dev.assay.nemesis.FaultKinds;
import dev.assay.nemesis.OfferedActions;
import dev.assay.nemesis.RandomPlan;
import dev.assay.virtual.cluster.NodeJvms;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A way to host nodes. Implementations are immutable and are called from any thread. */
public interface Backend {
  /** Its name in {@code --cluster} and {@code run.json}. */
  String name();

  /** The actions that it supports on this machine, and why it lacks others. */
  Capabilities capabilities(RunSpec.Own own);

  /** The version of the servers that a test starts; empty if unknown. */
  String version(TestDefinition test);

  /**
   * Checks that a run is possible, removes what killed runs left in {@code out}, and adapts the
   * clients to nodes that are already running. Starts no node and writes no file.
   */
  default TestDefinition prepare(TestDefinition test, Path out, RunListener listener)
      throws IOException, InterruptedException {
    return test;
  }

  /** Starts the nodes, records the history, and stops them. */
  Sequel record(Recording recording) throws IOException, InterruptedException;

  /** The work that depends on the check of a history. */
  interface Sequel {
    /** Adds files that explain a counterexample, before the report is written. */
    default void explain(List<Entry> evidence) {}

    /** Keeps or deletes the nodes' data, after the report is written. */
    default void cleanUp(Verdict verdict) throws IOException, InterruptedException {}
  }

  /** The ways to control a run that only some backends offer. */
  enum Feature {
    SCHEDULES,
    EARLY_STOP,
    EXPLORATION,
    STRETCHES,
    /** A seed repeats a run exactly. */
    EXACT_REPLAY,
    /** An exact run depends on the user's variables too, which a replay restores. */
    RECORDED_ENVIRONMENT,
    /** Disk faults and crash states need no FUSE. */
    UNMOUNTED_DISKS,
    /** Cues can wait for single messages and disk calls. */
    NODE_EVENTS
  }

  boolean supports(Feature feature);

  /** Which of a run's settings rules out stretches here, as a reason; empty if none does. */
  default Optional<String> againstStretches(RunSpec spec) {
    return Optional.empty();
  }

  /** This backend as an optional interface that it implements, or else {@code usual}. */
  default <T> T as(Class<T> type, T usual) {
    return type.isInstance(this) ? type.cast(this) : usual;
  }

  /** Whether the nodes are simulated, and no programs. */
  default boolean deterministic() {
    return false;
  }

  /** The rate of a run without {@code --rate}, which would have this one elsewhere. */
  default double rate(double usual) {
    return usual;
  }

  /** This backend, for other runs in the environment of an earlier one. */
  default Backend resembling(RunDescription run) {
    return this;
  }

  /** Whether a replay draws the run's faults from its seed again, instead of reading its plan. */
  default boolean drawsAgain(RunDescription run) {
    return false;
  }

  /** This backend, for a run that is compared with an earlier one, despite these changes. */
  default Backend replaying(RunDescription run, RunFiles files, List<String> changes)
      throws IOException {
    return this;
  }

  default ReplayOverrides variation() {
    return ReplayOverrides.NONE;
  }

  /** Decides what the JVMs of a run's nodes do about a class-data archive. It may block. */
  @FunctionalInterface
  interface Archives {
    NodeJvms of(RunSpec spec, RunListener listener) throws IOException, InterruptedException;
  }

  /** This backend with that source, if it uses archives. */
  default Backend withArchives(Archives source) {
    return this;
  }

  /** This backend with another variation. Throws {@code UsageException} if it has none. */
  default Backend with(ReplayOverrides other) {
    throw new UsageException(
        "only a run with --cluster virtual can be stopped, not one with " + name());
  }

  /**
   * The backend's own form of a built-in or user-{@code supplied} system, if it needs one. Throws
   * {@code UsageException} if it cannot host the system.
   */
  default Optional<SystemProvider> embeddedSystem(String name, boolean supplied) {
    return Optional.empty();
  }

  /** The run with its fault timing, and the fault kinds that it has time for. */
  default RunSpec fitted(FaultFit fit, RunSpec spec, List<String> words, FaultPolicy usual) {
    return fit.applied(spec, words, usual);
  }

  /** Adds the settings that the backend draws from the seed. */
  default RunSpec completed(RunSpec spec) {
    return spec;
  }

  /** Why {@code --cluster} cannot select it; empty if it can. */
  default String notSelectable() {
    return "";
  }

  /** Why it does not work on this machine at all; empty if it does. May take a second. */
  default String unavailable() {
    return "";
  }

  /** Whether the harness can break the links between a system's nodes. */
  default boolean controlsLinks(SystemDefinition tested) {
    return !tested.server().launcher().ports().peers().isEmpty();
  }

  /** Whether the harness starts the nodes, so that all their data belongs to the run. */
  default boolean startsNodes() {
    return true;
  }

  /** Whether it can run a user-supplied system. */
  default boolean runs(SystemDefinition supplied, Map<String, String> settings) {
    return true;
  }

  /** What this machine lacks to start the system's nodes; empty if nothing. */
  default String missing(SystemDefinition system, Map<String, String> settings) {
    return "";
  }

  /** The fault plan drawn from a run's seed. */
  default List<PlannedFault> plan(RunSpec spec, NodeGroups groups) {
    return RandomPlan.draw(
        spec.faults(),
        groups,
        Duration.ofMillis(spec.timeLimitMillis()),
        new Seed(spec.seed()).fork("plan"),
        List.of(),
        true,
        spec.faultPolicy());
  }

  /** The kinds whose absence a test with default faults reports, each with the reason. */
  default Map<String, String> omittedByDefault(TestDefinition test) {
    return Map.of();
  }

  /** The faults available for a system here. */
  default FaultKinds.Means means(
      SystemDefinition tested, Map<String, String> settings, RunSpec.Own own) {
    List<String> actions =
        tested.server().actions().stream().map(each -> ActionNames.kind(each.name())).toList();
    FaultKinds.Means main =
        groupMeans(tested, settings, own).with(new OfferedActions(actions, startsNodes()));
    List<FaultKinds.Group> others = new ArrayList<>();
    for (NodeGroup group : tested.otherGroups()) {
      FaultKinds.Means means =
          groupMeans(new SystemDefinition(group.server(), tested.clients()), group.settings(), own);
      others.add(new FaultKinds.Group(group.name(), group.count(), group.side(), means));
    }
    return others.isEmpty() ? main : main.withGroups(tested.name(), others);
  }

  private FaultKinds.Means groupMeans(
      SystemDefinition tested, Map<String, String> settings, RunSpec.Own own) {
    Capabilities here = capabilities(own);
    Capabilities can =
        Sharding.of(tested)
            .map(shards -> shards.capabilities(here))
            .orElse(Sharding.withChanges(here, 1));
    Map<ActionKind, String> why = NodeVersions.unsupportedActions(settings, tested.server());
    // Advice about the server alone is useless if the cluster cannot inject the fault either.
    can.lacking()
        .forEach(
            (kind, lack) -> why.computeIfPresent(kind, (_, first) -> first + "; also, " + lack));
    can = can.without(why).without(lackingOfClients(tested));
    Claims claims = tested.claims();
    FaultPolicy usual =
        FaultFit.usual(claims.pacesFaults() ? claims.failoverMillis() : 0, claims.keepsData());
    boolean peers = controlsLinks(tested);
    return new FaultKinds.Means(
        can.actions(),
        can.lacking(),
        peers,
        tested.server().probe().reportsLeader(),
        !tested.clients().followsLeader(),
        usual,
        claims.powerLoss(),
        "",
        List.of());
  }

  /** The faults of clients that this system rules out, each with the reason. */
  private static Map<ActionKind, String> lackingOfClients(SystemDefinition tested) {
    Map<ActionKind, String> why = new TreeMap<>();
    if (!tested.clients().arePrograms()) {
      Stream.of(ActionKind.CLIENT_PAUSE, ActionKind.CLIENT_KILL, ActionKind.CLIENT_CLOCK_JUMP)
          .forEach(kind ->
              why.put(
                  kind,
                  "it needs a client program (--file or --client); a built-in client can get"
                      + " client-cut"));
    }
    if (!tested.server().lease().isClaimed()) {
      ActionKind.on(FaultKind.Track.CLIENTS)
          .forEach(kind -> why.put(kind, "the system claims no lease (docs/reference/leases.md)"));
    }
    return why;
  }
}
