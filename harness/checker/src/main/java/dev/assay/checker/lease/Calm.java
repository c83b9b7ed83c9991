package dev.assay.checker.lease;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.run.GapExcuses;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The periods of a run without {@linkplain Spans#ofTrouble trouble}. A client's view may lag for
 * the <em>deadline</em>, which is the lease plus the recovery time, and only calm time counts. A
 * system that has not recovered has none, since the guarantee {@code recovers} reports that.
 */
final class Calm {
  /** The anomaly of a client whose operation keeps failing. */
  static final String STUCK = "stuck";

  private final List<Entry> history;
  private final long deadline;
  private final int clients;
  private final boolean recovered;
  private final Spans trouble;

  /** The end of each calm period that is longer than the deadline, by its start. */
  private final NavigableMap<Long, Long> periods = new TreeMap<>();

  Calm(List<Entry> history) {
    this.history = history;
    this.deadline = LeaseClaims.in(history).nanos() + LeaseClaims.recoveryNanos(history);
    this.clients = LockStates.clients(history);
    this.recovered = Events.of(history, Events.NOT_SERVING).findAny().isEmpty();
    this.trouble = Spans.ofTrouble(history);
    if (!recovered || deadline == 0) {
      trouble.add(0, Long.MAX_VALUE);
    }
    Spans all = new Spans();
    all.add(0, Long.MAX_VALUE);
    all.without(trouble)
        .forEach((from, until) -> {
          if (until - from > deadline) {
            periods.put(from, until);
          }
        });
  }

  long deadline() {
    return deadline;
  }

  boolean recovered() {
    return recovered;
  }

  /** The client that has performed an operation. */
  int client(OperationRecord operation) {
    return operation.invoke().actor() instanceof Actor.Client(int process, _)
        ? process % clients
        : -1;
  }

  /** When the deadline has first passed since this time; {@link Long#MAX_VALUE} if it never has. */
  long after(long nanos) {
    Map.Entry<Long, Long> around = periods.floorEntry(nanos);
    if (around != null && around.getValue() - nanos > deadline) {
      return nanos + deadline;
    }
    Long next = periods.higherKey(nanos);
    return next == null ? Long.MAX_VALUE : next + deadline;
  }

  /** Whether there was no trouble from this time until an operation ended. */
  boolean since(long nanos, OperationRecord operation) {
    return !trouble.overlaps(nanos, operation.lastEntry().time());
  }

  /** Whether an operation and the deadline before it were calm. */
  boolean around(OperationRecord operation) {
    return since(operation.invoke().time() - deadline, operation);
  }

  /** The sentence that states why a view can no longer be lagging. */
  String excludesLag() {
    return "No fault was active for %s, which is the lease plus the recovery time."
        .formatted(GrantChecker.seconds(deadline));
  }

  /**
   * Reports each client that repeats an operation in vain, or is blocked in it, beyond the
   * deadline. The generator must repeat these operations promptly.
   */
  void requireProgress(
      List<OperationRecord> operations, Predicate<OperationRecord> succeeded, Tally tally) {
    Map<List<Object>, OperationRecord> firstFailures = new HashMap<>();
    for (OperationRecord each : operations) {
      List<Object> chain = List.of(client(each), each.f(), String.valueOf(each.invoke().key()));
      if (succeeded.test(each)) {
        firstFailures.remove(chain);
        continue;
      }
      OperationRecord first = firstFailures.computeIfAbsent(chain, _ -> each);
      long begin = each.invoke().time();
      long end = (each.completion() == null ? history.getLast() : each.lastEntry()).time();
      if (after(begin) < end || (begin - first.invoke().time() > deadline && around(each))) {
        tally.violation(STUCK, each.lastEntry().index(), () -> stuck(first, each, end));
      }
    }
  }

  private Explanation stuck(OperationRecord first, OperationRecord last, long end) {
    String error = last.lastEntry().error();
    return Explanation.of(
            "client %d could not %s%s from %s to %s",
            client(last),
            last.f(),
            Words.on(String.valueOf(last.invoke().key())),
            GrantChecker.seconds(first.invoke().time()),
            GrantChecker.seconds(end))
        .then("Its first such attempt began at %s.", Words.begin(first))
        .then("%s", excludesLag())
        .then(
            "However, its attempt at %s %s.",
            Words.begin(last),
            error == null ? "got no answer" : "ended with " + Words.quoted(error))
        .showing(first)
        .broken(last.lastEntry(), "still no success");
  }

  /** The result, unless it is a missed deadline that a gap of virtual time could explain. */
  Guarantee unlessExcused(Guarantee result, Set<String> ofDeadlines) {
    if (!ofDeadlines.contains(result.anomaly())) {
      return result;
    }
    long end = result.evidence().stream().mapToLong(Entry::time).max().orElse(0);
    return new GapExcuses(history).stall(result, end - deadline, end);
  }
}
