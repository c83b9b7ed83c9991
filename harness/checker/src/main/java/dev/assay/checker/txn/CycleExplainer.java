package dev.assay.checker.txn;

import dev.assay.checker.verdict.FailureGraph;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Explains a cycle as Elle does: "Let … Then: T1 &lt; T2, because …; however T2 &lt; T1, because …:
 * a contradiction".
 */
record CycleExplainer(TxnHistory history, boolean lists) {
  private static final int MOST_OPERATIONS = 8;

  /** Explains the cycle of one version order when every other order has a cycle too. */
  Anomaly explainOneOfMany(Cycles.Cycle cycle) {
    Anomaly anomaly = explain(cycle);
    List<String> sentences = new ArrayList<>();
    sentences.add("The reads do not determine the version order, so one possible order is shown.");
    sentences.addAll(anomaly.sentences());
    return new Anomaly(
        anomaly.kind(),
        "every possible version order has a dependency cycle; in one order, " + anomaly.sentence(),
        sentences,
        anomaly.transactions(),
        anomaly.graph());
  }

  Anomaly explain(Cycles.Cycle cycle) {
    int[] nodes = cycle.transactions();
    List<Integer> transactions = IntStream.of(nodes).boxed().toList();
    List<String> sentences = new ArrayList<>(introduce(transactions));
    List<FailureGraph.Edge> edges = new ArrayList<>();

    for (int at = 0; at < nodes.length; at++) {
      int next = (at + 1) % nodes.length;
      boolean last = at + 1 == nodes.length;
      Reason reason = reason(nodes[at], nodes[next], cycle.types()[at]);
      sentences.add(
          "%s T%d is before T%d, because %s%s"
              .formatted(
                  last ? "However," : at == 0 ? "Then" : "And",
                  at + 1,
                  next + 1,
                  reason.words(at + 1, next + 1),
                  last ? ": a contradiction." : "."));
      String on = reason.key().isEmpty() ? "" : " on " + reason.key();
      edges.add(new FailureGraph.Edge(at, next, word(cycle.types()[at]) + on));
    }
    String sentence = "%d transactions form a cycle (%s)".formatted(nodes.length, arrows(cycle));
    return new Anomaly(
        cycle.kind(),
        sentence,
        sentences,
        transactions,
        new FailureGraph(cycle.kind().word() + ": " + sentence, drawn(nodes), edges));
  }

  /** Names the transactions T1, T2 and so on, and lists their operations. */
  List<String> introduce(List<Integer> transactions) {
    return IntStream.range(0, transactions.size())
        .mapToObj(at ->
            "%s T%d be %s."
                .formatted(at == 0 ? "Let" : "Then let", at + 1, describe(transactions.get(at))))
        .toList();
  }

  private List<FailureGraph.Node> drawn(int[] transactions) {
    List<FailureGraph.Node> nodes = new ArrayList<>();
    for (int txn : transactions) {
      List<String> lines = new ArrayList<>();
      lines.add("T%d%s".formatted(nodes.size() + 1, whoAndWhen(txn)));
      lines.addAll(operations(txn));
      nodes.add(new FailureGraph.Node(lines, false));
    }
    return nodes;
  }

  private static String arrows(Cycles.Cycle cycle) {
    StringBuilder text = new StringBuilder("T1");
    for (int at = 0; at < cycle.types().length; at++) {
      int next = (at + 1) % cycle.types().length;
      text.append(" -%s-> T%d".formatted(word(cycle.types()[at]), next + 1));
    }
    return text.toString();
  }

  private static String word(int type) {
    return switch (type) {
      case DependencyGraph.WW, DependencyGraph.WW_REALTIME, DependencyGraph.WW_FRACTURED -> "ww";
      case DependencyGraph.WR -> "wr";
      case DependencyGraph.RW, DependencyGraph.RW_REALTIME -> "rw";
      case DependencyGraph.PROCESS -> "process";
      default -> "realtime";
    };
  }

  /** E.g. "the transaction of client 3 from line 4 to 9: append 1 to x, read x as [1]". */
  private String describe(int txn) {
    return "the %stransaction%s: %s"
        .formatted(
            history.outcome[txn] == TxnHistory.FAIL ? "aborted " : "",
            whoAndWhen(txn),
            String.join(", ", operations(txn)));
  }

  private String whoAndWhen(int txn) {
    return "%s %s"
        .formatted(
            history.process[txn] < 0 ? "" : " of " + history.who(txn),
            history.whole.completed[txn] == TxnHistory.NEVER
                ? "begun at line %d (outcome unknown)".formatted(history.invoked[txn] + 1)
                : "from line %d to %d"
                    .formatted(history.invoked[txn] + 1, history.whole.completed[txn] + 1));
  }

  private List<String> operations(int txn) {
    List<String> parts = new ArrayList<>();
    int end = Math.min(history.opStart[txn + 1], history.opStart[txn] + MOST_OPERATIONS);
    for (int op = history.opStart[txn]; op < end; op++) {
      parts.add(describeOperation(op));
    }
    if (end < history.opStart[txn + 1]) {
      parts.add("and %d more".formatted(history.opStart[txn + 1] - end));
    }
    return parts;
  }

  private String describeOperation(int op) {
    String key = history.keyOf(op);
    return switch (history.whole.opKind[op]) {
      case TxnHistory.WRITE ->
          "%s %s to key %s".formatted(lists ? "append" : "write", history.written(op), key);
      case TxnHistory.READ -> "read key %s as %s".formatted(key, history.whole.readText(op, lists));
      default -> "read key " + key;
    };
  }

