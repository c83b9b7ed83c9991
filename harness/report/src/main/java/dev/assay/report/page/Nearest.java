package dev.assay.report.page;

import dev.assay.checker.history.Entry;
import dev.assay.report.history.Interval;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * The items of a long list that are nearest in time to the evidence of a violation, in their
 * original order. Without any evidence, they are the first ones.
 */
record Nearest<T>(List<T> items, int omitted, boolean anyEvidence) {
  static <T> Nearest<T> of(
      List<Entry> evidence, List<T> all, int most, Function<T, Interval> when) {
    if (all.size() <= most) {
      return new Nearest<>(all, 0, !evidence.isEmpty());
    }
    long[] moments = evidence.stream().mapToLong(Entry::time).sorted().distinct().toArray();
    long[] away = all.stream().mapToLong(each -> away(moments, when.apply(each))).toArray();
    List<T> items =
        IntStream.range(0, all.size())
            .boxed()
            .sorted(Comparator.comparingLong(i -> away[i]))
            .limit(most)
            .sorted()
            .map(all::get)
            .toList();
    return new Nearest<>(items, all.size() - most, !evidence.isEmpty());
  }

  private static long away(long[] moments, Interval when) {
    int at = Arrays.binarySearch(moments, when.from());
    int next = at < 0 ? -at - 1 : at;
    long before = next == 0 ? Long.MAX_VALUE : when.from() - moments[next - 1];
    long after = next == moments.length ? Long.MAX_VALUE : Math.max(0, moments[next] - when.to());
    return Math.min(before, after);
  }
}
