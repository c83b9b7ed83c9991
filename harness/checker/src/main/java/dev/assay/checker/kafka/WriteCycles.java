package dev.assay.checker.kafka;

import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Tally;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds G0: committed transactions whose messages no single order of the transactions explains. An
 * edge joins the senders of neighbouring messages of a log.
 */
record WriteCycles(LogHistory history, Tally tally) {
  private static final int BYTES_PER_EDGE = 100;
  private static final int MOST_EDGES_SHOWN = 20;

  private record Edge(Transaction from, Message earlier, Transaction to, Message later) {
    long index() {
      return Math.max(from.index(), to.index());
    }
  }

  void check() {
    List<Edge> all = edges();
    tally.narrowing((end, into) -> check(upTo(end, all), into));
  }

  /**
   * Removes the transactions that nothing precedes. Each remaining one has a remaining predecessor.
   */
  private void check(List<Edge> edges, Tally found) {
    int[] incoming = new int[history.transactions.size()];
    edges.forEach(edge -> incoming[edge.to.id]++);
    Map<Integer, List<Edge>> outgoing =
        edges.stream().collect(Collectors.groupingBy(edge -> edge.from.id));
    Deque<Integer> free = new ArrayDeque<>();
    IntStream.range(0, incoming.length).filter(id -> incoming[id] == 0).forEach(free::add);
    while (!free.isEmpty()) {
      history.meter.step();
      for (Edge edge : outgoing.getOrDefault(free.remove(), List.of())) {
        if (--incoming[edge.to.id] == 0) {
          free.add(edge.to.id);
        }
      }
    }
    NavigableMap<Integer, Edge> into = new TreeMap<>();
    edges.stream()
        .filter(edge -> incoming[edge.from.id] > 0)
        .forEach(edge -> into.putIfAbsent(edge.to.id, edge));
    if (!into.isEmpty()) {
      List<Edge> cycle = pair(edges).orElseGet(() -> cycle(into));
      long index = cycle.stream().mapToLong(Edge::index).max().orElseThrow();
      found.violation("G0", index, () -> explain(cycle));
    }
  }

  private static List<Edge> upTo(long end, List<Edge> all) {
    return end == Long.MAX_VALUE ? all : all.stream().filter(edge -> edge.index() <= end).toList();
  }

  private List<Edge> edges() {
    List<Edge> edges = new ArrayList<>();
    Set<Transaction> committed =
        history.transactions.stream().filter(Transaction::committed).collect(Collectors.toSet());
    for (String key : history.messages.stream().map(message -> message.key).distinct().toList()) {
      Message before = null;
      for (Message message : history.log(key).values()) {
        Transaction sender = message.sender;
        if (sender != null && committed.contains(sender)) {
          if (before != null && before.sender != null && before.sender.id != sender.id) {
            history.meter.hold(BYTES_PER_EDGE);
            edges.add(new Edge(before.sender, before, sender, message));
          }
          before = message;
        }
      }
    }
    return edges;
  }

  /** A cycle of two transactions is the easiest to read. */
  private static Optional<List<Edge>> pair(List<Edge> edges) {
    Map<List<Integer>, Edge> seen = new HashMap<>();
    for (Edge edge : edges) {
      Edge back = seen.get(List.of(edge.to.id, edge.from.id));
      if (back != null) {
        return Optional.of(List.of(back, edge));
      }
      seen.put(List.of(edge.from.id, edge.to.id), edge);
    }
    return Optional.empty();
  }

  private static List<Edge> cycle(NavigableMap<Integer, Edge> into) {
    Set<Edge> walked = new LinkedHashSet<>();
    Edge edge = into.firstEntry().getValue();
    while (walked.add(edge)) {
      edge = Objects.requireNonNull(into.get(edge.from.id));
    }
    List<Edge> path = List.copyOf(walked);
    return path.subList(path.indexOf(edge), path.size()).reversed();
  }

  private static Explanation explain(List<Edge> cycle) {
    Explanation explanation =
        Explanation.of(
            "the messages of %d transactions are interleaved, in a write cycle", cycle.size());
    for (Edge edge : cycle.subList(0, Math.min(cycle.size(), MOST_EDGES_SHOWN))) {
      explanation
          .then(
              "In %s, %s gets offset %d, before %s at offset %d, from %s.",
              edge.from.operation(),
              edge.earlier,
              edge.earlier.offsets.firstKey(),
              edge.later,
              edge.later.offsets.lastKey(),
              edge.to.operation())
          .showing(edge.from.operation());
    }
    return explanation
        .thenIf(cycle.size() > MOST_EDGES_SHOWN, "This chain continues to the first transaction.")
        .then("However, no transaction can come both before and after another.")
        .broken(cycle.getFirst().from.operation(), "this transaction precedes itself");
  }
}
