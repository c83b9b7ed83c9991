package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.invariant.CatchUpTracker;
import dev.assay.checker.invariant.TermLag;
import dev.assay.core.spi.Generator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads every node, with new processes or the {@link Residents}. Then it waits for any node that
 * has yet to {@linkplain CatchUpTracker catch up}.
 */
final class FinalPhase extends Phase {
  /** The maximum number of keys read on each node. */
  private static final int MOST_KEYS = 500;

  private final WorkloadTracker tracker;
  private final MainPhase main;
  private final RecoveryPhase recovery;
  private final CatchUpTracker catchUp;
  private final TermLag termLag;
  private final @Nullable OperationChoice choice;
  private final KeysSeen keys = new KeysSeen();

  FinalPhase(RunContext context, MainPhase main, RecoveryPhase recovery, CatchUpTracker catchUp) {
    super(context);
    this.tracker = context.tracker();
    this.choice = context.options().choice();
    this.main = main;
    this.recovery = recovery;
    this.catchUp = catchUp;
    this.termLag = new TermLag(settings.invariants());
  }

  /** Receives every history entry. */
  void accept(Entry entry) {
    catchUp.accept(entry);
    termLag.accept(entry);
    if (entry.actor() instanceof Actor.Client && entry.type() == EntryType.INVOKE) {
      keys.note(entry.key());
    }
  }

  @Override
  void begin() {
    journal.event("phase", "final");
    List<String> sample =
        keys.sample(MOST_KEYS).stream().filter(key -> !main.isSwept(key)).toList();
    Optional<Generator> repeated = tracker.finalReads(sample, settings.recoveryNanos());
    long nanos = (repeated.isPresent() ? settings.recoveryNanos() : 0) + settings.finalNanos();
    Generator reads = repeated.orElseGet(() -> run.workload().finalReads(sample));
    Residents residents = main.residents().filter(Residents::canFinish).orElse(null);
    if (residents != null) {
      residents.finish(
          reads, recovery.allowedNanos(nanos + residents.mostFinalNanos()), this::awaitCatchUp);
    } else {
      main.abandonResidents("the main phase ended");
      readWithNewClients(reads, nanos);
    }
  }

  private void readWithNewClients(Generator reads, long nanos) {
    List<String> nodes = run.cluster().nodes();
    // The first process number that is above those of the main phase and maps to slot 0.
    int first = Math.ceilDiv(main.unusedProcess(), nodes.size()) * nodes.size();
    var schedule = new Scheduler.Settings(nodes.size(), first, nodes, settings.operationNanos());
    var stage = new ClientStage(turns, run, schedule, reads, journal, () -> {}, this::awaitCatchUp);
    clients = stage;
    stage.limitTo(choice, _ -> {});
    stage.start();
    after(recovery.allowedNanos(nanos), stage::stop);
  }

  private void awaitCatchUp() {
    if (catchUp.isAwaited(turns.now()) || termLag.isAwaited(turns.now())) {
      after(LOOK_NANOS, this::awaitCatchUp);
    } else {
      finish();
    }
  }
}
