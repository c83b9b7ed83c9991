package dev.assay.checker.kafka;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Tally;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;

/**
 * Finds cycles of wr edges, from a message's sender to its pollers, and of real-time edges.
 *
 * <p>If A precedes B and C precedes D in real time, then A precedes D or C precedes B. So every
 * cycle with real-time edges has a shortcut with only one, and it suffices to know the last
 * transaction to begin that each one depends on. One depth-first search computes that.
 */
record ReadCycles(LogHistory history, Tally tally) {
  private static final int MOST_EDGES_SHOWN = 20;

  /** The search's state for one transaction. Edges are positions in its polled messages. */
  private static final class Visit {
    private final Transaction poller;
    private Transaction latest;
    private int edgeToLatest;
    private int edge;

    Visit(Transaction poller) {
      this.poller = poller;
      this.latest = poller;
    }

    boolean finished() {
      return edge == poller.polled.size();
    }
  }

  void check() {
    Visit[] visits = new Visit[history.transactions.size()];
    Deque<Visit> path = new ArrayDeque<>();
    for (Transaction root : history.transactions) {
      history.meter.step();
      if (visits[root.id] == null) {
        visits[root.id] = new Visit(root);
        path.push(visits[root.id]);
      }
      while (!path.isEmpty()) {
        advance(path, visits);
      }
      Transaction latest = visits[root.id].latest;
      if (root.precedes(latest)) {
        tally.violation("G1c-realtime", root.index(), () -> explain(root, latest, visits));
      }
    }
  }

  private void advance(Deque<Visit> path, Visit[] visits) {
    Visit visit = path.element();
    for (; !visit.finished(); visit.edge++) {
      Transaction sender = visit.poller.polled.get(visit.edge).sender;
      if (sender == null || sender.id == visit.poller.id) {
        continue;
      }
      if (visits[sender.id] == null) {
        visits[sender.id] = new Visit(sender);
        path.push(visits[sender.id]);
        return;
      }
      if (!visits[sender.id].finished()) {
        tally.violation("G1c", index(path, sender), () -> explain(sender, sender, visits));
      } else if (visits[sender.id].latest.id > visit.latest.id) {
        visit.latest = visits[sender.id].latest;
        visit.edgeToLatest = visit.edge;
      }
    }
    path.pop();
  }

  /** The index of the cycle that leads along the open path back to {@code start}. */
  private static long index(Deque<Visit> path, Transaction start) {
    return path.stream()
        .limit(MOST_EDGES_SHOWN)
        .takeWhile(visit -> visit.poller.id != start.id)
        .mapToLong(visit -> visit.poller.index())
        .reduce(start.index(), Math::max);
  }

  /** Follows the search's open path if it returns to its start, else the edges to the latest. */
  private static Explanation explain(Transaction start, Transaction end, Visit[] visits) {
    boolean closed = start.id == end.id;
    String flaw = closed ? "its own commit" : "a send from the future";
    Explanation explanation =
        Explanation.of("a transaction depends on %s, through a message it polled", flaw);
    Transaction at = start;
    for (int shown = 0; shown < MOST_EDGES_SHOWN && (shown == 0 || at.id != end.id); shown++) {
      Message message = at.polled.get(closed ? visits[at.id].edge : visits[at.id].edgeToLatest);
      OperationRecord poll = at.operation();
      at = Objects.requireNonNull(message.sender);
      explanation.then("In %s, the consumer receives %s from %s.", poll, message, at.operation());
      explanation.showing(at.operation());
    }
    return explanation
        .thenIf(at.id != end.id, "This chain of polls and sends continues to %s.", end.operation())
        .thenIf(closed, "So the first of these transactions depends on its own commit.")
        .thenIf(!closed, "However, the last sender began only after the first poller had ended.")
        .showing(end.operation())
        .broken(start.operation(), "this transaction depends on %s", flaw);
  }
}
