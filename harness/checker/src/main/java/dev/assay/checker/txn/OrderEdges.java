package dev.assay.checker.txn;

import dev.assay.checker.arrays.IntStack;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adds process-order and real-time edges to a graph. */
final class OrderEdges {
  private OrderEdges() {}

  /**
   * Adds edges from each transaction to those that its process began after it completed. An
   * indeterminate transaction gets no outgoing edge.
   */
  static void process(TxnHistory history, boolean[] part, DependencyGraph.Builder graph) {
    Map<Integer, OfProcess> processes = new HashMap<>();
    for (int txn = 0; txn < history.size(); txn++) {
      if (part[txn] && history.process[txn] >= 0) {
        processes
            .computeIfAbsent(history.process[txn], _ -> new OfProcess())
            .add(txn, history, graph);
      }
    }
  }

  /** The order of one process's transactions so far. */
  private static final class OfProcess {
    private @Nullable Chain chain;
    private int end = -1;

    private void add(int txn, TxnHistory history, DependencyGraph.Builder graph) {
      if (chain == null || end >= history.invoked[txn]) {
        chain = new Chain(graph, DependencyGraph.PROCESS);
      }
      chain.follow(txn);
      if (history.completed[txn] != TxnHistory.NEVER) {
        chain.join(txn);
        end = history.completed[txn];
      }
    }
  }

  /** Adds edges from each completed transaction to all that begin later. */
  static void realTime(TxnHistory history, boolean[] part, DependencyGraph.Builder graph) {
    Chain chain = new Chain(graph, DependencyGraph.REALTIME);
    for (int event : events(history, part)) {
      if (event == TxnHistory.NONE) {
        continue;
      }
      if ((event & 1) == 0) {
        chain.follow(event >> 1);
      } else {
        chain.join(event >> 1);
      }
    }
  }

  /** By history position: 2 × txn for an invocation, 2 × txn + 1 for a completion. */
  private static int[] events(TxnHistory history, boolean[] part) {
    int positions = 0;
    for (int txn = 0; txn < history.size(); txn++) {
      int end = history.completed[txn];
      positions = Math.max(positions, end == TxnHistory.NEVER ? history.invoked[txn] : end);
    }
    int[] events = IntStack.filled(positions + 1, TxnHistory.NONE);
    for (int txn = 0; txn < history.size(); txn++) {
      if (part[txn]) {
        events[history.invoked[txn]] = 2 * txn;
        if (history.completed[txn] != TxnHistory.NEVER) {
          events[history.completed[txn]] = 2 * txn + 1;
        }
      }
    }
    return events;
  }

  /**
   * An order of transactions as edges of one type: each that joins precedes all that follow later.
   * Auxiliary nodes keep the number of edges per transaction small.
   */
  static final class Chain {
    private final DependencyGraph.Builder graph;
    private final int type;
    private int link = TxnHistory.NONE;
    private boolean joining;

    Chain(DependencyGraph.Builder graph, int type) {
      this.graph = graph;
      this.type = type;
    }

    /** Orders the transaction before all that follow from now on. */
    void join(int txn) {
      if (!joining) {
        int next = graph.newNode();
        if (link != TxnHistory.NONE) {
          graph.add(link, next, type);
        }
        link = next;
        joining = true;
      }
      graph.add(txn, link, type);
    }

    /** Orders the transaction after all that have joined so far. */
    void follow(int txn) {
      joining = false;
      if (link != TxnHistory.NONE) {
        graph.add(link, txn, type);
      }
    }
  }
}
