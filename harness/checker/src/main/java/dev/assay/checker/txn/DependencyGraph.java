package dev.assay.checker.txn;

import dev.assay.checker.arrays.IntStack;
import dev.assay.checker.history.IntColumn;
import java.util.Arrays;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;

/**
 * A dependency graph in arrays: node n has the edges from {@code first[n]} to {@code first[n + 1]}.
 * Nodes below {@link #transactions} are transactions. The others are auxiliary, such as points in
 * real time between completions and later invocations, and keep the number of edges small.
 */
final class DependencyGraph {
  /** The target wrote the version after one that the source wrote. */
  static final int WW = 1;

  /** The target read a version that the source wrote. */
  static final int WR = 2;

  /** The target wrote the version after one that the source read. */
  static final int RW = 4;

  /** The source completed before the same process began the target. */
  static final int PROCESS = 8;

  /** The source completed before the target began. */
  static final int REALTIME = 16;

  /** As {@link #WW}, if writes of one register take effect in real time. */
  static final int WW_REALTIME = 32;

  /** As {@link #RW}, under the same condition. */
  static final int RW_REALTIME = 64;

  /** The source's version precedes the target's, or else some read is fractured. */
  static final int WW_FRACTURED = 128;

  static final int ANY_RW = RW | RW_REALTIME;
  static final int ALL = 255;

  final int transactions;
  final int[] first;
  final int[] target;
  private final byte[] type;

  /** Whether no edge was omitted; otherwise the absence of cycles proves nothing. */
  final boolean complete;

  private DependencyGraph(
      int transactions, int[] first, int[] target, byte[] type, boolean complete) {
    this.complete = complete;
    this.transactions = transactions;
    this.first = first;
    this.target = target;
    this.type = type;
  }

  int nodes() {
    return first.length - 1;
  }

  int type(int edge) {
    return type[edge] & ALL;
  }

  /**
   * Each node's position in a topological order of the edges for which {@code kept} returns 1
   * (given node and edge; else 0). {@code first} breaks ties. Nodes on or after a cycle come last.
   */
  int[] places(IntBinaryOperator kept, Comparator<Integer> first) {
    int[] before = new int[nodes()];
    for (int node = 0; node < before.length; node++) {
      for (int edge = this.first[node]; edge < this.first[node + 1]; edge++) {
        before[target[edge]] += kept.applyAsInt(node, edge);
      }
    }
    PriorityQueue<Integer> free = new PriorityQueue<>(first);
    IntStream.range(0, before.length).filter(node -> before[node] == 0).forEach(free::add);
    int[] places = IntStack.filled(before.length, before.length);
    for (int place = 0; !free.isEmpty(); place++) {
      int node = free.remove();
      places[node] = place;
      for (int edge = this.first[node]; edge < this.first[node + 1]; edge++) {
        if (kept.applyAsInt(node, edge) == 1 && --before[target[edge]] == 0) {
          free.add(target[edge]);
        }
      }
    }
    return places;
  }

  /** A renumbered subgraph, with the original number of each node. */
  record Part(DependencyGraph graph, int[] original) {}

  /** The nodes that lie on cycles, and the edges between them. */
  Part cyclicPart(Components components) {
    int[] sizes = components.sizes();
    IntStack kept = new IntStack();
    int[] number = new int[nodes()];
    int keptTransactions = 0;
    for (int node = 0; node < nodes(); node++) {
      if (sizes[components.of[node]] > 1) {
        number[node] = kept.size();
        kept.push(node);
        keptTransactions += node < transactions ? 1 : 0;
      }
    }
    Builder part = new Builder(keptTransactions, 64);
    part.nodes = kept.size();
    for (int at = 0; at < kept.size(); at++) {
      int node = kept.at(at);
      for (int edge = first[node]; edge < first[node + 1]; edge++) {
        if (components.together(node, target[edge])) {
          part.add(at, number[target[edge]], type(edge));
        }
      }
    }
    return new Part(part.build(), kept.toArray());
  }

  /** Collects edges, ignoring self-loops. */
  static final class Builder {
    private final int transactions;
    private int nodes;
    private final IntColumn from = new IntColumn();
    private final IntColumn to = new IntColumn();
    private byte[] types;
    private boolean complete = true;

    Builder(int transactions, int expectedEdges) {
      this.transactions = transactions;
      this.nodes = transactions;

      this.types = new byte[Math.max(1, expectedEdges)];
    }

    /** Records that edges were omitted because there are too many. */
    void leaveOut() {
      complete = false;
    }

    int newNode() {
      return nodes++;
    }

    void add(int source, int destination, int type) {
      if (source == destination) {
        return;
      }
      int at = from.size();
      if (at == types.length) {
        types = Arrays.copyOf(types, 2 * at);
      }
      types[at] = (byte) type;
      from.add(source);
      to.add(destination);
    }

    DependencyGraph build() {
      int edges = from.size();
      int[] first = new int[nodes + 1];
      for (int at = 0; at < edges; at++) {
        first[from.get(at) + 1]++;
      }
      for (int node = 0; node < nodes; node++) {
        first[node + 1] += first[node];
      }
      int[] next = first.clone();
      int[] target = new int[edges];
      byte[] type = new byte[edges];
      for (int at = 0; at < edges; at++) {
        int slot = next[from.get(at)]++;
        target[slot] = to.get(at);
        type[slot] = types[at];
      }
      return new DependencyGraph(transactions, first, target, type, complete);
    }
  }
}
