package dev.assay.core.runner;

import dev.assay.checker.exercise.ErrorCounts;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Disconnection;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Overrun;
import dev.assay.checker.invariant.CatchUpTracker;
import dev.assay.checker.invariant.TermLag;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.generator.Generators;
import dev.assay.core.plan.FailoverFaults;
import dev.assay.core.plan.Stretch;
import dev.assay.core.recording.ClusterEvents;
import dev.assay.core.run.HistorySink;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Driver;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Nemesis;
import dev.assay.core.spi.Operation;
import dev.assay.core.spi.Workload;
import dev.assay.core.view.ClusterView;
import dev.assay.core.view.StateLog;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Executes one run, from starting the cluster to the final reads. Every wait has a deadline.
 *
 * <ul>
 *   <li>Set-up: event {@code run}. The cluster starts and serves, and the workload's set-up
 *       succeeds on every node (outside the history). Clients that are slow to open are opened.
 *   <li>Main phase: event {@code phase main}. Clients run, and faults are timed from the first
 *       operation. After the time limit, once failover is tested, no new operations start; open
 *       ones complete or time out.
 *   <li>Healing: the active faults end; event {@code healed}.
 *   <li>Recovery: nodes are polled until all serve, one leads, all are in the same epoch and a
 *       probe succeeds on each. Event {@code serving} follows, unless the system's guaranteed
 *       recovery time passes first (see {@link RecoveryClock}).
 *   <li>Final phase: event {@code phase final}. New processes, or the {@link Residents}, read every
 *       node. The run waits for any node that has yet to {@linkplain CatchUpTracker catch up};
 *       event {@code end}.
 * </ul>
 */
public final class Runner implements Execution {
  private static final long LOOK_NANOS = 50_000_000;

  /** The limit for the recovery, and for the final reads, once they can no longer succeed. */
  private static final long UNHEALED_WAIT_NANOS = 3_000_000_000L;

  /** How long the main phase waits for clients that are {@link SlowToOpen}. */
  private static final long OPEN_NANOS = 30_000_000_000L;

  /** The maximum number of keys read on each node in the final phase. */
  private static final int MOST_FINAL_KEYS = 500;

  private final RunParts parts;
  private final RunnerSettings settings;
  private final MainPhase main;
  private final RunnerTasks turns;
  private final Journal journal;
  private final ClusterEvents events;
  private final StatusWatch watch;

  private final WorkloadTracker tracker;
  private final RecoveryClock recovery;
  private final CatchUpTracker catchUp;
  private final TermLag termLag;
  private final ErrorCounts probeErrors = new ErrorCounts();
  private final ClusterView view;
  private final Interpreter faults;

  /** A scripted run ends once a node is permanently dead, instead of waiting for deadlines. */
  private final boolean scripted;

  private boolean struck;
  private boolean cutShort;
  private final KeysSeen keys = new KeysSeen();
  private final CompletableFuture<RunCompletion> ended = new CompletableFuture<>();
  private Stage stage = Stage.WAITING;
  private @Nullable ClientStage clients;
  private Optional<ClientStage> observers = Optional.empty();
  private @Nullable OperationChoice choice;
  private @Nullable ClientStage mainClients;

  private long mostWaitNanos = Long.MAX_VALUE;

  private enum Stage {
    WAITING,
    STARTING,
    SETTING_UP,
    OPENING,
    MAIN,
    HEALING,
    RECOVERING,
    READING,
    INTERRUPTED,
    OVER
  }

  /**
   * Creates a runner that tests failover with {@code removals} (see {@link FailoverProducer}). It
   * only follows its plan if they are null, the system declares no failover, the cluster is
   * external, or there is only one client, which may be attached to the removed node.
   */
  public Runner(RunParts parts, RunnerSettings settings, @Nullable FailoverFaults removals) {
    this.parts = parts;
    this.settings = settings;

    this.turns = new RunnerTasks(parts.driver(), this::crashed);
    this.journal = new Journal(parts.driver(), this::record);
    this.events = new ClusterEvents(parts.cluster(), turns, journal::event);
    this.view = new ClusterView(turns, parts.cluster());
    this.watch = new StatusWatch(view, journal);
    this.catchUp = new CatchUpTracker(settings.invariants().catchesUp(), settings.recoveryNanos());
    this.termLag = new TermLag(settings.invariants());
    StateRecorder.attach(view, journal, settings.invariants(), catchUp::needsAnswer);
    this.recovery = new RecoveryClock(settings, parts.spec().concurrency());
    this.tracker =
        parts.workload() instanceof WorkloadTracker.Source source
            ? source.tracker()
            : WorkloadTracker.NONE;
    this.main =
        new MainPhase(
            parts, settings, new MainPhase.Parts(turns, journal, view, watch, tracker), removals);
    this.scripted = main.isScripted();
    this.faults = main.faults();
    faults.listen(this::reported);
  }

