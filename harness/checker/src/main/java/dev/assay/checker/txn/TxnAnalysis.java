package dev.assay.checker.txn;

import dev.assay.checker.Meter;
import dev.assay.checker.arrays.IntStack;
import dev.assay.checker.txn.VersionSearch.VersionTrial;
import dev.assay.checker.verdict.LimitReached;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of analyzing a transaction history.
 *
 * @param order a serial order, if the model requires one and it was found
 * @param unknown why the verdict is unknown if no anomaly was found; otherwise empty
 */
record TxnAnalysis(Anomalies anomalies, int[] order, String unknown) {
  private static final int[] NO_ORDER = {};
  private static final String TOO_MANY =
      "No anomaly was found, but there are too many dependencies to check them all.";

  private static final String MANY_ORDERS =
      "The reads do not determine the order of each key's versions, and there are too many possible"
          + " orders to check them all. Assay found no anomaly common to all orders.";

  static TxnAnalysis of(TxnHistory history, boolean lists, Consistency consistency, Meter meter) {
    Anomalies anomalies = new Anomalies();
    try {
      String twice = writtenTwice(history);
      if (!twice.isEmpty()) {
        return new TxnAnalysis(anomalies, NO_ORDER, twice);
      }
      return new Analyst(history, lists, consistency, anomalies, meter).run();
    } catch (LimitReached limit) {
      return new TxnAnalysis(anomalies, NO_ORDER, limit.undecided());
    }
  }

  private static String writtenTwice(TxnHistory history) {
    for (int txn = 0; txn < history.size(); txn++) {
      for (int op = history.opStart[txn]; op < history.opStart[txn + 1]; op++) {
        int element = history.opElement[op];
        if (history.opKind[op] == TxnHistory.WRITE
            && history.outcome[txn] != TxnHistory.FAIL
            && history.writerOp[element] != op) {
          return "The value %s is written to key %s twice, so a read of it is ambiguous."
              .formatted(history.value(element), history.keyOf(op));
        }
      }
    }
    return "";
  }

  /** What is known about the version order. */
  interface Data {
    /** Adds the dependency edges. */
    void addTo(DependencyGraph.Builder graph);

    /** Adds the dependencies among some transactions, including implied ones. */
    void addPairsTo(DependencyGraph.Builder graph, boolean[] among);

    /** The versions of each key whose order is partly or wholly unknown. */
    List<List<Version>> open();

    /**
     * Whether a read certainly saw an older version than the one a write to its key created. The
     * read shows other transactions' writes, and {@code seen} counts those elements.
     */
    boolean missed(int read, int seen, int write);
  }

