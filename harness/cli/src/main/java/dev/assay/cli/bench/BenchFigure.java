package dev.assay.cli.bench;

import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.Nil;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One figure of a benchmark: the median of several rounds and how far they spread, beside that of a
 * peer where there is one.
 *
 * @param least the smallest of the rounds
 * @param most the largest of the rounds
 * @param peer what it is compared with; null for nothing
 * @param ratios those of the rounds to the peer's, where it was measured in turn; else null
 */
record BenchFigure(
    String name,
    String unit,
    double value,
    double least,
    double most,
    @Nullable String peer,
    double peerValue,
    @Nullable BenchFigure ratios) {
  /** The figure of rounds, of which there is at least one. */
  static BenchFigure of(String name, String unit, List<Double> rounds) {
    List<Double> sorted = new ArrayList<>(rounds);
    sorted.sort(null);
    int middle = sorted.size() / 2;
    double median =
        sorted.size() % 2 == 1
            ? sorted.get(middle)
            : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
    return new BenchFigure(name, unit, median, sorted.getFirst(), sorted.getLast(), null, 0, null);
  }

  /** The same beside a peer's. */
  BenchFigure against(String who, double its) {
    return new BenchFigure(name, unit, value, least, most, who, its, null);
  }

  /** Rounds beside as many of a peer, each of which was measured next to one of them. */
  static BenchFigure inTurn(
      String name, String unit, List<Double> own, String who, List<Double> its) {
    List<Double> ratios = new ArrayList<>();
    for (int round = 0; round < own.size(); round++) {
      ratios.add(own.get(round) / its.get(round));
    }
    BenchFigure all = of(name, unit, own);
    return new BenchFigure(
        name,
        unit,
        all.value,
        all.least,
        all.most,
        who,
        of(name, unit, its).value,
        of(name, "", ratios));
  }

  void print(boolean asJson) {
    System.out.println(asJson ? json() : text());
  }

  String json() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("name", name);
    fields.put("value", value);
    fields.put("unit", unit);
    fields.put("peer", peer == null ? Nil.NIL : peer);
    fields.put("peerValue", peer == null ? Nil.NIL : (Object) peerValue);
    fields.put("ratio", peer == null ? Nil.NIL : (Object) (value / peerValue));
    fields.put("least", least);
    fields.put("most", most);
    if (ratios != null) {
      fields.put("leastRatio", ratios.least);
      fields.put("mostRatio", ratios.most);
    }
    return EntryJson.valueText(fields);
  }

  String text() {
    String line =
        String.format(
            Locale.ROOT, "%-32s %10.1f %s (%.1f to %.1f)", name, value, unit, least, most);
    if (peer != null) {
      line +=
          String.format(Locale.ROOT, "; %s: %.1f, ratio %.2f", peer, peerValue, value / peerValue);
    }
    return ratios == null
        ? line
        : line + String.format(Locale.ROOT, " (%.2f to %.2f)", ratios.least, ratios.most);
  }
}