  /** Begins the main phase with stretches, if the cluster supports them. Call before the start. */
  public void drawFrom(Stretch.Source stretches) {
    main.drawFrom(stretches);
  }

  /**
   * Ends the current stretch, and begins no other, once {@code timeIsUp} is true. From the second
   * stretch on, the driver asks it every few milliseconds. Call before the start.
   */
  public void endStretchesWhen(BooleanSupplier timeIsUp) {
    main.endStretchesWhen(timeIsUp);
  }

  /** Lowers the clients' rate while a stretch waits for a long deadline. Call before the start. */
  public void backOff() {
    main.backOff();
  }

  /** Sends only the chosen operations. Call before the start. */
  public void choose(OperationChoice operations) {
    choice = operations;
  }

  /** The nodes that do not vote at present. Call on the driver. */
  public List<String> nonVoters() {
    return nodes().stream().filter(node -> !view.voters().contains(node)).toList();
  }

  /** Begins to log the nodes' states. Call before the start. */
  public StateLog logStates() {
    return new StateLog(view);
  }

  private void record(Entry entry) {
    parts.sink().append(entry);
    if (choice != null) {
      choice.accept(entry);
    }
    main.accept(entry);
    catchUp.accept(entry);
    termLag.accept(entry);
    // A fault may have broken the session of a resident client, whose errors then show no outage.
    if ((stage == Stage.MAIN || stage == Stage.HEALING) && !settings.lease().isClaimed()) {
      recovery.accept(entry);
    }
    if (entry.actor() instanceof Actor.Client && entry.type() == EntryType.INVOKE) {
      keys.note(entry.key());
    }
  }

  private void reported(Interpreter.Reported answer) {
    struck |= answer.report().proven();
    if (answer.report().healFailed()) {
      // The verdict can no longer be valid, so finish soon and report what is still broken.
      mostWaitNanos = UNHEALED_WAIT_NANOS;
      stopMain();
    }
  }

  /** The plan with the faults that the run drew or added. Call after the run has ended. */
  public List<PlannedFault> plan() {
    return main.plan();
  }

  @Override
  public long mostOvertimeNanos() {
    long lease = settings.lease().nanos();
    long ofLocks =
        lease == 0 ? 0 : 2 * settings.recoveryNanos() + (parts.spec().concurrency() + 2) * lease;
    return OPEN_NANOS + main.mostOvertimeNanos() + ofLocks;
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
    turns.post(this::stopMain);
  }

  @Override
  public void note(Actor actor, String event, Map<String, Object> value) {
    turns.post(() -> journal.event(actor, event, value));
  }

  private void begin() {
    stage = Stage.STARTING;
    Map<String, Object> description = RunEvent.fields(parts, settings, view, nonVoters());
    main.describe(description);
    journal.event("run", description);
    if (parts.cluster().learnsVoters() && !nonVoters().isEmpty()) {
      watch.votersChanged();
    }
    events.listen(this::nodeEvent);
    main.beforeStart(() -> parts.cluster().start(problem -> turns.post(() -> started(problem))));
    turns.after(settings.startNanos(), () -> tooLate(Stage.STARTING, "launch did not finish"));
  }

  private void nodeEvent(Cluster.NodeEvent event) {
    journal.event(new Actor.Node(event.node()), event.kind(), event.toValue());
    boolean fatal = event.kind().equals(Disconnection.EVENT) || event.kind().equals(Overrun.EVENT);
    if (fatal && stage != Stage.INTERRUPTED) {
      cutShort = true;
      interrupt();
    }
    if (event.kind().equals(Events.DIED)) {
      view.died(event.node());
    }
    if (event.kind().equals(Events.DIED) && !event.provoked()) {
      main.crashed(event.node());
      giveUpIfDead();
    }
    if (scripted && event.kind().equals(Events.DIED)) {
      if (!event.provoked()) {
        stopMain();
      }
      giveUpIfDead();
    }
  }

  private void started(String problem) {
    if (stage != Stage.STARTING) {
      return;
    }
    if (main.hasStepsLeft()) {
      turns.after(LOOK_NANOS, () -> started(problem));
      return;
    }
    if (!problem.isEmpty()) {
      notStarted(problem);
      return;
    }
    stage = Stage.SETTING_UP;
    journal.event("phase", "set-up");
    watch.awaitHealth(this::setUp);
    watch.start();
    turns.after(settings.startNanos(), () -> tooLate(Stage.SETTING_UP, "some nodes did not serve"));
  }

