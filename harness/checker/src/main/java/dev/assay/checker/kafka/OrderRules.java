package dev.assay.checker.kafka;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Tally;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Checks that each process polls, or sends, in the order of each log.
 *
 * @param f {@code poll} or {@code send}
 * @param allowed counts the anomalies that are no violations
 *     <p>A process's position in a key is the last message that it polled in an ok transaction.
 *     With a subscribe but no rebalance step, skips within a transaction are unknown, because a
 *     rebalance may be unrecorded.
 */
record OrderRules(String f, LogHistory history, Tally tally, Map<String, Long> allowed) {
  static final Set<String> REASSIGNING = Set.of("assign", "subscribe", "crash");

  /** A message, and the transaction that polled or sent it. */
  private record Position(Message message, Transaction by) {
    long offset() {
      return message.offsets.lastKey();
    }
  }

  void check() {
    boolean polls = f.equals("poll");
    Map<Actor, Map<String, Position>> processes = new HashMap<>();
    for (Transaction transaction : history.transactions) {
      history.meter.step();
      Entry invoke = transaction.operation().invoke();
      Map<String, Position> kept = processes.computeIfAbsent(invoke.actor(), _ -> new HashMap<>());
      boolean failed = transaction.outcome == EntryType.FAIL;
      if (!failed && REASSIGNING.contains(invoke.f()) && (polls || transaction.seeks.isEmpty())) {
        kept.keySet().retainAll(transaction.keys);
      }
      if (polls && transaction.blind) {
        kept.clear();
        continue;
      }
      Map<String, Position> reached = new HashMap<>();
      for (Message message : polls ? transaction.polled : transaction.sent) {
        Position to = new Position(message, transaction);
        Position from = reached.put(message.key, to);
        from = from == null && (polls || !failed) ? kept.get(message.key) : from;
        if (from != null && !from.message.offsets.isEmpty() && !message.offsets.isEmpty()) {
          checkMove(from, to, polls);
        }
      }
      // A transaction that does not end ok must rewind its consumer.
      if (polls ? transaction.ok() : !failed) {
        kept.putAll(reached);
      }
    }
  }

  private void checkMove(Position from, Position to, boolean polls) {
    boolean internal = from.by.id == to.by.id;
    boolean forward = from.offset() < to.offset();
    long expected = forward ? history.log(to.message.key).higherKey(from.offset()) : to.offset();
    if (forward && (expected == to.offset() || (!polls && !internal))) {
      return;
    }
    String anomaly = (internal ? "int-" : "") + (forward ? f + "-skip" : "nonmonotonic-" + f);
    // Concurrent producers interleave, and a consumer group moves the positions of its members.
    if (polls ? !internal && history.subscribes : forward) {
      allowed.merge(anomaly, 1L, Long::sum);
    } else if (polls && history.subscribes && !history.recordsRebalances) {
      tally.doubtIf(
          true,
          "The %s anomaly at %s may be due to a rebalance, but the history records no rebalances."
              .formatted(anomaly, to.message));
    } else if (!(polls && internal && to.by.keys.contains(to.message.key))) {
      tally.violation(anomaly, to.by.index(), () -> explain(from, to, expected));
    }
  }

  private Explanation explain(Position from, Position to, long expected) {
    OperationRecord first = from.by.operation();
    OperationRecord second = to.by.operation();
    String flaw =
        expected == to.offset()
            ? "does not advance past offset " + from.offset()
            : "skips offset " + expected;
    Message next = history.log(to.message.key).getOrDefault(expected, to.message);
    return Explanation.of("a %s of %s at offset %d %s", f, to.message, to.offset(), flaw)
        .then("In %s, the client %ss %s at offset %d.", first, f, from.message, from.offset())
        .then("Next, in %s, the client %ss %s at offset %d.", second, f, to.message, to.offset())
        .then(
            "However, that %s %s.",
            f, expected == to.offset() ? flaw : flaw + ", which holds " + next)
        .showing(first, next.offsets.getOrDefault(expected, to.by).operation())
        .broken(second, "this %s at offset %d %s", f, to.offset(), flaw);
  }
}
