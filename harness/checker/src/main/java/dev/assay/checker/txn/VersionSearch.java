package dev.assay.checker.txn;

import dev.assay.checker.Meter;
import dev.assay.checker.arrays.IntStack;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Searches for an acceptable version order of each key where the reads leave it open. It picks one
 * version at a time and prunes, since a prefix's anomalies persist in all its extensions.
 */
final class VersionSearch {
  /** With more versions than this only one order is tried. */
  private static final int MOST_VERSIONS = 200;

  /** The work limit: transactions times orders tried. */
  private static final int WORK = 8_000_000;

  private final List<List<Version>> keys;
  private final Predicate<Chosen> tolerable;
  private final Chosen chosen = new Chosen(new IntStack());
  private int looksLeft;

  private VersionSearch(List<List<Version>> keys, Predicate<Chosen> tolerable, int looks) {
    this.keys = keys;
    this.tolerable = tolerable;
    this.looksLeft = looks;
  }

  enum Answer {
    FOUND,
    NONE,
    /** Not all orders were tried. */
    GAVE_UP
  }

  /** The edges that an order implies, as triples of source, target and type. */
  record Chosen(IntStack edges) {
    void addTo(DependencyGraph.Builder graph) {
      for (int at = 0; at < edges.size(); at += 3) {
        graph.add(edges.at(at), edges.at(at + 1), edges.at(at + 2));
      }
    }

    private void follows(Version version, Version later) {
      add(version.writer, later.writer, DependencyGraph.WW);
      for (int at = 0; at < version.readers.size(); at++) {
        add(version.readers.at(at), later.writer, DependencyGraph.RW);
      }
    }

    private void add(int source, int target, int type) {
      edges.push(source);
      edges.push(target);
      edges.push(type);
    }
  }

  /**
   * Searches for an order, trying the likely one first.
   *
   * @param versions the versions of each key whose order is unknown
   * @param places each transaction's position in the likely order
   * @param tolerable whether the choices so far are free of prohibited anomalies
   */
  static Answer find(List<List<Version>> versions, int[] places, Predicate<Chosen> tolerable) {
    List<List<Version>> keys = new ArrayList<>();
    int count = 0;
    for (List<Version> ofKey : versions) {
      if (ofKey.size() > 1) {
        List<Version> sorted = new ArrayList<>(ofKey);
        sorted.sort(Comparator.comparingInt(version -> places[version.writer]));
        keys.add(sorted);
        count += sorted.size();
      }
    }
    VersionSearch search = new VersionSearch(keys, tolerable, WORK / (places.length + 400));
    boolean few = count <= MOST_VERSIONS && (long) count * places.length <= WORK;
    if (search.likely(few)) {
      return Answer.FOUND;
    }
    if (!few) {
      return Answer.GAVE_UP;
    }
    return search.choose(0, List.of())
        ? Answer.FOUND
        : search.looksLeft > 0 ? Answer.NONE : Answer.GAVE_UP;
  }

  /** Tries the likely order; {@code pairs} adds all pairs, for shorter counterexamples. */
  private boolean likely(boolean pairs) {
    for (List<Version> ofKey : keys) {
      for (int at = 1; at < ofKey.size(); at++) {
        for (int before = pairs ? 0 : at - 1; before < at; before++) {
          chosen.follows(ofKey.get(before), ofKey.get(at));
        }
      }
    }
    boolean found = tolerable.test(chosen);
    if (!found) {
      chosen.edges().truncate(0);
    }
    return found;
  }

  /** Orders the remaining versions of one key, then those of the keys from {@code key} on. */
  private boolean choose(int key, List<Version> left) {
    if (left.size() < 2) {
      return key == keys.size() || choose(key + 1, keys.get(key));
    }
    int mark = chosen.edges().size();
    for (Version next : left) {
      if (looksLeft == 0) {
        return false;
      }
      looksLeft--;
      List<Version> rest = new ArrayList<>(left);
      rest.remove(next);
      rest.forEach(later -> chosen.follows(next, later));
      if (tolerable.test(chosen) && choose(key, rest)) {
        return true;
      }
      chosen.edges().truncate(mark);
    }
    return false;
  }

  /** Tests successive version orders for prohibited cycles. */
  static final class VersionTrial implements Predicate<Chosen> {
    private final Consistency consistency;
    private final Set<AnomalyKind> known;
    private final Graphs graphs;
    private final TxnHistory history;
    private final Meter meter;
    private final List<Consistency> broken = new ArrayList<>(List.of(Consistency.values()));
    private boolean unclassed;
    private Cycles.@Nullable Cycle first;
    private @Nullable DependencyGraph last;

    /** Builds the dependency graph for a version order. */
    interface Graphs {
      /** Covers all transactions if {@code cyclic} is null, else all pairs on its cycles. */
      DependencyGraph of(Chosen chosen, @Nullable Components cyclic);
    }

    /** {@code known} are the anomalies that every order has. */
    VersionTrial(
        Consistency consistency,
        Set<AnomalyKind> known,
        Graphs graphs,
        TxnHistory history,
        Meter meter) {
      this.consistency = consistency;
      this.known = known;
      this.graphs = graphs;
      this.history = history;
      this.meter = meter;
    }

    @Override
    public boolean test(Chosen chosen) {
      meter.look();
      DependencyGraph graph = graphs.of(chosen, null);
      last = graph;
      Components components = new Components(graph, DependencyGraph.ALL);
      if (!components.cyclic) {
        return true;
      }
      DependencyGraph cyclic = first == null ? graphs.of(chosen, components) : graph;
      List<Cycles.Cycle> cycles =
          Cycles.find(cyclic, consistency, meter).stream()
              .map(cycle -> cycle.certain(history))
              .toList();
      Optional<Cycles.Cycle> against =
          cycles.stream().filter(cycle -> consistency.forbids(cycle.kind())).findFirst();
      if (against.isEmpty()) {
        unclassed |= consistency.ordered();
        return !consistency.ordered();
      }
      Set<AnomalyKind> kinds =
          EnumSet.copyOf(known.isEmpty() ? Set.of(against.get().kind()) : known);
      cycles.forEach(cycle -> kinds.add(cycle.kind()));
      broken.retainAll(Consistency.broken(kinds));
      if (first == null) {
        first = against.get();
      }
      return false;
    }

    /** The first rejected order's cycle; empty unless every rejection had a prohibited one. */
    Optional<Anomaly> violation(CycleExplainer explainer) {
      return first == null || unclassed
          ? Optional.empty()
          : Optional.of(explainer.explainOneOfMany(first));
    }

    /** The models that every rejected order violates. */
    List<Consistency> broken() {
      return broken;
    }

    /** The dependency graph of the last order tried. */
    DependencyGraph last() {
      return Objects.requireNonNull(last, "no order was tried");
    }
  }
}
