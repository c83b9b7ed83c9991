package dev.assay.checker.lock;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.lease.LockStates;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The operation names and wording of a workload with a limited number of holders at a time.
 *
 * @param twoHolders the anomaly of two simultaneous holders
 * @param numberOrder the anomaly of numbers that do not increase
 * @param staleHolder the anomaly of accepting an earlier holder's work
 * @param candidacy the operation that must precede {@code acquire} in its session, or null
 * @param acquire the operation by which a client becomes the holder
 * @param release the operation that ends a hold
 * @param holder the noun for a holder
 * @param number the noun for a holder's number
 * @param became such as "acquired the lock"
 * @param two such as "two hold the lock"
 * @param both such as "both held the lock"
 * @param once the reason for the unknown verdict if there was only one holder
 */
record Terms(
    String guarantee,
    String twoHolders,
    String numberOrder,
    String staleHolder,
    @Nullable String candidacy,
    String acquire,
    String release,
    String holder,
    String number,
    String became,
    String two,
    String both,
    String once) {
  static final Terms LOCK =
      new Terms(
          "mutual-exclusion",
          "two-holders",
          "token-order",
          "stale-holder",
          null,
          "acquire",
          "release",
          "holder",
          "token",
          "acquired the lock",
          "two clients hold the lock",
          "both clients held the lock",
          "No lock was acquired more than once, so mutual exclusion was not tested.");

  static final Terms SEMAPHORE =
      new Terms(
          "permits",
          "too-many-holders",
          "token-order",
          "stale-holder",
          null,
          "acquire",
          "release",
          "holder",
          "token",
          "acquired a permit",
          "two clients hold the only permit",
          "both clients held the permit",
          "No semaphore was acquired more often than it has permits, so its limit was not tested.");

  static final Terms ELECTION =
      new Terms(
          "one-leader",
          "two-leaders",
          "epoch-order",
          "stale-leader",
          "campaign",
          "lead",
          "resign",
          "leader",
          "epoch",
          "became the leader",
          "two clients are the leader",
          "both clients were the leader",
          "No election had a second leader, so there was nothing to compare.");

  /** The client operations of a history; throws if one is not named by these terms. */
  List<OperationRecord> operations(List<Entry> history) {
    List<String> kinds = new ArrayList<>(List.of(acquire, "alive", release));
    if (candidacy != null) {
      kinds.addFirst(candidacy);
    }
    List<OperationRecord> operations = Operations.ofClients(history);
    for (OperationRecord operation : operations) {
      if (!kinds.contains(operation.f()) && !LockStates.WORK.contains(operation.f())) {
        throw HistoryException.unknown(operation.invoke(), "expected " + String.join(", ", kinds));
      }
    }
    return operations;
  }
}
