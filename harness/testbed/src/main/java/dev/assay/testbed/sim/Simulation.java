package dev.assay.testbed.sim;

import dev.assay.checker.history.Entry;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.HistorySink;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.Runner;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.runner.RunnerSettings;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Coordination;
import dev.assay.engine.Run;
import dev.assay.engine.Stage;
import dev.assay.engine.TestDefinition;
import dev.assay.nemesis.FaultKinds;
import dev.assay.nemesis.RingCluster;
import dev.assay.report.history.NodeMessage;
import dev.assay.server.bug.SeededBug;
import dev.assay.simulator.Ensemble;
import dev.assay.simulator.Invariants;
import dev.assay.simulator.MemberChanges;
import dev.assay.simulator.MessageRecorder;
import dev.assay.simulator.SimCluster;
import dev.assay.simulator.SimRing;
import dev.assay.simulator.World;
import dev.assay.simulator.WorldSettings;
import dev.assay.testbed.RingRuns;
import dev.assay.workloads.BuiltInWorkload;
import dev.assay.workloads.Workloads;
import java.io.IOException;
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

/** One run of the reference server on virtual time, fully determined by its {@link RunSpec}. */
public final class Simulation implements Stage {
  /** The reference server's declared recovery time, for disks that sync in a few milliseconds. */
  public static final long RECOVERY_MILLIS = 20_000;

  /** On a slow disk, recovery may take this many syncs longer. */
  private static final long RECOVERY_SYNCS = 80;

  /** The last stretch or a fault of clients may overrun, and later faults still need their time. */
  private static final long GRACE_MILLIS = 30_000;

  /** No run outlasts its time limit by this much simulated time. */
  private static final long OVERTIME_NANOS = 300_000_000_000L;

  private final RunSpec spec;
  private final List<PlannedFault> plan;
  private final World world;
  private final Map<Ensemble, Invariants> ensembles = new LinkedHashMap<>();

  /**
   * The outcome of an in-memory run.
   *
   * @param plan the faults that were executed, including the stretches that the run drew
   * @param invariants the violated internal invariants, one sentence each
   * @param traceHash equal for two runs with the same events in the same order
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
      long simulatedNanos) {}

  /** Whether the server's internal invariants are checked, besides the history. */
  public enum Inside {
    WATCHED,
    IGNORED
  }

  private Simulation(
      RunSpec spec,
      List<PlannedFault> plan,
      Inside inside,
      MessageRecorder recorder,
      Consumer<World> setUp) {
    this.spec = spec;
    this.plan = plan;
    this.world = new World(new Seed(spec.seed()).fork("world").fork(RandomSimulation.salt(spec)));
    setUp.accept(world);
    for (int index = 0; index < Math.max(1, RingRuns.ensembles(spec.settings())); index++) {
      Invariants invariants = new Invariants(inside == Inside.WATCHED);
      Seed seed = index == 0 ? world.seed() : world.seed().fork("ensemble").fork(index);
      ensembles.put(
          RandomSimulation.world(spec).ensemble(world, seed, spec.nodes(), bugs(), invariants),
          invariants);
    }
    Ensemble first = ensembles.keySet().iterator().next();
    if (FaultKinds.actions(spec.faults()).contains(ActionKind.UPGRADE)) {
      first.beOld();
    }
    first.listen(recorder);
    if (RandomSimulation.world(spec).reconfigures()) {
      MemberChanges.start(
          first,
          1_000_000
              * RandomSimulation.number(
                  spec, RandomSimulation.FAULT_MILLIS, spec.timeLimitMillis()));
    }
  }

  /** The stage of a run that writes files. */
  public static Simulation of(TestDefinition test) {
    return new Simulation(
        test.spec(), test.faults().plan(), Inside.WATCHED, MessageRecorder.none(), _ -> {});
  }

  /** Runs in memory, with the plan drawn from the seed. */
  public static Result run(RunSpec spec) {
    return run(spec, FaultPlans.of(spec), Inside.WATCHED);
  }

  /** Runs in memory, on the seed's plan or a recorded one. */
  public static Result run(RunSpec spec, List<PlannedFault> plan, Inside inside) {
    return new Simulation(spec, plan, inside, MessageRecorder.none(), _ -> {}).result();
  }

  /** Whether a run on this plan draws stretches: only a run on the seed's own plan does. */
  public static boolean drawsStretches(RunSpec spec, List<PlannedFault> plan) {
    return !spec.faultPolicy().swarm().isEmpty() && plan.equals(FaultPlans.of(spec));
  }

  /**
   * The plan on which a recorded run repeats exactly. Drawn stretches end by the clock, and
   * recorded ones do not, so this is the seed's plan if a trial run on it draws the recorded
   * faults. Otherwise, such as after shrinking, it is the recorded plan.
   */
  public static List<PlannedFault> repeating(RunSpec spec, List<PlannedFault> recorded) {
    if (spec.faultPolicy().swarm().isEmpty()) {
      return recorded;
    }
    List<PlannedFault> seeded = FaultPlans.of(spec);
    Simulation trial =
        new Simulation(spec, seeded, Inside.IGNORED, MessageRecorder.none(), _ -> {});
    return trial.play(_ -> {}).equals(recorded) ? seeded : recorded;
  }

