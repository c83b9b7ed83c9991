package dev.assay.checker.txn;

import static dev.assay.checker.txn.DependencyGraph.ANY_RW;

import dev.assay.checker.Meter;
import dev.assay.checker.arrays.IntStack;
import dev.assay.checker.txn.OrderEdges.Chain;
import java.util.Arrays;
import org.jgrapht.Graph;
import org.jgrapht.GraphPath;
import org.jgrapht.alg.shortestpath.DijkstraShortestPath;
import org.jgrapht.graph.DirectedWeightedPseudograph;
import org.jgrapht.graph.MaskSubgraph;
import org.jspecify.annotations.Nullable;

/**
 * Finds the cycle of one class with the fewest transactions, searching from each transaction back
 * to itself over pairs of a node and a path state. Auxiliary nodes (see {@link Chain}) add no
 * length. JGraphT searches small graphs; large ones are searched breadth first in their arrays.
 */
final class ShortestCycle {
  /** After this many edges, a search stops if it has a cycle or none is needed. */
  private static final long EDGES = 20_000_000;

  /** The maximum number of edges of a small graph. */
  private static final int SMALL = 500;

  /** Path state: no rw edge other than the first edge. */
  private static final int NO_OTHER = 0;

  /** The last edge was rw. */
  private static final int LAST = 1;

  /** There was another rw edge. */
  private static final int OTHER = 2;

  /** The path has not yet reached a second transaction. */
  private static final int BEGUN = 4;

  private static final int STATES = 5;

  private final DependencyGraph graph;
  private final Shape shape;
  private final Meter meter;
  private final int[] seenIn;
  private final int[] cameBy;
  private final int[] cameFrom;
  private IntStack near = new IntStack();
  private IntStack far = new IntStack();
  private int round;
  private long passed;
  private final boolean small;
  private final Graph<Integer, Hop> ways = new DirectedWeightedPseudograph<>(Hop.class);

  ShortestCycle(DependencyGraph graph, Shape shape, Meter meter) {
    this(graph, shape, meter, graph.target.length <= SMALL);
  }

  ShortestCycle(DependencyGraph graph, Shape shape, Meter meter, boolean small) {
    this.small = small;
    this.graph = graph;
    this.shape = shape;
    this.meter = meter;
    this.seenIn = new int[STATES * graph.nodes()];
    this.cameBy = new int[STATES * graph.nodes()];
    this.cameFrom = new int[STATES * graph.nodes()];
  }

  /** The constraint on the rw edges of a cycle that begins with one. */
  enum Rule {
    NONE,
    /** There is another rw edge, and no two are adjacent. */
    APART,
    /** Another rw edge follows immediately. */
    TOGETHER
  }

  /** The cycle to look for: the allowed types of the first edge and of the others. */
  record Shape(int first, int others, Rule rule) {}

  /** The shortest cycle, or null. Unless {@code needed}, the search may give up early. */
  Cycles.@Nullable Cycle find(AnomalyKind kind, boolean needed) {
    boolean[] starts = CycleStarts.of(graph, shape);
    boolean[] againstTime = againstTime(shape.first());
    Components components = new Components(graph, shape.first() | shape.others());
    Cycles.Cycle best = null;
    int bound = Integer.MAX_VALUE;
    for (int turn = 0; turn < 2; turn++) {
      for (int node = 0; node < graph.transactions; node++) {
        if (!starts[node] || againstTime[node] != (turn == 0)) {
          continue;
        }
        meter.look();
        Cycles.Cycle cycle =
            small ? inSmall(node, kind, bound) : inLarge(node, kind, components, bound);
        if (cycle != null) {
          best = cycle;
          bound = cycle.transactions().length;
        }
        if (bound == 2 || (passed > EDGES && (best != null || !needed))) {
          return best;
        }
      }
    }
    return best;
  }

  /** The shortest cycle through {@code start} that is shorter than {@code fewerThan}. */
  private Cycles.@Nullable Cycle inSmall(int start, AnomalyKind kind, int fewerThan) {
    int first = STATES * start + BEGUN;
    int last = STATES * start + lastState();
    addWaysFrom(first);
    addWaysFrom(last);
    Graph<Integer, Hop> open =
        new MaskSubgraph<>(
            ways,
            pair -> pair / STATES == start && pair != first && pair != last,
            hop -> hop.from() % STATES == BEGUN && graph.target[hop.edge()] == start);
    GraphPath<Integer, Hop> path =
        new DijkstraShortestPath<>(open, fewerThan - 1).getPath(first, last);
    if (path == null) {
      return null;
    }
    cameFrom[first] = TxnHistory.NONE;
    cameBy[first] = TxnHistory.NONE;
    for (Hop hop : path.getEdgeList()) {
      cameFrom[ways.getEdgeTarget(hop)] = hop.from();
      cameBy[ways.getEdgeTarget(hop)] = hop.edge();
    }
    return trace(kind, cameFrom[last], cameBy[last]);
  }

