package dev.assay.checker.txn;

import dev.assay.checker.verdict.FailureGraph;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/** The anomalies found so far: all are counted, and one example of each kind is kept. */
final class Anomalies {
  /** The most transactions in a counterexample that counts as short. */
  private static final int SHORT = 4;

  private final Map<AnomalyKind, Anomaly> examples = new EnumMap<>(AnomalyKind.class);
  final Map<AnomalyKind, Long> counts = new EnumMap<>(AnomalyKind.class);

  /** If not empty, overrides the broken models derived from the anomaly kinds. */
  private List<Consistency> broken = List.of();

  void add(AnomalyKind kind, Supplier<Anomaly> anomaly) {
    counts.merge(kind, 1L, Long::sum);
    examples.computeIfAbsent(kind, _ -> anomaly.get());
  }

  /**
   * Adds an anomaly without a cycle. The sentence and the explanation are patterns over the same
   * parts; the explanation calls the transactions T1 and T2.
   */
  void add(
      AnomalyKind kind,
      List<Integer> involved,
      String sentence,
      String explanation,
      List<?> parts) {
    add(
        kind,
        () -> {
          List<String> sentences = List.of(explanation.formatted(parts.toArray()));
          List<Integer> distinct = involved.stream().distinct().toList();
          return new Anomaly(
              kind, sentence.formatted(parts.toArray()), sentences, distinct, FailureGraph.NONE);
        });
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

  /** The examples that violate a model: short ones by seriousness, then the others by length. */
  List<Anomaly> against(Consistency consistency) {
    return kinds().stream()
        .filter(consistency::forbids)
        .map(this::of)
        .sorted(Comparator.comparingInt(Anomalies::excess).thenComparing(Anomaly::kind))
        .toList();
  }

  private static int excess(Anomaly anomaly) {
    return Math.max(0, anomaly.transactions().size() - SHORT);
  }

  /** The example of a kind, which must occur. */
  Anomaly of(AnomalyKind kind) {
    return Objects.requireNonNull(examples.get(kind));
  }
}