  private void setUp() {
    Generator once = Generators.untilOk(Operation.SET_UP);
    Generator setUp = Generators.phases(once, Generators.eachNode(once));
    // A client's set-up includes the standard probe.
    boolean probed = parts.workload().probe().equals(Operation.PROBE);
    clients =
        unrecorded(probed ? setUp : Generators.phases(setUp, probes()), _ -> {}, this::enterMain);
    clients.start();
  }

  private Generator probes() {
    return Probes.of(parts.workload().probe());
  }

  private void tooLate(Stage waitingIn, String what) {
    if (stage == waitingIn) {
      long seconds = settings.startNanos() / 1_000_000_000;
      String nodes = waitingIn == Stage.STARTING ? "" : watch.summary(clients);
      notStarted(what + " within " + seconds + " s" + nodes);
    }
  }

  /** After a fault that struck during the start and was healed, this is a failed recovery. */
  private void notStarted(String problem) {
    if (!struck || !faults.isIdle()) {
      end(new RunCompletion.NotStarted(problem));
      return;
    }
    journal.event("healed", Map.of());
    journal.event(Events.NOT_SERVING, Map.of("the cluster", problem));
    end(new RunCompletion.Completed());
  }

  private void enterMain() {
    boolean opensSlowly = clients != null && clients.opensSlowly();
    stage = Stage.OPENING;
    ClientStage opened = main.open(this::enterHealing);
    clients = opened;
    opened.limitTo(choice, main::accept);
    if (opensSlowly) {
      opened.openAll(OPEN_NANOS, () -> startMain(opened));
    } else {
      startMain(opened);
    }
  }

  private void startMain(ClientStage opened) {
    if (stage != Stage.OPENING) {
      return;
    }
    stage = Stage.MAIN;
    journal.event("phase", "main");
    observers = Observers.start(tracker, parts, turns, journal, settings.operationNanos());
    opened.start();
    // The limit counts from the first operation; end the phase even if there never is one.
    turns.after(
        settings.timeLimitNanos() + main.mostOvertimeNanos() + settings.operationNanos(),
        this::stopMain);
  }

  private void stopMain() {
    if (stage == Stage.OPENING && clients != null) {
      startMain(clients);
    }
    main.stop();
  }

  private void enterHealing() {
    stage = Stage.HEALING;
    main.cancel();
    faults.healAll(this::enterRecovery);
  }

  private void enterRecovery() {
    if (stage != Stage.HEALING) {
      return;
    }
    stage = Stage.RECOVERING;
    long probingSince = turns.now();
    mainClients = clients;
    journal.event("healed", recovery.healedValue());
    watch.awaitHealth(() -> {
      clients =
          unrecorded(
              probes(),
              probeErrors::add,
              () -> recovered(recovery.tookNanos(turns.now() - probingSince)));
      clients.start();
    });
    turns.after(Math.min(recovery.leftNanos(), mostWaitNanos), this::giveUpRecovery);
    giveUpIfDead();
  }

  private void recovered(long nanos) {
    if (nanos > settings.recoveryNanos()) {
      recordProbeErrors();
    }
    journal.event("serving", Map.of("millis", nanos / 1_000_000));
    enterReading();
  }

  private void recordProbeErrors() {
    if (!probeErrors.toValue().isEmpty()) {
      journal.event(Events.PROBE_ERRORS, probeErrors.toValue());
    }
  }

  /** No node is restarted after healing. */
  private void giveUpIfDead() {
    if ((scripted || main.hasStretches())
        && stage == Stage.RECOVERING
        && !view.groups().all().stream().allMatch(parts.cluster()::runs)) {
      // Leaves time to record the exit.
      turns.after(LOOK_NANOS, this::giveUpRecovery);
    }
  }

  private void giveUpRecovery() {
    if (stage == Stage.RECOVERING) {
      mostWaitNanos = scripted || main.hasStretches() ? UNHEALED_WAIT_NANOS : mostWaitNanos;
      recordProbeErrors();
      journal.event(Events.NOT_SERVING, watch.troubles(clients));
      watch.giveUpWaiting();
      main.residents().ifPresent(it -> it.stage().abandon("the system did not recover"));
      closeClients();
      enterReading();
    }
  }