  /** An edge of the graph, taken from a (node, state) pair. */
  private record Hop(int from, int edge) {}

  private void addWaysFrom(int first) {
    IntStack added = new IntStack();
    if (ways.addVertex(first)) {
      added.push(first);
    }
    for (int at = 0; at < added.size(); at++) {
      int pair = added.at(at);
      for (int edge = graph.first[pair / STATES]; edge < graph.first[pair / STATES + 1]; edge++) {
        int state = step(pair % STATES, edge);
        if (state >= 0) {
          int next = STATES * graph.target[edge] + state;
          if (ways.addVertex(next)) {
            added.push(next);
          }
          Hop hop = new Hop(pair, edge);
          ways.addEdge(pair, next, hop);
          ways.setEdgeWeight(hop, graph.target[edge] < graph.transactions ? 1 : 0);
        }
      }
    }
  }

  /** As {@code inSmall}, without allocating an object per edge. */
  private Cycles.@Nullable Cycle inLarge(
      int start, AnomalyKind kind, Components components, int fewerThan) {
    round++;
    near.truncate(0);
    far.truncate(0);
    enter(near, STATES * start + BEGUN, TxnHistory.NONE, TxnHistory.NONE);
    for (int length = 1; length < fewerThan && near.size() > 0; length++) {
      for (int at = 0; at < near.size(); at++) {
        int pair = near.at(at);
        int source = pair / STATES;
        for (int edge = graph.first[source]; edge < graph.first[source + 1]; edge++) {
          int target = graph.target[edge];
          int state = components.together(start, target) ? step(pair % STATES, edge) : -1;
          if (target == start && length > 1 && state == lastState()) {
            return trace(kind, pair, edge);
          }
          if (state >= 0 && target != start && seenIn[STATES * target + state] != round) {
            enter(target < graph.transactions ? far : near, STATES * target + state, pair, edge);
          }
        }
        passed += graph.first[source + 1] - graph.first[source];
      }
      IntStack done = near;
      near = far;
      far = done;
      far.truncate(0);
    }
    return null;
  }

  /** The path state after one more edge; negative if the edge is not allowed. */
  private int step(int state, int edge) {
    int type = graph.type(edge);
    boolean begun = state == BEGUN;
    if ((type & (begun ? shape.first() : shape.others())) == 0) {
      return -1;
    }
    if (graph.target[edge] >= graph.transactions) {
      return state;
    }
    boolean rw = (type & ANY_RW) != 0;
    return switch (shape.rule()) {
      case NONE -> NO_OTHER;
      case APART -> begun ? LAST : !rw ? state & OTHER : (state & LAST) == 0 ? OTHER | LAST : -1;
      case TOGETHER -> begun ? NO_OTHER : rw || state == OTHER ? OTHER : -1;
    };
  }

  /** The state in which a path may close the cycle. */
  private int lastState() {
    return shape.rule() == Rule.NONE ? NO_OTHER : OTHER;
  }

  private void enter(IntStack queue, int pair, int from, int edge) {
    seenIn[pair] = round;
    cameFrom[pair] = from;
    cameBy[pair] = edge;
    queue.push(pair);
  }

  /**
   * Returns null if the path visits a transaction twice. It is then not itself a cycle of this
   * class, and a shorter one of this or a more severe class exists.
   */
  private Cycles.@Nullable Cycle trace(AnomalyKind kind, int last, int closing) {
    IntStack nodes = new IntStack();
    IntStack types = new IntStack();
    int type = graph.type(closing);
    for (int pair = last; pair != TxnHistory.NONE; pair = cameFrom[pair]) {
      if (pair / STATES < graph.transactions) {
        nodes.push(pair / STATES);
        types.push(type);
      }
      type = cameBy[pair] == TxnHistory.NONE ? type : graph.type(cameBy[pair]);
    }
    int[] transactions = reversed(nodes);
    boolean simple = Arrays.stream(transactions).distinct().count() == transactions.length;
    return simple ? new Cycles.Cycle(kind, transactions, reversed(types)) : null;
  }

  private static int[] reversed(IntStack stack) {
    int[] array = new int[stack.size()];
    Arrays.setAll(array, at -> stack.at(array.length - 1 - at));
    return array;
  }