  /** Runs in memory, and prints each event of the world as a line. */
  public static Result traced(RunSpec spec, Consumer<String> lines) {
    Consumer<World> tracing = world -> world.traceTo(lines);
    return new Simulation(
            spec, FaultPlans.of(spec), Inside.WATCHED, MessageRecorder.none(), tracing)
        .result();
  }

  /** Runs in memory, and returns how many requests each ensemble has answered. */
  public static List<Long> answers(RunSpec spec) {
    Simulation run =
        new Simulation(spec, FaultPlans.of(spec), Inside.IGNORED, MessageRecorder.none(), _ -> {});
    run.play(_ -> {});
    return run.ensembles.keySet().stream().map(Ensemble::answers).toList();
  }

  /**
   * Repeats a run and records the messages between its nodes, except heartbeats, within {@code
   * reachNanos} of the history times in {@code moments}. Throws {@code IllegalStateException} if
   * the repetition diverges.
   */
  public static List<MessageRecorder.Transfer> traffic(
      RunSpec spec, List<PlannedFault> plan, long traceHash, List<Long> moments, long reachNanos) {
    MessageRecorder recorder = new MessageRecorder(moments, reachNanos);
    Simulation again = new Simulation(spec, plan, Inside.WATCHED, recorder, _ -> {});
    again.play(_ -> {});
    if (again.world.traceHash() != traceHash) {
      throw new IllegalStateException(
          "seed %d is not deterministic: trace hash %016x, then %016x"
              .formatted(spec.seed(), traceHash, again.world.traceHash()));
    }
    return recorder.transfers();
  }

  @Override
  public Parts parts() {
    List<Ensemble> all = List.copyOf(ensembles.keySet());
    if (RingRuns.ensembles(spec.settings()) == 0) {
      SimCluster cluster = new SimCluster(all.getFirst());
      return parts(cluster, cluster);
    }
    SimRing ring = new SimRing(all, bugs());
    return parts(new RingCluster(ring, world, all.size(), ring::move), ring);
  }

  private Parts parts(Cluster cluster, Coordination.Factory sessions) {
    ensembles.forEach((ensemble, invariants) -> invariants.watch(ensemble));

    long syncMicros = RandomSimulation.number(spec, WorldSettings.SYNC_MICROS, 0);
    long recovery = RECOVERY_MILLIS + RECOVERY_SYNCS * syncMicros / 1_000;
    LeaseClaims lease = RandomSimulation.hasLeases(spec) ? SimCluster.LEASE : LeaseClaims.NONE;
    BuiltInWorkload workload =
        RingRuns.of(spec.settings())
            .map(ring -> ring.workload(spec))
            .orElseGet(() -> Workloads.named(spec.workload()))
            .with(spec.variety().features().chosen())
            .leasing(lease, recovery);
    Client.Factory clients = (_, node) -> workload.client(sessions.open(node), "run");
    long grace = spec.faultPolicy().swarm().isEmpty() && !lease.isClaimed() ? 0 : GRACE_MILLIS;
    RunnerSettings settings =
        RunnerSettings.of(spec.timeLimitMillis(), grace, recovery, -1)
            .withLease(lease, workload.holdsLeases());
    return new Parts(world, cluster, workload, clients, settings, false);
  }

  @Override
  public void execute(Runner runner) {
    CompletableFuture<RunCompletion> end = runner.start();
    if (!world.runUntil(spec.timeLimitMillis() * 1_000_000 + OVERTIME_NANOS, end::isDone)) {
      throw new IllegalStateException("seed " + spec.seed() + ": the simulated run never ended");
    }
    end.join();
    ensembles.forEach((ensemble, invariants) -> invariants.end(ensemble));
  }

  /** Writes the messages that nodes exchanged around the counterexample. */
  public void explain(List<Entry> evidence, RunFiles files) {
    if (evidence.isEmpty()) {
      return;
    }
    List<Long> moments = List.of(evidence.getFirst().time(), evidence.getLast().time());
    List<NodeMessage> messages = new ArrayList<>();
    for (MessageRecorder.Transfer each :
        traffic(spec, plan, world.traceHash(), moments, NodeMessage.NEAR_NANOS)) {
      Long arrived = each.arrived() == MessageRecorder.NEVER ? null : each.arrived();
      messages.add(new NodeMessage(each.from(), each.to(), each.sent(), arrived, each.text()));
    }
    OutputException.unlessWritten(
        files.folder(), () -> NodeMessage.write(messages, files.messages()));
  }

  private List<PlannedFault> play(HistorySink sink) {
    try {
      return drive(spec, spec.faults(), plan, !drawsStretches(spec, plan), sink);
    } catch (IOException | InterruptedException impossible) {
      throw new AssertionError("unexpected I/O error or interrupt in a simulated run", impossible);
    }
  }

  private Result result() {
    List<Entry> history = new ArrayList<>();
    List<PlannedFault> executed = play(history::add);
    List<String> broken = new ArrayList<>();
    SortedMap<String, Long> moments = new TreeMap<>();
    ensembles.forEach((ensemble, invariants) -> {
      broken.addAll(invariants.broken());
      ensemble.moments().forEach((moment, times) -> moments.merge(moment, times, Long::sum));
    });
    Judgement judgement = Run.check(Workloads.named(spec.workload()), history);
    return new Result(
        spec, executed, history, judgement, broken, world.traceHash(), moments, world.now());
  }

  private Set<SeededBug> bugs() {
    return spec.bug().isEmpty() ? Set.of() : EnumSet.of(SeededBug.of(spec.bug()));
  }
}
