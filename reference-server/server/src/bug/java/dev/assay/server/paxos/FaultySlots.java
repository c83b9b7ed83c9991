package dev.assay.server.paxos;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.log.Storage;
import dev.assay.server.replication.ReplicationSettings;

/** An acceptor and learner with seeded bugs. */
final class FaultySlots extends Slots {
  private final ReplicationSettings settings;

  /** A promise that is not persisted. */
  private long said;

  FaultySlots(Storage.Opened opened, ReplicationSettings settings, Shown shown) {
    super(opened, settings.budget(), shown);
    this.settings = settings;
  }

  private boolean has(SeededBug bug) {
    return settings.bugs().contains(bug);
  }

  @Override
  void whenAccepted(Runnable action) {
    if (has(SeededBug.PAXOS_ACCEPTED_EARLY)) {
      action.run();
    } else {
      super.whenAccepted(action);
    }
  }

  @Override
  long promised() {
    return Math.max(said, super.promised());
  }

  @Override
  void promise(long number) {
    if (has(SeededBug.PAXOS_PROMISE_FORGOTTEN)) {
      said = Math.max(said, number);
    } else {
      super.promise(number);
    }
  }

  @Override
  boolean isDecision(long accepted, long number) {
    return super.isDecision(accepted, number)
        || (number > 0 && has(SeededBug.PAXOS_LEARNS_ANY_NUMBER));
  }

  /** With {@code PAXOS_GAP_SKIPPED}, a missing slot is treated as a no-op. */
  @Override
  boolean learnNext(long number) {
    long next = chosen() + 1;
    if (number > 0 && accepted(next) == 0 && has(SeededBug.PAXOS_GAP_SKIPPED)) {
      var _ = accept(number, next, NOTHING);
    }
    return super.learnNext(number);
  }

  @Override
  long coveredBy(long slot) {
    return has(SeededBug.PAXOS_SNAPSHOT_FORGETS_VOTES)
        ? storage().history().last()
        : super.coveredBy(slot);
  }
}