  /**
   * Marks the transactions with an edge of these types to one that completed before they began.
   * Each such edge lies on a cycle of two, the shortest possible. Auxiliary nodes are numbered in
   * {@link Chain} order, so a lower real-time node is earlier.
   */
  private boolean[] againstTime(int types) {
    int[] over = IntStack.filled(graph.nodes(), Integer.MAX_VALUE);
    int[] begun = IntStack.filled(graph.transactions, -1);
    for (int node = graph.nodes() - 1; node >= 0; node--) {
      for (int edge = graph.first[node]; edge < graph.first[node + 1]; edge++) {
        int target = graph.target[edge];
        if (graph.type(edge) == DependencyGraph.REALTIME && target >= graph.transactions) {
          over[node] = target;
        } else if (graph.type(edge) == DependencyGraph.REALTIME) {
          begun[target] = node;
        }
      }
    }
    soonest(over);
    boolean[] against = new boolean[graph.transactions];
    for (int txn = 0; txn < against.length; txn++) {
      for (int edge = graph.first[txn]; edge < graph.first[txn + 1]; edge++) {
        against[txn] |= (graph.type(edge) & types) != 0 && over[graph.target[edge]] <= begun[txn];
      }
    }
    return against;
  }

  /** For each auxiliary node, the earliest completion among the transactions it leads to. */
  private void soonest(int[] over) {
    for (int node = graph.nodes() - 1; node >= graph.transactions; node--) {
      for (int edge = graph.first[node]; edge < graph.first[node + 1]; edge++) {
        if (graph.type(edge) != DependencyGraph.REALTIME) {
          over[node] = Math.min(over[node], over[graph.target[edge]]);
        }
      }
    }
  }

  /**
   * Rules out most transactions that cannot start a cycle of a shape, to avoid futile searches in a
   * large graph.
   */
  record CycleStarts(DependencyGraph graph, Shape shape) {

    /** Marks the transactions at which a cycle of this shape may start. */
    static boolean[] of(DependencyGraph graph, Shape shape) {
      Components components = new Components(graph, shape.first() | shape.others());
      boolean[] starts = new boolean[graph.transactions];
      if (!components.cyclic) {
        return starts;
      }
      CycleStarts finder = new CycleStarts(graph, shape);
      int[] places = shape.rule() == Rule.NONE ? finder.places() : null;
      int[] earliest = places == null ? new int[graph.nodes()] : finder.earliest(places);
      Components apart =
          shape.rule() == Rule.APART
              ? new Components(finder.pairs(components), DependencyGraph.ALL)
              : null;
      int[] sizes = apart == null ? new int[0] : apart.sizes();
      for (int node = 0; node < starts.length; node++) {
        boolean possible = apart == null || sizes[apart.of[2 * node]] > 1;
        for (int edge = graph.first[node]; possible && edge < graph.first[node + 1]; edge++) {
          starts[node] |=
              (graph.type(edge) & shape.first()) != 0
                  && components.together(node, graph.target[edge])
                  && (places == null || earliest[graph.target[edge]] <= places[node]);
        }
      }
      return starts;
    }

    /**
     * A topological order of all edges except those allowed only first in a cycle, so no return
     * path goes from a later position to an earlier one. Nodes on or after cycles of these edges
     * come last. Ties go by invocation, so that few edges point backward.
     */
    private int[] places() {
      return graph.places(
          (_, edge) -> keeps(edge) ? 1 : 0, (a, b) -> Integer.compare(rank(a), rank(b)));
    }

    private int rank(int node) {
      return node < graph.transactions ? node : -1;
    }

    private boolean keeps(int edge) {
      return (graph.type(edge) & shape.others()) != 0;
    }

    /** The earliest position that a first edge reaches through each node. */
    private int[] earliest(int[] places) {
      int[] earliest = places.clone();
      for (int node = graph.nodes() - 1; node >= graph.transactions; node--) {
        earliest[node] = Integer.MAX_VALUE;
        for (int edge = graph.first[node]; edge < graph.first[node + 1]; edge++) {
          earliest[node] = Math.min(earliest[node], earliest[graph.target[edge]]);
        }
      }
      return earliest;
    }

    /**
     * The graph of pairs of a node and whether it was entered by rw, which no second rw may follow:
     * node n becomes 2n, or 2n + 1 after rw. A closed walk without adjacent rw edges is a cycle
     * here, which decides snapshot isolation (Cerone, Bernardi and Gotsman, CONCUR 2015).
     */
    private DependencyGraph pairs(Components components) {
      DependencyGraph.Builder pairs =
          new DependencyGraph.Builder(2 * graph.nodes(), 2 * graph.target.length);
      for (int node = 0; node < graph.nodes(); node++) {
        for (int edge = graph.first[node]; edge < graph.first[node + 1]; edge++) {
          int target = graph.target[edge];
          boolean rw = (graph.type(edge) & ANY_RW) != 0;
          if ((keeps(edge) || rw) && components.together(node, target)) {
            int into = 2 * target + (rw && target < graph.transactions ? 1 : 0);
            pairs.add(2 * node, into, graph.type(edge));
            if (!rw) {
              pairs.add(2 * node + 1, into, graph.type(edge));
            }
          }
        }
      }
      return pairs.build();
    }
  }
}
