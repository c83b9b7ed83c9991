package dev.assay.lab;

import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.judge.Judge;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.runner.Runner.RunParts;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Workload;
import dev.assay.nemesis.FaultKinds;
import dev.assay.nemesis.PlannedNemesis;
import dev.assay.nemesis.RingCluster;
import dev.assay.server.bug.SeededBug;
import dev.assay.simulator.Ensemble;
import dev.assay.simulator.Invariants;
import dev.assay.simulator.SimCluster;
import dev.assay.simulator.SimRing;
import dev.assay.simulator.Traffic;
import dev.assay.simulator.World;
import dev.assay.simulator.WorldSettings;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One run of the reference server on virtual time: all of it follows from its {@link RunSpec}. */
public final class Simulation {
  private static final long SECOND = 1_000_000_000L;

  /** What the reference server declares, for disks that sync within a few milliseconds. */
  private static final long RECOVERY_MILLIS = 20_000;

  /** So many syncs of a slow disk it may take longer. */
  private static final long RECOVERY_SYNCS = 80;

  /** No run takes as long as this, in simulated time. */
  private static final long END = 300 * SECOND;

  private Simulation() {}

  /**
   * What came of it.
   *
   * @param invariants what was broken inside, whatever clients saw; one sentence each
   * @param traceHash equal for two runs that did the same in the same order
   * @param moments how often each protocol moment was seen
   */
  public record Result(
      RunSpec spec,
      List<PlannedFault> plan,
      List<Entry> history,
      Judgement judgement,
      List<String> invariants,
      long traceHash,
      SortedMap<String, Long> moments,
      long simulatedNanos) {
    public Result {
      plan = List.copyOf(plan);
      history = List.copyOf(history);
      invariants = List.copyOf(invariants);
    }
  }

  /** Whether the world's inner invariants are looked at, besides the history. */
  public enum Inside {
    WATCHED,
    IGNORED
  }

  /** Runs it to its end, with the plan that its seed gives. */
  public static Result run(RunSpec spec) {
    return run(spec, FaultPlans.of(spec), Inside.WATCHED);
  }

  /** Runs it to its end, with a plan. */
  public static Result run(RunSpec spec, List<PlannedFault> plan, Inside inside) {
    return run(spec, plan, inside, world(spec), Traffic.unheard());
  }

  /**
   * Runs it once more, and listens to what the nodes tell each other, without heartbeats.
   *
   * @param moments near which it listens, in nanoseconds of the history
   * @param reachNanos how far before and after
   * @throws IllegalStateException when the run does not do the same again, which all runs must
   */
  public static List<Traffic.Transfer> traffic(Result result, List<Long> moments, long reachNanos) {
    Traffic traffic = new Traffic(moments, reachNanos);
    World world = world(result.spec());
    var _ = play(result.spec(), result.plan(), Inside.WATCHED, world, traffic);
    if (world.traceHash() != result.traceHash()) {
      throw new IllegalStateException(
          "seed %d does not do the same again: trace hash %016x, and then %016x"
              .formatted(result.spec().seed(), result.traceHash(), world.traceHash()));
    }
    return traffic.transfers();
  }

  /** The same, with everything that happens in the world told as lines of text. */
  public static Result traced(RunSpec spec, Consumer<String> lines) {
    World world = world(spec);
    world.traceTo(lines);
    return run(spec, FaultPlans.of(spec), Inside.WATCHED, world, Traffic.unheard());
  }

  private static World world(RunSpec spec) {
    return new World(new Seed(spec.seed()).fork("world").fork(RandomSimulation.salt(spec)));
  }

  private static Result run(
      RunSpec spec, List<PlannedFault> plan, Inside inside, World world, Traffic traffic) {
    Played played = play(spec, plan, inside, world, traffic);
    Judgement judgement =
        Judge.judge(
            played.history(), WorkloadCheckers.of(spec.workload()).orElseThrow(), Limits.DEFAULT);
    return new Result(
        spec,
        plan,
        played.history(),
        judgement,
        played.broken(),
        world.traceHash(),
        played.moments(),
        world.now());
  }