  private record Analyst(
      TxnHistory history,
      boolean lists,
      Consistency consistency,
      Anomalies anomalies,
      Meter meter) {
    TxnAnalysis run() {
      boolean strict = consistency.level() == AnomalyKind.Level.REALTIME;
      boolean[] part = part();
      Data data = data(part, strict);
      new LostUpdates(history, lists, anomalies).find();
      DependencyGraph graph = builder(data, part, !strict).build();
      Components components = new Components(graph, DependencyGraph.ALL);
      if (components.cyclic || !graph.complete) {
        new FracturedReads(history, lists, data, anomalies).find();
      }
      if (components.cyclic) {
        CycleExplainer explainer = new CycleExplainer(history, lists);
        Cycles.find(pairs(data, components, part).build(), consistency, meter).stream()
            .map(each -> each.certain(history))
            .filter(each -> !anomalies.kinds().contains(each.kind()))
            .forEach(each -> anomalies.add(each.kind(), () -> explainer.explain(each)));
      }
      boolean clean = !consistency.ordered() && graph.complete && lists && !components.cyclic;
      if (clean || anomalies.kinds().stream().anyMatch(consistency::forbids)) {
        return new TxnAnalysis(anomalies, NO_ORDER, "");
      }
      if (!consistency.ordered()) {
        return graph.complete ? search(data, part, graph) : unknown(TOO_MANY);
      }
      return components.cyclic
          ? unknown("Assay found a dependency cycle that it cannot classify.")
          : witness(data, components, part, graph);
    }

    private TxnAnalysis unknown(String reason) {
      return new TxnAnalysis(anomalies, NO_ORDER, reason);
    }

    private Data data(boolean[] part, boolean strict) {
      if (lists) {
        return new ListEdges(history, new ListVersions(history, anomalies, meter), part, meter);
      }
      RegisterReads.check(history, anomalies);
      return new RegisterEdges(history, part, strict, meter);
    }

    /**
     * Marks the transactions that certainly took effect: committed ones and, unless the model
     * allows aborted reads, indeterminate ones whose writes a committed one read.
     */
    private boolean[] part() {
      boolean[] part = new boolean[history.size()];
      for (int txn = 0; txn < part.length; txn++) {
        part[txn] = history.outcome[txn] == TxnHistory.OK;
      }
      if (consistency.forbids(AnomalyKind.G1A)) {
        history.forEachCommittedRead((_, op) -> markWriters(part, op));
      }
      return part;
    }

    private void markWriters(boolean[] part, int op) {
      for (int at = history.opLength[op] - 1; at >= 0; at--) {
        int writer = history.writer[history.shown(op, at)];
        if (writer != TxnHistory.NONE && history.outcome[writer] == TxnHistory.INFO) {
          part[writer] = true;
        }
      }
    }

    private DependencyGraph.Builder builder(Data data, boolean[] part, boolean process) {
      DependencyGraph.Builder graph =
          new DependencyGraph.Builder(history.size(), 4 * history.size());
      data.addTo(graph);
      addOrder(graph, part, process);
      return graph;
    }

    /** All-pairs dependencies among transactions on cycles, so reported cycles are minimal. */
    private DependencyGraph.Builder pairs(Data data, Components components, boolean[] part) {
      int[] sizes = components.sizes();
      boolean[] cyclic = new boolean[part.length];
      for (int txn = 0; txn < part.length; txn++) {
        cyclic[txn] = part[txn] && sizes[components.of[txn]] > 1;
      }
      DependencyGraph.Builder graph = new DependencyGraph.Builder(history.size(), 64);
      data.addPairsTo(graph, cyclic);
      addOrder(graph, cyclic, true);
      return graph;
    }

    private void addOrder(DependencyGraph.Builder graph, boolean[] part, boolean process) {
      if (process && consistency.reaches(AnomalyKind.Level.PROCESS)) {
        OrderEdges.process(history, part, graph);
      }
      if (consistency.reaches(AnomalyKind.Level.REALTIME)) {
        OrderEdges.realTime(history, part, graph);
      }
    }

    private TxnAnalysis witness(
        Data data, Components components, boolean[] part, DependencyGraph graph) {
      int[] order = topological(components, part);
      String fault = TxnReplay.fault(history, order, lists, consistency.level());
      if (!fault.isEmpty() && !lists) {
        order = RegisterOrder.find(history, part, consistency.level(), meter);
        fault = TxnReplay.fault(history, order, false, consistency.level());
      }
      if (fault.isEmpty()) {
        return new TxnAnalysis(anomalies, order, "");
      }
      String none =
          "No anomaly was found, but no valid serial order was found either: %s.".formatted(fault);
      return graph.complete ? search(data, part, graph) : unknown(none);
    }

    /** Searches the version orders that the reads leave open. */
    private TxnAnalysis search(Data data, boolean[] part, DependencyGraph graph) {
      VersionTrial trial =
          new VersionTrial(
              consistency,
              anomalies.kinds(),
              (chosen, components) -> {
                DependencyGraph.Builder builder =
                    components == null ? builder(data, part, true) : pairs(data, components, part);
                chosen.addTo(builder);
                return builder.build();
              },
              history,
              meter);
      int[] places = earliestFirst(graph, consistency.certain());
      VersionSearch.Answer answer = VersionSearch.find(data.open(), places, trial);
      return switch (answer) {
        case FOUND -> explained(trial, part);
        case GAVE_UP -> unknown(MANY_ORDERS);
        case NONE -> {
          CycleExplainer explainer = new CycleExplainer(history, lists);
          trial
              .violation(explainer)
              .ifPresent(each -> anomalies.addOneOfMany(each, trial.broken()));
          yield unknown("Assay found a dependency cycle that it cannot classify.");
        }
      };
    }

    /**
     * Positions in a topological order of the edges of these types and of all edges on no cycle.
     * Ties go to the transaction that completed first.
     */
    private int[] earliestFirst(DependencyGraph graph, int mask) {
      Components components = new Components(graph, DependencyGraph.ALL);
      int[] end = IntStack.filled(graph.nodes(), -1);
      System.arraycopy(history.completed, 0, end, 0, history.size());
      for (int node = 0; node < history.size(); node++) {
        for (int edge = graph.first[node]; edge < graph.first[node + 1]; edge++) {
          if (graph.type(edge) == DependencyGraph.WR) {
            end[node] = Math.min(end[node], history.completed[graph.target[edge]]);
          }
        }
      }
      return graph.places(
          (node, edge) ->
              (graph.type(edge) & mask) != 0 || !components.together(node, graph.target[edge])
                  ? 1
                  : 0,
          (a, b) -> Integer.compare(end[a], end[b]));
    }

    private TxnAnalysis explained(VersionTrial trial, boolean[] part) {
      if (!consistency.ordered()) {
        return new TxnAnalysis(anomalies, NO_ORDER, "");
      }
      int[] order = topological(new Components(trial.last(), DependencyGraph.ALL), part);
      String fault = TxnReplay.fault(history, order, lists, consistency.level());
      return new TxnAnalysis(
          anomalies,
          order,
          fault.isEmpty()
              ? ""
              : "No anomaly was found, but a replay did not confirm the checker's serial order: %s."
                  .formatted(fault));
    }

    private int[] topological(Components components, boolean[] part) {
      int[] byComponent = IntStack.filled(components.count(), TxnHistory.NONE);
      for (int txn = 0; txn < history.size(); txn++) {
        if (part[txn]) {
          byComponent[components.count() - 1 - components.of[txn]] = txn;
        }
      }
      return Arrays.stream(byComponent).filter(txn -> txn != TxnHistory.NONE).toArray();
    }
  }

