package dev.assay.core.runner;

import dev.assay.core.run.HistorySink;
import dev.assay.core.spi.Generator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A part of a run. It is active from {@link #enter} until it finishes or is interrupted. */
abstract sealed class Phase permits SetUpPhase, MainPhase, HealingPhase, RecoveryPhase, FinalPhase {
  /** How often a phase checks a condition that has no signal. */
  static final long LOOK_NANOS = 50_000_000;

  final Runner.RunParts run;
  final RunnerSettings settings;
  final RunnerTasks turns;
  final Journal journal;

  /** The latest clients: those of an earlier phase, until this one opens its own. */
  @Nullable ClientStage clients;

  private @Nullable Runnable next;

  Phase(RunContext context) {
    this.run = context.parts();
    this.settings = context.settings();
    this.turns = context.turns();
    this.journal = context.journal();
  }

  /** Begins the work, which calls {@link #finish} within a deadline. Must not block. */
  abstract void begin();

  final void enter(@Nullable ClientStage earlier, Runnable finished) {
    clients = earlier;
    next = finished;
    begin();
  }

  final boolean isActive() {
    return next != null;
  }

  /** Goes on to the next phase, if this one is still active. */
  final void finish() {
    Runnable finished = next;
    next = null;
    if (finished != null) {
      finished.run();
    }
  }

  final void interrupt() {
    next = null;
  }

  /** Runs the task after this time, if the phase is still active then. */
  final void after(long nanos, Runnable task) {
    turns.after(
        nanos,
        () -> {
          if (isActive()) {
            task.run();
          }
        });
  }

  /** Runs one client per node outside the history, and then {@code done}. */
  final void startUnrecorded(Generator generator, HistorySink observer, Runnable done) {
    List<String> nodes = run.cluster().nodes();
    // A library that chooses among trusted nodes shows no more if it is started once for each.
    boolean one = settings.lease().ofClient() && run.cluster().clientsFollowLeader();
    var schedule =
        new Scheduler.Settings(one ? 1 : nodes.size(), 0, nodes, settings.operationNanos());
    Journal discarded = new Journal(run.driver(), observer);
    clients = new ClientStage(turns, run, schedule, generator, discarded, () -> {}, done);
    clients.start();
  }

  final void closeClients() {
    if (clients != null) {
      clients.closeQuietly();
    }
  }
}
