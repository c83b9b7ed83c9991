package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Overrun;
import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.core.generator.Generators;
import dev.assay.core.recording.ClusterEvents;
import dev.assay.core.run.Seed;
import dev.assay.core.runner.Runner.RunCompletion;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Generator;
import dev.assay.core.spi.Operation;
import dev.assay.core.view.ClusterView;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Continues a {@linkplain CrashHistory cut history} on a cluster whose disks hold the crash state.
 *
 * <ol>
 *   <li>If the crash names only some nodes as first, those start, take writes and are read. Whether
 *       they serve without the others is recorded, but not required.
 *   <li>All nodes run (event {@code healed}), and each must acknowledge a write within the recovery
 *       time.
 *   <li>Every node is read in the final phase.
 * </ol>
 *
 * <p>The run ends as soon as a node exits.
 */
public final class CrashRecovery implements Execution {
  private static final long MILLI = 1_000_000;

  /** The longest wait for a bare majority. */
  private static final long QUORUM_NANOS = 30_000 * MILLI;

  private final Runner.RunParts parts;
  private final RunnerSettings settings;
  private final List<Entry> before;
  private final List<String> nodes;
  private final RunnerTasks turns;
  private final Journal journal;
  private final ClusterEvents events;
  private final StatusWatch watch;
  private final RecoverySteps steps;
  private final CompletableFuture<RunCompletion> ended = new CompletableFuture<>();
  private ClientStage clients;
  private long healedNanos = -1;
  private boolean reading;
  private int started;

  /** {@code before} ends with the crash, and the driver's time must go on from there. */
  public CrashRecovery(Runner.RunParts parts, RunnerSettings settings, List<Entry> before) {
    this.parts = parts;
    this.settings = settings;
    this.before = before;
    this.nodes = parts.cluster().nodes();
    this.turns = new RunnerTasks(parts.driver(), this::failed);
    this.journal = new Journal(parts.driver(), parts.sink());
    ClusterView view = new ClusterView(turns, parts.cluster());
    this.watch = new StatusWatch(view, journal);
    StateRecorder.attach(view, journal, ClaimedInvariants.in(before));
    this.events = new ClusterEvents(parts.cluster(), turns, journal::event);
    this.steps =
        new RecoverySteps(
            parts.workload(),
            new Seed(parts.spec().seed()).fork("workload"),
            parts.spec().concurrency(),
            before);
    this.clients = stage(0, steps, journal, () -> {});
  }

  private ClientStage stage(int unusedProcess, Generator generator, Journal into, Runnable done) {
    int unused =
        before.stream()
            .mapToInt(
                each -> each.actor() instanceof Actor.Client(int process, _) ? process + 1 : 0)
            .max()
            .orElse(0);
    int first = Math.ceilDiv(Math.max(unused, unusedProcess), nodes.size()) * nodes.size();
    var schedule = new Scheduler.Settings(nodes.size(), first, nodes, settings.operationNanos());
    return new ClientStage(turns, parts, schedule, generator, into, () -> {}, done);
  }

  @Override
  public CompletableFuture<RunCompletion> start() {
    turns.post(this::begin);
    return ended;
  }

  @Override
  public void cancel() {
    turns.post(() -> end("interrupted", new RunCompletion.Interrupted()));
  }

  @Override
  public void note(Actor actor, String event, Map<String, Object> value) {
    turns.post(() -> journal.event(actor, event, value));
  }

  private void begin() {
    before.forEach(journal::copy);
    events.listen(this::nodeEvent);
    watch.limitTo(List.of());
    watch.spareQueries();
    watch.start();
    List<String> first = Events.texts(Events.fields(before.getLast()), "first");
    if (Events.of(before, Events.PHASE).noneMatch(phase -> "main".equals(phase.value()))) {
      // The crash has interrupted the first start, so the bootstrap and the set-up are repeated.
      // Each of those steps has its own deadline.
      healed(settings.startNanos(), Map.of());
      parts.cluster().start(whenAllServe(this::setUp));
    } else if (first.containsAll(nodes)) {
      startAll();
    } else {
      parts.cluster().resume(first, problem -> turns.post(() -> quorumStarted(first, problem)));
    }
  }

