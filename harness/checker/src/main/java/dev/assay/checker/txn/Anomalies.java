package dev.assay.checker.txn;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** The anomalies found so far: all are counted, and a few of each kind are reported. */
final class Anomalies {
  private static final int TOLD = 3;

  private final Map<AnomalyKind, List<Anomaly>> told = new EnumMap<>(AnomalyKind.class);
  final Map<AnomalyKind, Long> counts = new EnumMap<>(AnomalyKind.class);

  /** If not empty, overrides the broken models derived from the anomaly kinds. */
  private List<Consistency> broken = List.of();

  void add(AnomalyKind kind, Supplier<Anomaly> anomaly) {
    counts.merge(kind, 1L, Long::sum);
    List<Anomaly> some = told.computeIfAbsent(kind, _ -> new ArrayList<>());
    if (some.size() < TOLD) {
      some.add(anomaly.get());
    }
  }

  /** Adds an anomaly that needs no explanation beyond its sentence. */
  void add(AnomalyKind kind, String sentence, Integer... transactions) {
    add(kind, () -> new Anomaly(kind, sentence, List.of(), List.of(transactions)));
  }

  Set<AnomalyKind> kinds() {
    return counts.keySet();
  }

  /** The consistency models that the anomalies violate. */
  List<Consistency> broken() {
    return broken.isEmpty() ? Consistency.broken(kinds()) : broken;
  }

  /** Adds an anomaly that varies with the version order; only these models surely fail. */
  void addOneOfMany(Anomaly anomaly, List<Consistency> certainlyBroken) {
    add(anomaly.kind(), () -> anomaly);
    broken = List.copyOf(certainlyBroken);
  }

  /**
   * The anomaly to report first among these kinds, which must occur: one without a cycle, else the
   * shortest cycle; ties go to the most severe.
   */
  Anomaly first(List<AnomalyKind> kinds) {
    return kinds.stream()
        .map(kind -> of(kind).getFirst())
        .min(
            Comparator.comparingInt(
                each -> each.graph().isEmpty() ? 0 : each.transactions().size()))
        .orElseThrow();
  }

  List<Anomaly> of(AnomalyKind kind) {
    return told.getOrDefault(kind, List.of());
  }
}
