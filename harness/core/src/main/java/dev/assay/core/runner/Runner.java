package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Disconnection;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Overrun;
import dev.assay.checker.invariant.CatchUpTracker;
import dev.assay.checker.situation.OutageMeter;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.recording.ClusterEvents;
import dev.assay.core.run.HistorySink;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.TracedEvent;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Driver;
import dev.assay.core.spi.Nemesis;
import dev.assay.core.spi.Workload;
import dev.assay.core.steer.HoldsLeases;
import dev.assay.core.view.ClusterView;
import dev.assay.core.view.Programs;
import dev.assay.core.view.StateLog;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Executes one run, from starting the cluster to the final reads; {@link #begin} shows its course.
 * Every wait has a deadline.
 */
public final class Runner implements Execution {
  private final RunParts parts;
  private final RunContext context;
  private final RunnerTasks turns;
  private final Journal journal;
  private final ClusterEvents events;
  private final StatusWatch watch;
  private final @Nullable StateLog states;
  private final @Nullable OutageProbes probes;
  private final CompletableFuture<RunCompletion> ended = new CompletableFuture<>();

  private final SetUpPhase setUp;
  private final MainPhase main;
  private final HealingPhase healing;
  private final RecoveryPhase recovery;
  private final FinalPhase finalReads;

  private State state = State.WAITING;
  private Phase current;
  private boolean struck;
  private boolean cutShort;

  private enum State {
    WAITING,
    RUNNING,
    INTERRUPTED,
    OVER
  }

  public Runner(RunParts parts, RunnerSettings settings, RunnerOptions options) {
    this.parts = parts;
    this.turns = new RunnerTasks(parts.driver(), this::crashed);
    this.journal = new Journal(parts.driver(), this::record);
    this.events = new ClusterEvents(parts.cluster(), turns, journal::event);
    ClusterView view = new ClusterView(turns, parts.cluster());
    this.watch = new StatusWatch(view, journal);
    var catchUp = new CatchUpTracker(settings.invariants().catchesUp(), settings.recoveryNanos());
    StateRecorder.attach(view, journal, settings.invariants(), catchUp::needsAnswer);
    WorkloadTracker tracker =
        parts.workload() instanceof WorkloadTracker.Source source
            ? source.tracker()
            : WorkloadTracker.NONE;
    this.context = new RunContext(parts, settings, options, turns, journal, view, watch, tracker);

    this.main = new MainPhase(context);
    this.setUp = new SetUpPhase(context, main, this::notStarted);
    this.healing = new HealingPhase(context, main);
    this.recovery = new RecoveryPhase(context, main);
    this.finalReads = new FinalPhase(context, main, recovery, catchUp);
    this.current = setUp;
    main.faults().listen(this::reported);
    this.states = options.logsStates() ? new StateLog(view) : null;
    OutageProbes.Source source = options.probes();
    this.probes =
        source == null ? null : new OutageProbes(source, turns, journal, parts.cluster().nodes());
  }

  /** The course of a run, with the events that mark it in the history. */
  private void begin() {
    state = State.RUNNING;
    describeRun(); // "run"
    events.listen(this::nodeEvent);
    List<Phase> phases =
        List.of(
            setUp, // The nodes start; "phase set-up"; the workload's set-up succeeds on each.
            main, // "phase main"; clients and faults run until the time limit.
            healing, // The active faults end.
            recovery, // "healed"; every node answers a probe in time; "serving".
            finalReads); // "phase final"; every node is read, and has caught up.
    runInOrder(phases.iterator(), () -> end(new RunCompletion.Completed())); // "end"
  }

  private void runInOrder(Iterator<Phase> phases, Runnable done) {
    if (!phases.hasNext()) {
      done.run();
      return;
    }
    ClientStage earlier = current.clients;
    current = phases.next();
    current.enter(earlier, () -> runInOrder(phases, done));
  }

  @Override
  public CompletableFuture<RunCompletion> start() {
    turns.post(this::begin);
    return ended;
  }

  /**
   * Aborts the run: records open operations as unknown and heals active faults, leaving a complete
   * history up to this point. A second call skips the wait for healing. Thread-safe.
   */
  @Override
  public void cancel() {
    turns.post(this::interrupt);
  }

  @Override
  public void enough() {
    turns.post(main::stop);
  }

  @Override
  public void note(Actor actor, String event, Map<String, Object> value) {
    turns.post(() -> journal.event(actor, event, value));
  }

  @Override
  public long mostOvertimeNanos() {
    RunnerSettings settings = context.settings();
    long lease = settings.lease().nanos();
    long ofLocks =
        lease == 0 ? 0 : 2 * settings.recoveryNanos() + (parts.spec().concurrency() + 2) * lease;
    return MainPhase.OPEN_NANOS + main.mostOvertimeNanos() + ofLocks;
  }

  /** The plan with the faults that the run drew or added. Call after the run has ended. */
  public List<PlannedFault> plan() {
    return main.plan();
  }

  /** Empty unless the options {@linkplain RunnerOptions#loggingStates log them}. Thread-safe. */
  public List<TracedEvent> stateChanges() {
    return states == null ? List.of() : states.changes();
  }

  private void describeRun() {
    Map<String, Object> description = RunEvent.fields(parts, context.settings(), context.view());
    main.describe(description);
    if (probes != null) {
      description.put(OutageMeter.PROBES, true);
    }
    journal.event("run", description);
    if (parts.cluster().learnsVoters() && !context.view().nonVoters().isEmpty()) {
      watch.votersChanged();
    }
  }

  private void record(Entry entry) {
    parts.sink().append(entry);
    OperationChoice choice = context.options().choice();
    if (choice != null) {
      choice.accept(entry);
    }
    main.accept(entry);
    finalReads.accept(entry);
    if (probes != null) {
      probes.accept(entry);
    }
    if (main.isRunning() || healing.isActive()) {
      recovery.accept(entry);
    }
  }

  private void reported(Interpreter.Reported answer) {
    struck |= answer.report().proven();
    if (answer.report().healFailed()) {
      // The verdict can no longer be valid, so finish soon and report what is still broken.
      recovery.expectFailure();
      main.stop();
    }
  }

  private void nodeEvent(Cluster.NodeEvent event) {
    journal.event(new Actor.Node(event.node()), event.kind(), event.toValue());
    boolean fatal = event.kind().equals(Disconnection.EVENT) || event.kind().equals(Overrun.EVENT);
    if (fatal && state != State.INTERRUPTED) {
      cutShort = true;
      interrupt();
    }
    if (event.kind().equals(Events.DIED)) {
      died(event);
    }
  }

  private void died(Cluster.NodeEvent event) {
    context.view().died(event.node());
    if (!event.provoked()) {
      main.crashed(event.node());
      recovery.giveUpIfDead();
    }
    // A scripted run ends once a node is permanently dead, instead of waiting for deadlines.
    if (main.isScripted()) {
      if (!event.provoked()) {
        main.stop();
      }
      recovery.giveUpIfDead();
    }
  }

  /** After a fault that struck during the start and was healed, this is a failed recovery. */
  private void notStarted(String problem) {
    if (!struck || !main.faults().isIdle()) {
      end(new RunCompletion.NotStarted(problem));
      return;
    }
    journal.event("healed", Map.of());
    journal.event(Events.NOT_SERVING, Map.of("the cluster", problem));
    end(new RunCompletion.Completed());
  }

  private void interrupt() {
    if (state == State.INTERRUPTED || state == State.WAITING) {
      end(new RunCompletion.Interrupted());
      return;
    }
    state = State.INTERRUPTED;
    current.interrupt();
    main.cancel();
    watch.stop();
    if (current.clients != null) {
      current.clients.abandon("interrupted");
    }
    main.abandonResidents("interrupted");
    journal.event("interrupted", Map.of());
    turns.after(context.settings().interruptNanos(), () -> end(new RunCompletion.Interrupted()));
    main.faults().healAll(() -> end(new RunCompletion.Interrupted()));
  }

  private void end(RunCompletion end) {
    state = State.OVER;
    events.finish();
    if (end instanceof RunCompletion.Completed) {
      // A history without this event is truncated, and must not pass for a complete run.
      journal.event("end", Map.of("entries", journal.entries()));
    }
    closeAll();
    ended.complete(cutShort ? new RunCompletion.CutShort() : end);
  }

  private void crashed(Throwable e) {
    state = State.OVER;
    try {
      closeAll();
    } finally {
      ended.completeExceptionally(e);
    }
  }

  private void closeAll() {
    turns.end();
    watch.stop();
    main.closeLastingClients();
    if (probes != null) {
      probes.close();
    }
    current.closeClients();
  }

  /**
   * The components of a run. The caller owns the cluster and the sink: the runner starts the former
   * and writes to the latter, but closes neither.
   */
  public record RunParts(
      RunSpec spec,
      List<PlannedFault> plan,
      Driver driver,
      Cluster cluster,
      Function<ClusterView, Nemesis> nemesis,
      Workload workload,
      Client.Factory clients,
      HistorySink sink) {
    public RunParts {
      plan = List.copyOf(plan);
    }

    Programs programs() {
      int pinned = cluster.clientsFollowLeader() ? 1 : cluster.nodes().size();
      return Programs.of(spec.concurrency(), HoldsLeases.shareIn(workload), pinned);
    }
  }

  /** How a run ended. The checkers decide whether the system kept its guarantees. */
  public sealed interface RunCompletion {
    /** All phases ran. */
    record Completed() implements RunCompletion {}

    record Interrupted() implements RunCompletion {}

    /** A host was disconnected or a bound was exceeded. The history so far can be checked. */
    record CutShort() implements RunCompletion {}

    /** The cluster did not start, or never served. */
    record NotStarted(String reason) implements RunCompletion {}
  }
}