  private void nodeEvent(Cluster.NodeEvent event) {
    journal.event(new Actor.Node(event.node()), event.kind(), event.toValue());
    if (event.kind().equals(Overrun.EVENT)) {
      end("interrupted", new RunCompletion.CutShort());
    } else if (event.kind().equals(Events.DIED)) {
      String log = "it has exited; its log ends: " + parts.cluster().logEnd(event.node());
      giveUp(Map.of(event.node(), log));
    } else {
      started++;
    }
  }

  private void quorumStarted(List<String> first, String problem) {
    turns.after(
        problem.isEmpty() ? Math.min(QUORUM_NANOS, settings.recoveryNanos()) : 0, this::startAll);
    Runnable served =
        step(() -> {
          journal.event(Events.QUORUM_SERVED, Map.of());
          startAll();
        });
    // The other nodes could bring back what these have lost.
    Runnable read = step(() -> steps.readEarly(first.getFirst(), served));
    watch.limitTo(first);
    watch.awaitHealth(step(() -> steps.write(first, turns.now(), read)));
  }

  /** Takes a step in a turn of its own, unless the other nodes have been started meanwhile. */
  private Runnable step(Runnable step) {
    long stage = healedNanos;
    return () ->
        turns.post(() -> {
          if (stage == healedNanos) {
            step.run();
            clients.start();
          }
        });
  }

  private void startAll() {
    if (healedNanos < 0) {
      watch.giveUpWaiting();
      steps.cancel();
      healed();
      parts.cluster().resume(nodes, whenAllServe(this::write));
    }
  }

  private void healed() {
    healed(settings.recoveryNanos(), Map.of("deadlineMillis", settings.recoveryNanos() / MILLI));
  }

  private void healed(long limitNanos, Map<String, Object> value) {
    healedNanos = turns.now();
    journal.event(Events.HEALED, value);
    turns.after(
        limitNanos,
        () -> {
          if (!reading) {
            giveUp(watch.troubles(clients));
          }
        });
  }

  private Consumer<String> whenAllServe(Runnable then) {
    return problem ->
        turns.post(() -> {
          if (problem.isEmpty()) {
            watch.limitTo(nodes);
            watch.awaitHealth(step(then));
          } else if (started < nodes.size()) {
            end("interrupted", new RunCompletion.NotStarted(problem));
          } else if (nodes.stream().allMatch(parts.cluster()::runs)) {
            // Otherwise the event of an exit follows.
            giveUp(Map.of("the cluster", problem));
          }
        });
  }

  private void setUp() {
    ClientStage recorded = clients;
    Generator once = Generators.untilOk(Operation.SET_UP);
    clients =
        stage(
            0,
            Generators.phases(once, Generators.eachNode(once)),
            new Journal(parts.driver(), _ -> {}),
            step(() -> {
              clients = recorded;
              journal.event(Events.PHASE, "main");
              write();
            }));
  }

  private void write() {
    steps.write(nodes, turns.now(), step(this::read));
  }

  private void read() {
    long millis = (turns.now() - healedNanos) / MILLI;
    reading = true;
    if (steps.endsSessions(nodes)) {
      clients.abandon("the final phase has begun");
      clients = stage(clients.unusedProcess(), steps, journal, () -> {});
    }
    journal.event(Events.PHASE, Events.FINAL);
    long lag = steps.awaitsLag() ? settings.recoveryNanos() : 0;
    turns.after(lag + settings.finalNanos(), () -> giveUp(watch.troubles(clients)));
    steps.read(
        nodes,
        turns.now(),
        lag,
        step(() -> {
          journal.event(Events.SERVING, Map.of("millis", millis));
          end(Events.END, new RunCompletion.Completed());
        }));
  }

  private void giveUp(Map<String, String> troubles) {
    if (healedNanos < 0) {
      healed();
    }
    journal.event(Events.NOT_SERVING, troubles);
    end(Events.END, new RunCompletion.Completed());
  }

  private void end(String event, RunCompletion how) {
    clients.abandon("the run has ended");
    events.finish();
    journal.event(event, Map.of("entries", journal.entries()));
    turns.end();
    ended.complete(how);
  }

  private void failed(Throwable cause) {
    try {
      clients.closeQuietly();
    } finally {
      ended.completeExceptionally(cause);
    }
  }
}