  /** A run that is not judged yet. */
  private record Played(
      List<Entry> history,
      List<String> broken,
      SortedMap<String, Long> moments,
      List<Long> answers) {}

  /** Runs it, and says how many requests each ensemble has answered. */
  public static List<Long> answers(RunSpec spec) {
    return play(spec, FaultPlans.of(spec), Inside.IGNORED, world(spec), Traffic.unheard())
        .answers();
  }

  private static Played play(
      RunSpec spec, List<PlannedFault> plan, Inside inside, World world, Traffic traffic) {
    int ring = RingRuns.ensembles(spec.settings());
    Map<Ensemble, Invariants> watched = new LinkedHashMap<>();
    for (int index = 0; index < Math.max(1, ring); index++) {
      Invariants invariants = new Invariants(inside == Inside.WATCHED);
      Seed seed = index == 0 ? world.seed() : world.seed().fork("ensemble").fork(index);
      watched.put(
          RandomSimulation.world(spec).ensemble(world, seed, spec.nodes(), bugs(spec), invariants),
          invariants);
    }
    List<Ensemble> ensembles = List.copyOf(watched.keySet());
    if (FaultKinds.actions(spec.faults()).contains(ActionKind.UPGRADE)) {
      ensembles.getFirst().beOld();
    }
    ensembles.getFirst().listen(traffic);
    Driven driven = driven(spec, ensembles);
    watched.forEach((ensemble, invariants) -> invariants.watch(ensemble));
    List<Entry> history = drive(spec, plan, world, driven.cluster, driven.sessions);
    List<String> broken = new ArrayList<>();
    SortedMap<String, Long> moments = new TreeMap<>();
    watched.forEach((ensemble, invariants) -> {
      invariants.end(ensemble);
      broken.addAll(invariants.broken());
      ensemble.moments().forEach((moment, times) -> moments.merge(moment, times, Long::sum));
    });
    return new Played(history, broken, moments, ensembles.stream().map(Ensemble::answers).toList());
  }

  private record Driven(Cluster cluster, Coordination.Factory sessions) {}

  private static Driven driven(RunSpec spec, List<Ensemble> ensembles) {
    Ensemble first = ensembles.getFirst();
    if (RingRuns.ensembles(spec.settings()) == 0) {
      SimCluster cluster = new SimCluster(first);
      return new Driven(cluster, cluster);
    }
    SimRing ring = new SimRing(ensembles, bugs(spec));
    return new Driven(new RingCluster(ring, first.world(), ensembles.size(), ring::move), ring);
  }

  private static List<Entry> drive(
      RunSpec spec,
      List<PlannedFault> plan,
      World world,
      Cluster cluster,
      Coordination.Factory sessions) {
    Workload workload = RingRuns.workload(spec, "run");
    List<Entry> history = new ArrayList<>();
    RunParts parts =
        new RunParts(
            spec,
            plan,
            world,
            cluster,
            new PlannedNemesis(cluster, world),
            workload,
            (_, node) -> workload.client(sessions.open(node)),
            history::add);
    CompletableFuture<RunCompletion> end =
        new Runner(parts, RunnerSettings.of(spec.timeLimitMillis(), recoveryMillis(spec))).start();
    if (!world.runUntil(END, end::isDone)) {
      throw new IllegalStateException("seed " + spec.seed() + ": the run has no end");
    }
    end.join();
    return history;
  }

  private static long recoveryMillis(RunSpec spec) {
    long micros = RandomSimulation.number(spec, WorldSettings.SYNC_MICROS, 0);
    return RECOVERY_MILLIS + RECOVERY_SYNCS * micros / 1_000;
  }

  private static Set<SeededBug> bugs(RunSpec spec) {
    Set<SeededBug> bugs = EnumSet.noneOf(SeededBug.class);
    if (!spec.bug().isEmpty()) {
      bugs.add(SeededBug.of(spec.bug()));
    }
    return bugs;
  }
}
