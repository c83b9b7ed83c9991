package dev.assay.checker.txn;

import static dev.assay.checker.txn.DependencyGraph.PROCESS;
import static dev.assay.checker.txn.DependencyGraph.REALTIME;
import static dev.assay.checker.txn.DependencyGraph.RW;
import static dev.assay.checker.txn.DependencyGraph.RW_REALTIME;
import static dev.assay.checker.txn.DependencyGraph.WR;
import static dev.assay.checker.txn.DependencyGraph.WW;
import static dev.assay.checker.txn.DependencyGraph.WW_FRACTURED;
import static dev.assay.checker.txn.DependencyGraph.WW_REALTIME;

import dev.assay.checker.Meter;
import dev.assay.checker.verdict.LimitReached;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the shortest cycle of each class in a cyclic graph, at the weakest level that has one.
 *
 * <p>G0 has only ww edges, G1c also has wr edges, G-single has one rw edge, G-nonadjacent has
 * several of which no two are adjacent, and G2-item has two adjacent ones.
 *
 * <p>A fractured read is a cycle of ww and wr edges in which some ww is inferred only because a
 * read would otherwise be fractured. In place of its rw edge, G-single may have such a ww, or one
 * inferred because a read would otherwise be stale in real time; either way a cycle of its class
 * exists.
 */
final class Cycles {
  private final DependencyGraph graph;
  private final Consistency consistency;
  private final Meter meter;
  private final List<Cycle> found = new ArrayList<>();

  /** The shortest cycles at the strongest level, for classes that also occur at a weaker one. */
  private final List<Cycle> strongest = new ArrayList<>();

  private Cycles(DependencyGraph graph, Consistency consistency, Meter meter) {
    this.graph = graph;
    this.consistency = consistency;
    this.meter = meter;
  }

  /**
   * A cycle's transactions in order, without auxiliary nodes and without repeating the first, and
   * the type of the edge from each to the next.
   */
  record Cycle(AnomalyKind kind, int[] transactions, int[] types) {
    /**
     * The cycle with the class that is certain. A write cycle is G0 only if all its transactions
     * committed; if one is known to have committed only because its writes were read (which would
     * otherwise be G1a), it is G1c.
     */
    Cycle certain(TxnHistory history) {
      boolean committed =
          Arrays.stream(transactions).allMatch(txn -> history.outcome[txn] == TxnHistory.OK);
      return committed ? this : new Cycle(kind.ofReadWrites(), transactions, types);
    }

    private Cycle of(DependencyGraph.Part part) {
      int[] nodes = transactions.clone();
      Arrays.setAll(nodes, at -> part.original()[nodes[at]]);
      return new Cycle(kind, nodes, types);
    }
  }

  /** The cycles of the classes that the model counts, shortest first. */
  static List<Cycle> find(DependencyGraph whole, Consistency consistency, Meter meter) {
    DependencyGraph.Part part = whole.cyclicPart(new Components(whole, DependencyGraph.ALL));
    Cycles cycles = new Cycles(part.graph(), consistency, meter);
    try {
      for (AnomalyKind kind : AnomalyKind.CYCLES) {
        cycles.find(kind);
      }
    } catch (LimitReached limit) {
      if (cycles.fewest(cycles.found) == null) {
        throw limit;
      }
    }
    return cycles.reported().stream()
        .sorted(Comparator.comparingInt(cycle -> cycle.transactions().length))
        .map(cycle -> cycle.of(part))
        .toList();
  }

  /**
   * Searches the strongest level first: if it has no cycle, no weaker level does. There, real time
   * often gives a cycle of two transactions, so the verdict is certain early.
   */
  private void find(AnomalyKind kind) {
    boolean leveled = kind.has(consistency.level());
    Cycle shortest = find(kind, leveled ? consistency.level() : AnomalyKind.Level.PLAIN);
    if (shortest == null) {
      return;
    }
    found.add(shortest);
    for (AnomalyKind.Level level : AnomalyKind.Level.values()) {
      if (shortest.kind() == kind.at(level)) {
        return;
      }
      Cycle weaker = consistency.reaches(level) ? find(kind, level) : null;
      if (weaker != null) {
        found.set(found.size() - 1, weaker);
        strongest.add(shortest);
        return;
      }
    }
  }

  private @Nullable Cycle find(AnomalyKind kind, AnomalyKind.Level level) {
    AnomalyKind wanted = kind.at(level);
    boolean needed = found.stream().noneMatch(each -> Consistency.implies(each.kind(), wanted));
    return new ShortestCycle(graph, shape(kind, level), meter).find(wanted, needed);
  }

  private @Nullable Cycle fewest(List<Cycle> cycles) {
    return cycles.stream()
        .filter(each -> consistency.forbids(each.kind()))
        .min(Comparator.comparingInt(each -> each.transactions().length))
        .orElse(null);
  }

  /** One cycle per class, plus a stronger-level one if it is the shortest prohibited cycle. */
  private List<Cycle> reported() {
    Cycle first = fewest(found);
    Cycle shortest = fewest(strongest);
    if (shortest != null
        && (first == null || shortest.transactions().length < first.transactions().length)) {
      found.add(shortest);
    }
    return found;
  }

  private static int order(AnomalyKind.Level level) {
    return switch (level) {
      case PLAIN -> 0;
      case PROCESS -> PROCESS;
      case REALTIME -> PROCESS | REALTIME;
    };
  }

  private static ShortestCycle.Shape shape(AnomalyKind kind, AnomalyKind.Level level) {
    int order = order(level);
    int ww = WW | WW_FRACTURED | (level == AnomalyKind.Level.REALTIME ? WW_REALTIME : 0);
    int rw = RW | (level == AnomalyKind.Level.REALTIME ? RW_REALTIME : 0);
    int seen = WW_FRACTURED | WW_REALTIME;
    int all = ww | WR | rw | order;
    return switch (kind) {
      case G0 -> new ShortestCycle.Shape(WW, WW | order, ShortestCycle.Rule.NONE);
      case G1C -> new ShortestCycle.Shape(WR, WW | WR | order, ShortestCycle.Rule.NONE);
      case FRACTURED_READ ->
          new ShortestCycle.Shape(WW_FRACTURED, WW | WR | WW_FRACTURED, ShortestCycle.Rule.NONE);
      case G_SINGLE ->
          new ShortestCycle.Shape(rw | (ww & seen), ww | WR | order, ShortestCycle.Rule.NONE);
      case G_NONADJACENT -> new ShortestCycle.Shape(rw, all, ShortestCycle.Rule.APART);
      default -> new ShortestCycle.Shape(rw, all, ShortestCycle.Rule.TOGETHER);
    };
  }
}
