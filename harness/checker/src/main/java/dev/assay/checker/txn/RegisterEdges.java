package dev.assay.checker.txn;

import static dev.assay.checker.txn.TxnHistory.NONE;

import dev.assay.checker.Meter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The dependencies of transactions on registers. The version order is only partly known. Nil comes
 * first. A transaction's write follows what it read from that key, or reads would be circular. If
 * it read one write of another transaction, that one's other writes are no newer than what it read
 * from those keys, or the read would be fractured. Where real time counts, a version precedes
 * another if it existed before the other was last seen (the zones of Gibbons and Korach, "Testing
 * shared memories", 1997).
 */
final class RegisterEdges implements TxnAnalysis.Data {
  private final TxnHistory history;
  private final boolean[] part;
  private final boolean strict;
  private final Meter meter;
  private final List<List<Version>> versions = new ArrayList<>();
  private final @Nullable Version[] byElement;

  RegisterEdges(TxnHistory history, boolean[] part, boolean strict, Meter meter) {
    this.history = history;
    this.part = part;
    this.strict = strict;
    this.meter = meter;
    this.byElement = new Version[history.elementKey.length];
    findVersions();
  }

  /** The versions of each key other than nil. */
  @Override
  public List<List<Version>> open() {
    return versions.stream().map(ofKey -> ofKey.subList(1, ofKey.size())).toList();
  }

  @Override
  public void addTo(DependencyGraph.Builder graph) {
    new Adding(graph).run();
  }

  @Override
  public void addPairsTo(DependencyGraph.Builder graph, boolean[] among) {
    addTo(graph);
  }

  @Override
  public boolean missed(int read, int seen, int write) {
    return seen == 0 || RegisterReads.replaced(history, read, write);
  }

  /** Collects each key's versions, omitting intermediate writes; nil comes first. */
  private void findVersions() {
    for (int key = 0; key < history.keyCount(); key++) {
      versions.add(new ArrayList<>(List.of(new Version(NONE))));
    }
    for (int element = 0; element < byElement.length; element++) {
      int writer = history.writer[element];
      if (writer != NONE
          && part[writer]
          && history.lastWriteOfKey(writer, history.writerOp[element])) {
        Version version = new Version(writer);
        version.touched(history, writer);
        byElement[element] = version;
        versions.get(history.elementKey[element]).add(version);
      }
    }
    for (int txn = 0; txn < history.size(); txn++) {
      for (int op = history.opStart[txn]; part[txn] && op < history.opStart[txn + 1]; op++) {
        Version version = seen(txn, op);
        if (version != null) {
          version.readers.push(txn);
          version.touched(history, txn);
        }
      }
    }
  }

  /** The version read, if this is its transaction's first access to the key; else null. */
  private @Nullable Version seen(int txn, int op) {
    if (history.seen(txn, op, false) == NONE) {
      return null;
    }
    int shown = RegisterReads.shown(history, op);
    return shown == NONE ? versions.get(history.opKey[op]).getFirst() : byElement[shown];
  }

  /** Adds all edges to one graph. */
  private final class Adding {
    private final DependencyGraph.Builder graph;
    private final Set<Long> fractured = new HashSet<>();
    private long edgesLeft = 4_000_000 + 16L * history.size();

    private Adding(DependencyGraph.Builder graph) {
      this.graph = graph;
    }

    void run() {
      for (int txn = 0; txn < history.size(); txn++) {
        meter.step();
        for (int op = history.opStart[txn]; part[txn] && op < history.opStart[txn + 1]; op++) {
          Version version = seen(txn, op);
          if (version != null && version.writer != txn) {
            read(version, txn, op);
          }
        }
      }
      for (List<Version> ofKey : versions) {
        for (Version later : ofKey.subList(1, ofKey.size())) {
          overwritten(ofKey.getFirst(), later.writer, DependencyGraph.RW);
        }
        if (strict) {
          inRealTime(ofKey);
        }
      }
    }

    private void read(Version version, int txn, int op) {
      if (!history.lastWriteOfKey(txn, op)) {
        overwritten(version, txn, DependencyGraph.RW);
      }
      if (version.writer != NONE) {
        graph.add(version.writer, txn, DependencyGraph.WR);
        wholly(version.writer, txn);
      }
    }

    /** A reader of one of a transaction's writes must see its other writes, or later ones. */
    private void wholly(int writer, int txn) {
      for (int write = history.opStart[writer]; write < history.opStart[writer + 1]; write++) {
        Version version =
            history.opKind[write] == TxnHistory.WRITE ? byElement[history.opElement[write]] : null;
        for (int op = history.opStart[txn];
            version != null && op < history.opStart[txn + 1];
            op++) {
          Version seen = history.opKey[op] == history.opKey[write] ? seen(txn, op) : null;
          if (seen != null
              && seen.writer != NONE
              && seen.writer != writer
              && fractured.add((long) history.opElement[write] << Integer.SIZE | seen.writer)) {
            follows(version, seen.writer, DependencyGraph.WW_FRACTURED, DependencyGraph.RW);
          }
        }
      }
    }

    private void follows(Version version, int writer, int ww, int rw) {
      if (version.writer != NONE) {
        graph.add(version.writer, writer, ww);
      }
      overwritten(version, writer, rw);
    }

    private void overwritten(Version version, int writer, int rw) {
      for (int at = 0; at < version.readers.size() && edgesLeft > 0; at++) {
        graph.add(version.readers.at(at), writer, rw);
        edgesLeft--;
      }
      if (edgesLeft == 0) {
        graph.leaveOut();
      }
    }

    /** The frontier is ordered by when its versions certainly existed. */
    private void inRealTime(List<Version> ofKey) {
      ArrayDeque<Version> frontier = new ArrayDeque<>();
      for (Bound bound : bounds(ofKey)) {
        Version version = bound.version();
        if (bound.first()) {
          while (version.lastBegin < bound.position()
              && !frontier.isEmpty()
              && frontier.element().firstEnd < version.lastBegin) {
            frontier.remove();
          }
          frontier.add(version);
          continue;
        }
        for (Version each : frontier) {
          if (each != version && version.writer != NONE) {
            follows(each, version.writer, DependencyGraph.WW_REALTIME, DependencyGraph.RW_REALTIME);
          }
        }
        if (version.firstEnd < bound.position() && version.writer != NONE) {
          frontier.removeIf(each -> each != version);
        }
      }
    }
  }

  /** A zone bound: the version existed by its {@code first} bound, or at or after its last. */
  private record Bound(int position, Version version, boolean first) {}

  private static List<Bound> bounds(List<Version> ofKey) {
    List<Bound> bounds = new ArrayList<>();
    for (Version version : ofKey) {
      if (version.firstEnd != TxnHistory.NEVER) {
        bounds.add(new Bound(version.firstEnd, version, true));
      }
      if (version.lastBegin >= 0) {
        bounds.add(new Bound(version.lastBegin, version, false));
      }
    }
    bounds.sort(Comparator.comparingInt(Bound::position));
    return bounds;
  }
}
