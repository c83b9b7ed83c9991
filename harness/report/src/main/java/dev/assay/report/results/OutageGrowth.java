package dev.assay.report.results;

import dev.assay.checker.situation.OutageRow;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether outages have grown. Their samples are small and have outliers, such as a split
 * vote, so it uses the exact Mann-Whitney test, and no means.
 */
final class OutageGrowth {
  /** A comparison has several situations, and a CI job makes one for every commit. */
  private static final double SIGNIFICANCE = 0.001;

  /** Smaller changes of the median are within the probes' resolution or a machine's moods. */
  private static final double LEAST_FACTOR = 1.25;

  private static final long LEAST_MILLIS = 100;

  /** Larger samples are thinned evenly, since the time is of the fourth order in this. */
  private static final int MOST_SAMPLES = 60;

  /** What the samples support. */
  enum Change {
    GROWN,
    SHRUNK,
    /** Any difference may be chance. */
    NONE,
    /** No samples of these sizes could show a change. */
    TOO_FEW,
    /** They were measured in different ways. */
    INCOMPARABLE;

    String word() {
      return this == NONE ? "no change" : name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  private OutageGrowth() {}

  static Change of(OutageRow before, OutageRow after) {
    if (before.probed() != after.probed() || !before.clock().equals(after.clock())) {
      return Change.INCOMPARABLE;
    }
    if (chance(0, thinned(before).size(), thinned(after).size()) > SIGNIFICANCE) {
      return Change.TOO_FEW;
    }
    return isLonger(after, before)
        ? Change.GROWN
        : isLonger(before, after) ? Change.SHRUNK : Change.NONE;
  }

  private static boolean isLonger(OutageRow longer, OutageRow shorter) {
    List<Long> high = thinned(longer);
    List<Long> low = thinned(shorter);
    // A tie counts against the claim.
    long inversions =
        high.stream().mapToLong(one -> low.stream().filter(it -> it >= one).count()).sum();
    return longer.medianMillis() >= LEAST_FACTOR * shorter.medianMillis()
        && longer.medianMillis() >= shorter.medianMillis() + LEAST_MILLIS
        && chance((int) inversions, high.size(), low.size()) <= SIGNIFICANCE;
  }

  private static List<Long> thinned(OutageRow row) {
    int size = Math.min(row.count(), MOST_SAMPLES);
    return IntStream.range(0, size)
        .mapToObj(at -> row.millis().get((int) ((at + 0.5) * row.count() / size)))
        .toList();
  }

  /** The probability of at most so many inversions, if both samples have the same source. */
  static double chance(int inversions, int highs, int lows) {
    // After h rounds, row l has the distribution for samples of h and l values.
    double[][] rows = new double[lows + 1][inversions + 1];
    Arrays.stream(rows).forEach(row -> row[0] = 1);
    for (int h = 1; h <= highs; h++) {
      for (int l = 1; l <= lows; l++) {
        for (int u = 0; u <= inversions; u++) {
          // The largest value is either a high one, or a low one that exceeds all h.
          rows[l][u] = (h * rows[l][u] + l * (u < h ? 0 : rows[l - 1][u - h])) / (h + l);
        }
      }
    }
    return Arrays.stream(rows[lows]).sum();
  }

  /** A row for each situation of either side, with their medians. */
  static List<Comparison.Row> rows(String prefix, List<OutageRow> first, List<OutageRow> second) {
    Map<String, OutageRow> before = byTitle(first);
    Map<String, OutageRow> after = byTitle(second);
    return Stream.concat(first.stream(), second.stream())
        .sorted(OutageRow.ORDER)
        .map(OutageRow::title)
        .distinct()
        .map(title -> row(prefix + title, before.get(title), after.get(title)))
        .toList();
  }

  private static Map<String, OutageRow> byTitle(List<OutageRow> rows) {
    return rows.stream().collect(Collectors.toMap(OutageRow::title, it -> it, (one, _) -> one));
  }

  /** Which other faults there were differs from seed to seed, so those outages prove nothing. */
  private static Comparison.Row row(
      String name, @Nullable OutageRow before, @Nullable OutageRow after) {
    String state =
        before != null && after != null && before.isPlain()
            ? of(before, after).word()
            : "not compared";
    return new Comparison.Row(
        Comparison.OUTAGES, name, text(before), text(after), Comparison.Unit.TEXT, state);
  }

  private static String text(@Nullable OutageRow row) {
    return row == null
        ? "–"
        : String.format(
            Locale.ROOT, "%,d / %,d ms (%d)", row.medianMillis(), row.worstMillis(), row.count());
  }
}
