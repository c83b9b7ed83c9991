package dev.assay.checker.txn;

import static dev.assay.checker.txn.DependencyGraph.PROCESS;
import static dev.assay.checker.txn.DependencyGraph.REALTIME;
import static dev.assay.checker.txn.DependencyGraph.RW;
import static dev.assay.checker.txn.DependencyGraph.RW_REALTIME;
import static dev.assay.checker.txn.DependencyGraph.WR;
import static dev.assay.checker.txn.DependencyGraph.WW;
import static dev.assay.checker.txn.DependencyGraph.WW_FRACTURED;
import static dev.assay.checker.txn.DependencyGraph.WW_REALTIME;

import dev.assay.checker.LimitReached;
import dev.assay.checker.Meter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Looks for the shortest cycle of each class in a graph that has cycles, at the weakest level at
 * which there is one.
 *
 * <ul>
 *   <li>G0 is of ww edges alone, G1c has wr edges too, G-single has one rw edge, G-nonadjacent has
 *       several of which no two follow each other, G2-item has two that do.
 *   <li>A fractured read is a cycle of ww and wr edges, of which some ww is only certain because
 *       else a read would be fractured; G-single may have such ones instead of its rw edge, and
 *       those that are certain because else a read would be stale in real time: either way there is
 *       a cycle of its class.
 * </ul>
 */
final class Cycles {
  private final DependencyGraph graph;
  private final Consistency consistency;
  private final Meter meter;
  private final List<Cycle> found = new ArrayList<>();

  /** The shortest at the strongest level, of classes that occur at a weaker one. */
  private final List<Cycle> strongest = new ArrayList<>();

  private Cycles(DependencyGraph graph, Consistency consistency, Meter meter) {
    this.graph = graph;
    this.consistency = consistency;
    this.meter = meter;
  }

  /**
   * A cycle; what lies between its transactions is left out.
   *
   * @param kind its class
   * @param transactions its nodes, in its order, the first not repeated
   * @param types the type of the edge from each to the next
   */
  record Cycle(AnomalyKind kind, int[] transactions, int[] types) {
    /**
     * The cycle with the class that is certain: writes in a circle are G0 only if they all were
     * committed; that some one was is known only as its writes were read, which else is G1a.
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

  /** Those that occur, among the classes that the model counts: of fewest transactions first. */
  static List<Cycle> find(DependencyGraph whole, Consistency consistency, Meter meter) {
    DependencyGraph.Part part = whole.cyclicPart(Components.of(whole, DependencyGraph.ALL));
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
    return cycles.told().stream()
        .sorted(Comparator.comparingInt(cycle -> cycle.transactions().length))
        .map(cycle -> cycle.of(part))
        .toList();
  }

  /**
   * Looks at the strongest level first: where there is none, there is none at a weaker one. There
   * real time often makes two transactions a cycle, and the verdict is soon certain.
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

  /** One of each class, and one of a stronger level if none that the model rules out is shorter. */
  private List<Cycle> told() {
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
