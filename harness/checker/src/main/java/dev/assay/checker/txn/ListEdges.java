package dev.assay.checker.txn;

import static dev.assay.checker.txn.TxnHistory.NONE;

import dev.assay.checker.Meter;
import dev.assay.checker.arrays.IntStack;
import dev.assay.checker.txn.OrderEdges.Chain;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * The dependencies of list-append transactions, given the version order. Elements are never
 * removed, so one that was certainly appended but never read follows all that were read.
 */
final class ListEdges implements TxnAnalysis.Data {
  /** The limit, per transaction, on edges to unread elements. */
  private static final int UNREAD_EDGES = 8;

  private final TxnHistory history;
  private final ListVersions versions;
  private final boolean[] part;
  private final Meter meter;

  /** For each key, the transactions that appended elements that no read shows. */
  private final List<IntStack> unread = new ArrayList<>();

  ListEdges(TxnHistory history, ListVersions versions, boolean[] part, Meter meter) {
    this.history = history;
    this.versions = versions;
    this.part = part;
    this.meter = meter;
    for (int key = 0; key < history.keyCount(); key++) {
      unread.add(new IntStack(1));
    }
    for (int element = 0; element < versions.position.length; element++) {
      int writer = history.writer[element];
      if (versions.position[element] == NONE && writer != NONE && part[writer]) {
        unread.get(history.elementKey[element]).push(writer);
      }
    }
  }

  @Override
  public void addTo(DependencyGraph.Builder graph) {
    Adding adding = new Adding(graph);
    adding.writes();
    for (int txn = 0; txn < history.size(); txn++) {
      meter.step();
      if (part[txn] && history.outcome[txn] == TxnHistory.OK) {
        adding.reads(txn);
      }
    }
  }

  /**
   * Adds edges for all pairs that a list's version order relates, not only adjacent ones. An
   * appender precedes later appenders and readers of its element, and follows readers that missed
   * it. A reported cycle then needs no merely connecting transactions.
   */
  @Override
  public void addPairsTo(DependencyGraph.Builder graph, boolean[] among) {
    // By key: each read's length and transaction, packed into one long.
    List<List<Long>> reads = new ArrayList<>();
    unread.forEach(_ -> reads.add(new ArrayList<>(0)));
    history.forEachCommittedRead((txn, op) -> {
      int seen = among[txn] ? history.seen(txn, op, true) : NONE;
      if (seen >= 0) {
        reads.get(history.opKey[op]).add((long) seen << Integer.SIZE | txn);
      }
    });
    for (int key = 0; key < reads.size(); key++) {
      addPairs(
          graph, among, key, reads.get(key).stream().mapToLong(read -> read).sorted().toArray());
    }
  }

  private void addPairs(DependencyGraph.Builder graph, boolean[] among, int key, long[] reads) {
    Chain writes = new Chain(graph, DependencyGraph.WW);
    Chain writesAndReads = new Chain(graph, DependencyGraph.WR);
    Chain readsAndWrites = new Chain(graph, DependencyGraph.RW);
    IntConsumer write = ((IntConsumer) readsAndWrites::follow).andThen(writes::follow);
    int read = 0;
    int last = NONE;
    for (int place = 0; place <= versions.length[key]; place++) {
      int writer = place < versions.length[key] ? writer(among, key, place) : NONE;
      for (; read < reads.length && reads[read] >> Integer.SIZE == place; read++) {
        int reader = (int) reads[read];
        writesAndReads.follow(reader);
        // A reader that wrote the next version already precedes later writers through ww.
        if (reader != writer) {
          readsAndWrites.join(reader);
        }
      }
      if (writer != NONE && writer != last) {
        write.accept(writer);
        writes.join(writer);
        writesAndReads.join(writer);
        last = writer;
      }
    }
    Arrays.stream(unread.get(key).toArray()).filter(txn -> among[txn]).forEach(write);
  }

  /** For each key, the versions whose elements no read shows. */
  @Override
  public List<List<Version>> open() {
    return unread.stream()
        .map(writers -> Arrays.stream(writers.toArray()).distinct().mapToObj(Version::new).toList())
        .toList();
  }

  @Override
  public boolean missed(int read, int seen, int write) {
    int position = versions.position[history.opElement[write]];
    return position == NONE || position >= seen;
  }

  private int writer(boolean[] among, int key, int place) {
    int writer = history.writer[versions.element(key, place)];
    return writer != NONE && among[writer] ? writer : NONE;
  }

  /** Adds all edges to one graph. */
  private final class Adding {
    private final DependencyGraph.Builder graph;
    private long unreadEdges = 1_000_000 + (long) UNREAD_EDGES * history.size();

    private Adding(DependencyGraph.Builder graph) {
      this.graph = graph;
    }

    private void writes() {
      for (int key = 0; key < history.keyCount(); key++) {
        int before = NONE;
        for (int place = 0; place < versions.length[key]; place++) {
          int writer = writer(part, key, place);
          if (before != NONE && writer != NONE) {
            graph.add(before, writer, DependencyGraph.WW);
          }
          before = writer == NONE ? before : writer;
        }
        if (before != NONE) {
          toUnread(key, before, DependencyGraph.WW);
        }
      }
    }

    private void toUnread(int key, int from, int type) {
      IntStack writers = unread.get(key);
      for (int at = 0; at < writers.size() && unreadEdges > 0; at++) {
        graph.add(from, writers.at(at), type);
        unreadEdges--;
      }
      if (unreadEdges == 0) {
        graph.leaveOut();
      }
    }

    private void reads(int txn) {
      for (int op = history.opStart[txn]; op < history.opStart[txn + 1]; op++) {
        if (history.opKind[op] == TxnHistory.READ) {
          read(txn, op);
        }
      }
    }

    /** A read depends on the version before its own transaction's appends. */
    private void read(int txn, int op) {
      int key = history.opKey[op];
      int seen = history.seen(txn, op, true);
      if (seen == NONE || seen > versions.length[key]) {
        return;
      }
      if (seen > 0 && writer(part, key, seen - 1) != NONE) {
        graph.add(writer(part, key, seen - 1), txn, DependencyGraph.WR);
      }
      if (seen == versions.length[key]) {
        toUnread(key, txn, DependencyGraph.RW);
      } else if (writer(part, key, seen) != NONE) {
        graph.add(txn, writer(part, key, seen), DependencyGraph.RW);
      }
    }
  }
}