  /** Finds pairs of transactions that replaced the same version. */
  private record LostUpdates(TxnHistory history, boolean lists, Anomalies anomalies) {
    void find() {
      Map<Long, Integer> replaced = new HashMap<>();
      history.forEachCommittedRead((txn, op) -> {
        if (!history.touchedBefore(txn, op) && !history.lastWriteOfKey(txn, op) && !own(txn, op)) {
          look(replaced, txn, op);
        }
      });
    }

    private boolean own(int txn, int op) {
      int length = history.opLength[op];
      return length > 0 && history.writer[history.shown(op, length - 1)] == txn;
    }

    private void look(Map<Long, Integer> replaced, int txn, int op) {
      int length = history.opLength[op];
      int last = length == 0 ? 0 : history.shown(op, length - 1) + 1;
      Integer other = replaced.putIfAbsent((long) history.opKey[op] << 32 | last, txn);
      if (other != null) {
        anomalies.add(
            AnomalyKind.LOST_UPDATE,
            List.of(other, txn),
            "two transactions read key %s as %s, and both replaced that version",
            "T1 and T2 read the same version of key %s, wrote to that key and committed, so"
                + " the later one missed the other's write.",
            List.of(history.keyOf(op), history.readText(op, lists)));
      }
    }
  }

  /**
   * Finds transactions that saw part of another: they read one of its versions, and on another key
   * a version older than its write (Bailis et al., "Scalable atomic visibility with RAMP
   * transactions", SIGMOD 2014).
   */
  record FracturedReads(TxnHistory history, boolean lists, Data versions, Anomalies anomalies) {

    void find() {
      for (int txn = 0; txn < history.size(); txn++) {
        if (history.outcome[txn] == TxnHistory.OK) {
          look(txn);
        }
      }
    }

    private void look(int txn) {
      Set<Integer> looked = new HashSet<>();
      for (int op = history.opStart[txn]; op < history.opStart[txn + 1]; op++) {
        int seen = history.seen(txn, op, lists);
        if (seen > 0) {
          int writer = history.writer[history.shown(op, seen - 1)];
          if (writer != TxnHistory.NONE
              && history.outcome[writer] != TxnHistory.FAIL
              && looked.add(writer)
              && missesSome(txn, writer)) {
            add(writer, txn);
          }
        }
      }
    }