  /** The first process number that is above those of the main phase and maps to slot 0. */
  private int firstFinalProcess() {
    int unused = mainClients == null ? 0 : mainClients.unusedProcess();
    int slots = nodes().size();
    return Math.ceilDiv(unused, slots) * slots;
  }

  private void enterReading() {
    stage = Stage.READING;
    journal.event("phase", "final");
    List<String> sample =
        keys.sample(MOST_FINAL_KEYS).stream().filter(key -> !main.isSwept(key)).toList();
    Optional<Generator> repeated = tracker.finalReads(sample, settings.recoveryNanos());
    long waitNanos = repeated.isPresent() ? settings.recoveryNanos() : 0;
    Generator generator = repeated.orElseGet(() -> parts.workload().finalReads(sample));
    Residents residents = main.residents().filter(Residents::canFinish).orElse(null);
    if (residents != null) {
      long nanos = waitNanos + settings.finalNanos() + residents.mostFinalNanos();
      residents.finish(generator, Math.min(nanos, mostWaitNanos), this::awaitCatchUp);
      return;
    }
    main.residents().ifPresent(it -> it.stage().abandon("the main phase ended"));
    ClientStage reads =
        recorded(
            new Scheduler.Settings(
                nodes().size(), firstFinalProcess(), nodes(), settings.operationNanos()),
            generator,
            () -> {},
            this::awaitCatchUp);
    clients = reads;
    reads.limitTo(choice, _ -> {});
    reads.start();
    turns.after(
        Math.min(waitNanos + settings.finalNanos(), mostWaitNanos),
        () -> {
          if (stage == Stage.READING) {
            reads.stop();
          }
        });
  }

  private void awaitCatchUp() {
    if (!catchUp.isAwaited(turns.now()) && !termLag.isAwaited(turns.now())) {
      end(new RunCompletion.Completed());
      return;
    }
    turns.after(
        LOOK_NANOS,
        () -> {
          if (stage == Stage.READING) {
            awaitCatchUp();
          }
        });
  }

  private List<String> nodes() {
    return parts.cluster().nodes();
  }

  private ClientStage recorded(
      Scheduler.Settings schedule, Generator generator, Runnable begun, Runnable done) {
    return new ClientStage(turns, parts, schedule, generator, journal, begun, done);
  }

  /** A stage with one slot per node, whose operations are not part of the history. */
  private ClientStage unrecorded(Generator generator, HistorySink observer, Runnable done) {
    Scheduler.Settings schedule =
        new Scheduler.Settings(nodes().size(), 0, nodes(), settings.operationNanos());
    Journal discarded = new Journal(parts.driver(), observer);
    return new ClientStage(turns, parts, schedule, generator, discarded, () -> {}, done);
  }

  private void interrupt() {
    if (stage == Stage.INTERRUPTED || stage == Stage.WAITING) {
      end(new RunCompletion.Interrupted());
      return;
    }
    stage = Stage.INTERRUPTED;
    main.cancel();
    watch.stop();
    if (clients != null) {
      clients.abandon("interrupted");
    }
    main.residents().ifPresent(it -> it.stage().abandon("interrupted"));
    journal.event("interrupted", Map.of());
    turns.after(settings.interruptNanos(), () -> end(new RunCompletion.Interrupted()));
    faults.healAll(() -> end(new RunCompletion.Interrupted()));
  }

  private void end(RunCompletion end) {
    stage = Stage.OVER;
    events.finish();
    if (end instanceof RunCompletion.Completed) {
      // A history without this event is truncated, and must not pass for a complete run.
      journal.event("end", Map.of("entries", journal.entries()));
    }
    closeAll();
    ended.complete(cutShort ? new RunCompletion.CutShort() : end);
  }

  private void crashed(Throwable e) {
    stage = Stage.OVER;
    try {
      closeAll();
    } finally {
      ended.completeExceptionally(e);
    }
  }

  private void closeAll() {
    turns.end();
    watch.stop();
    observers.ifPresent(ClientStage::closeQuietly);
    main.residents().ifPresent(it -> it.stage().closeQuietly());
    closeClients();
  }

  private void closeClients() {
    if (clients != null) {
      clients.closeQuietly();
    }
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
  }

  /** How a run ended. The checkers decide whether the system kept its guarantees. */
  public sealed interface RunCompletion {
    /** All stages ran. */
    record Completed() implements RunCompletion {}

    record Interrupted() implements RunCompletion {}

    /** A host was disconnected or a bound was exceeded. The history so far can be checked. */
    record CutShort() implements RunCompletion {}

    /** The cluster did not start, or never served. */
    record NotStarted(String reason) implements RunCompletion {}
  }
}
