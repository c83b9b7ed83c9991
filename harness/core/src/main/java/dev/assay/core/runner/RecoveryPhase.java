package dev.assay.core.runner;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.ErrorCounts;
import dev.assay.core.view.ClusterView;
import java.util.Map;

/**
 * Polls the nodes until all serve, one leads, all are in the same epoch and a probe succeeds on
 * each. It gives up when the system's guaranteed recovery time has passed.
 */
final class RecoveryPhase extends Phase {
  /** The limit for the recovery, and for the final reads, once they can no longer succeed. */
  private static final long HOPELESS_WAIT_NANOS = 3_000_000_000L;

  private final ClusterView view;
  private final StatusWatch watch;
  private final MainPhase main;
  private final RecoveryClock clock;
  private final ErrorCounts probeErrors = new ErrorCounts();
  private boolean hopeless;

  RecoveryPhase(RunContext context, MainPhase main) {
    super(context);
    this.view = context.view();
    this.watch = context.watch();
    this.main = main;
    this.clock = new RecoveryClock(settings, run.spec().concurrency());
  }

  /** Receives every entry from the start of the main phase's clients until this phase begins. */
  void accept(Entry entry) {
    // A fault may have broken the session of a resident client, whose errors then show no outage.
    if (!settings.lease().isClaimed()) {
      clock.accept(entry);
    }
  }

  /** Notes that the verdict can no longer be valid, so that the remaining waits are short. */
  void expectFailure() {
    hopeless = true;
  }

  /** How much of this time a wait for the system may take. */
  long allowedNanos(long nanos) {
    return hopeless ? Math.min(nanos, HOPELESS_WAIT_NANOS) : nanos;
  }

  @Override
  void begin() {
    long since = turns.now();
    journal.event("healed", clock.healedValue());
    watch.awaitHealth(() ->
        startUnrecorded(
            Probes.of(run.workload().probe()),
            probeErrors::add,
            () -> recovered(clock.tookNanos(turns.now() - since))));
    after(allowedNanos(clock.leftNanos()), this::giveUp);
    giveUpIfDead();
  }

  private void recovered(long nanos) {
    if (nanos > settings.recoveryNanos()) {
      recordProbeErrors();
    }
    journal.event("serving", Map.of("millis", nanos / 1_000_000));
    finish();
  }

  /** No node is restarted after healing. */
  void giveUpIfDead() {
    if (endsEarly() && isActive() && !view.groups().all().stream().allMatch(run.cluster()::runs)) {
      // Leaves time to record the exit.
      after(LOOK_NANOS, this::giveUp);
    }
  }

  /** Schedules and stretches do not wait for deadlines once a node is permanently dead. */
  private boolean endsEarly() {
    return main.isScripted() || main.hasStretches();
  }

  private void giveUp() {
    hopeless |= endsEarly();
    recordProbeErrors();
    journal.event(Events.NOT_SERVING, watch.troubles(clients));
    watch.giveUpWaiting();
    main.abandonResidents("the system did not recover");
    closeClients();
    finish();
  }

  private void recordProbeErrors() {
    if (!probeErrors.toValue().isEmpty()) {
      journal.event(Events.PROBE_ERRORS, probeErrors.toValue());
    }
  }
}