    private boolean missesSome(int txn, int writer) {
      for (int op = history.opStart[txn]; op < history.opStart[txn + 1]; op++) {
        int seen = history.seen(txn, op, lists);
        for (int write = history.opStart[writer];
            seen != TxnHistory.NONE && write < history.opStart[writer + 1];
            write++) {
          if (history.opKind[write] == TxnHistory.WRITE
              && history.opKey[write] == history.opKey[op]
              && !shows(op, seen, writer)
              && versions.missed(op, seen, write)) {
            return true;
          }
        }
      }
      return false;
    }

    /** Whether the version read is the writer's own, in which case the read is not fractured. */
    private boolean shows(int read, int seen, int writer) {
      return seen > 0 && history.writer[history.shown(read, seen - 1)] == writer;
    }

    private void add(int writer, int reader) {
      int[] types = {DependencyGraph.WR, DependencyGraph.RW};
      var cycle = new Cycles.Cycle(AnomalyKind.FRACTURED_READ, new int[] {writer, reader}, types);
      anomalies.add(cycle.kind(), () -> new CycleExplainer(history, lists).explain(cycle));
    }
  }

  /**
   * Verifies an order of transactions: each committed one appears once, real-time or process order
   * is respected where it counts, and every read returns what the preceding transactions and its
   * own earlier operations left. It shares only the history with the search.
   */
  static final class TxnReplay {
    private final TxnHistory history;
    private final boolean lists;

    /** Each key holds the first {@code length[key]} elements of its array. */
    private final int[][] content;

    private final int[] length;

    /** The latest invocation among the transactions replayed so far, overall and per process. */
    private int lastInvoked = -1;

    private final Map<Integer, Integer> lastOfProcess = new HashMap<>();

    private TxnReplay(TxnHistory history, boolean lists) {
      this.history = history;
      this.lists = lists;
      this.content = new int[history.keyCount()][4];
      this.length = new int[history.keyCount()];
    }

    /** Replays the order on lists or registers; returns what is wrong, or an empty string. */
    static String fault(TxnHistory history, int[] order, boolean lists, AnomalyKind.Level level) {
      return new TxnReplay(history, lists).fault(order, level);
    }

    private String name(int txn) {
      return "the transaction at line " + (history.invoked[txn] + 1);
    }

    private String fault(int[] order, AnomalyKind.Level level) {
      boolean[] placed = new boolean[history.size()];
      for (int txn : order) {
        if (placed[txn] || history.outcome[txn] == TxnHistory.FAIL) {
          return name(txn) + " is ordered twice, or is ordered although it failed";
        }
        placed[txn] = true;
        if (level != AnomalyKind.Level.PLAIN && tooLate(txn, level)) {
          return name(txn) + " completed before a transaction ordered ahead of it began";
        }
        for (int op = history.opStart[txn]; op < history.opStart[txn + 1]; op++) {
          if (!step(op)) {
            return name(txn) + " has a read that contradicts the transactions ordered before it";
          }
        }
      }
      for (int txn = 0; txn < history.size(); txn++) {
        if (!placed[txn] && history.outcome[txn] == TxnHistory.OK) {
          return name(txn) + " is missing from the order";
        }
      }
      return "";
    }

    /** Whether a transaction that must follow this one was already replayed. */
    private boolean tooLate(int txn, AnomalyKind.Level level) {
      if (level == AnomalyKind.Level.REALTIME) {
        boolean late = history.completed[txn] < lastInvoked;
        lastInvoked = Math.max(lastInvoked, history.invoked[txn]);
        return late;
      }
      int process = history.process[txn];
      if (process < 0) {
        return false;
      }
      int last = lastOfProcess.merge(process, history.invoked[txn], Math::max);
      return history.completed[txn] < last;
    }

    private boolean step(int op) {
      int key = history.opKey[op];
      if (history.opKind[op] == TxnHistory.WRITE) {
        write(key, history.opElement[op]);
        return true;
      }
      int from = history.opElement[op];
      return history.opKind[op] == TxnHistory.UNREAD
          || Arrays.equals(
              history.pool, from, from + history.opLength[op], content[key], 0, length[key]);
    }

    private void write(int key, int element) {
      if (!lists) {
        length[key] = 0;
      } else if (length[key] == content[key].length) {
        content[key] = Arrays.copyOf(content[key], 2 * length[key]);
      }
      content[key][length[key]++] = element;
    }
  }
}