  /**
   * A reason and its key, which is empty if no key or several could be the cause. The pattern's
   * arguments are the numbers of the two transactions, the key, and then {@code parts}.
   */
  private record Reason(String pattern, String key, Object... parts) {
    String words(int from, int to) {
      return pattern.formatted(Stream.concat(Stream.of(from, to, key), Stream.of(parts)).toArray());
    }
  }

  /** Why one transaction of a cycle precedes the next, and on which key. */
  private Reason reason(int from, int to, int type) {
    return switch (type) {
      case DependencyGraph.WW -> writeWrite(from, to);
      case DependencyGraph.WR -> writeRead(from, to);
      case DependencyGraph.RW -> readWrite(from, to);
      case DependencyGraph.WW_REALTIME ->
          new Reason(
              "both wrote the same key, and T%2$d's version was still current after T%1$d's"
                  + " version had been written, so T%2$d's is newer",
              onlyKey(from, TxnHistory.WRITE, to));
      case DependencyGraph.WW_FRACTURED ->
          new Reason(
              "both wrote the same key, and a transaction that saw another write of T%1$d read"
                  + " T%2$d's version of that key, so T%2$d's version is newer",
              onlyKey(from, TxnHistory.WRITE, to));
      case DependencyGraph.RW_REALTIME ->
          new Reason(
              "T%1$d read an older version of a key than T%2$d's: T%2$d's version was still"
                  + " current after the version that T%1$d read had been written",
              onlyKey(from, TxnHistory.READ, to));
      case DependencyGraph.PROCESS ->
          new Reason("%4$s completed T%1$d before it began T%2$d", "", history.who(from));
      default -> new Reason("T%1$d completed before T%2$d began", "");
    };
  }

  private Reason writeWrite(int from, int to) {
    for (int op : ops(from, TxnHistory.WRITE).toArray()) {
      for (int other : ops(to, TxnHistory.WRITE).toArray()) {
        if (history.opKey[op] == history.opKey[other]
            && replaces(history.opElement[op], to, other)) {
          String words = "T%2$d wrote %4$s to key %3$s after T%1$d had written %5$s";
          return new Reason(words, history.keyOf(op), history.written(other), history.written(op));
        }
      }
    }
    return new Reason("T%2$d wrote after T%1$d", "");
  }

  /**
   * Whether a write came after an element of the same key. For lists, a read shows them in that
   * order or shows only the element; for registers, the write's transaction read the element.
   */
  private boolean replaces(int element, int txn, int write) {
    if (!lists) {
      return reads(txn, history.opKey[write], element);
    }
    int later = history.opElement[write];
    boolean shownAlone = false;
    for (int op = 0; op < history.opKind.length; op++) {
      if (history.opKind[op] == TxnHistory.READ && history.opKey[op] == history.opKey[write]) {
        int place = place(op, element);
        int laterPlace = place(op, later);
        if (place >= 0 && laterPlace >= 0) {
          return place < laterPlace;
        }
        if (laterPlace >= 0) {
          return false;
        }
        shownAlone |= place >= 0;
      }
    }
    return shownAlone;
  }

  /** Whether the transaction read this element from the register. */
  private boolean reads(int txn, int key, int element) {
    return ops(txn, TxnHistory.READ)
        .anyMatch(op -> history.opKey[op] == key && RegisterReads.shown(history, op) == element);
  }

  private Reason writeRead(int from, int to) {
    for (int op : ops(to, TxnHistory.READ).toArray()) {
      for (int at = history.opLength[op] - 1; at >= 0; at--) {
        int element = history.shown(op, at);
        if (history.writer[element] == from) {
          String words = "T%2$d's read of key %3$s shows %4$s, which T%1$d wrote";
          return new Reason(words, history.keyOf(op), history.value(element));
        }
      }
    }
    return new Reason("T%2$d read what T%1$d wrote", "");
  }

  private Reason readWrite(int from, int to) {
    for (int op : ops(from, TxnHistory.READ).toArray()) {
      for (int other : ops(to, TxnHistory.WRITE).toArray()) {
        if (history.opKey[op] == history.opKey[other] && missed(op, to, other)) {
          String words = "T%1$d read key %3$s as %4$s and so missed T%2$d's write of %5$s";
          return new Reason(
              words, history.keyOf(op), history.readText(op, lists), history.written(other));
        }
      }
    }
    String key = onlyKey(from, TxnHistory.READ, to);
    String which = key.isEmpty() ? "a key" : "key %3$s";
    return new Reason(
        "T%1$d read " + which + " at an older version than the one that T%2$d wrote", key);
  }

  /** Whether the read predates the write; for a register, it saw nil or the replaced value. */
  private boolean missed(int read, int txn, int write) {
    if (lists) {
      return place(read, history.opElement[write]) < 0;
    }
    int shown = RegisterReads.shown(history, read);
    return shown == TxnHistory.NONE || reads(txn, history.opKey[write], shown);
  }

  /** The element's index in the read's result; negative if absent. */
  private int place(int read, int element) {
    for (int at = 0; at < history.opLength[read]; at++) {
      if (history.shown(read, at) == element) {
        return at;
      }
    }
    return -1;
  }

  private String onlyKey(int from, byte kind, int to) {
    int[] keys =
        keys(from, kind)
            .filter(key -> keys(to, TxnHistory.WRITE).anyMatch(own -> own == key))
            .toArray();
    return keys.length == 1 ? history.key(keys[0]) : "";
  }

  private IntStream keys(int txn, byte kind) {
    return ops(txn, kind).map(op -> history.opKey[op]).distinct();
  }

  private IntStream ops(int txn, byte kind) {
    return IntStream.range(history.opStart[txn], history.opStart[txn + 1])
        .filter(op -> history.opKind[op] == kind);
  }
}
