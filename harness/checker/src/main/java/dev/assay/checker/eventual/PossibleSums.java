package dev.assay.checker.eventual;

import dev.assay.checker.Meter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The possible values of a counter after definite and indeterminate adds, as ranges. */
final class PossibleSums {
  private static final long RANGE_BYTES = 96;
  private static final int MOST_SHOWN = 6;

  private record Range(long low, long high) {}

  /** Ascending, with gaps between them. */
  private List<Range> ranges;

  /**
   * Computes all sums; {@code uncertain} counts the indeterminate adds by delta. Throws {@code
   * ArithmeticException} if a sum overflows a {@code long}.
   */
  PossibleSums(long certain, Map<Long, Long> uncertain, Meter meter) {
    ranges = List.of(new Range(certain, certain));
    uncertain.forEach((delta, count) -> {
      // Bundles of 1, 2, 4, … adds and the rest can make up every number from 0 to the count.
      for (long left = count, bundle = 1; left > 0; left -= bundle, bundle *= 2) {
        long bytes = ranges.size() * RANGE_BYTES;
        meter.hold(bytes);
        meter.look();
        allow(Math.multiplyExact(delta, Math.min(bundle, left)));
        meter.hold(-bytes);
      }
    });
  }

  private void allow(long delta) {
    List<Range> both = new ArrayList<>(ranges);
    for (Range range : ranges) {
      both.add(new Range(Math.addExact(range.low, delta), Math.addExact(range.high, delta)));
    }
    both.sort(Comparator.comparingLong(Range::low));
    ranges = new ArrayList<>();
    for (Range range : both) {
      if (!ranges.isEmpty() && Math.decrementExact(range.low) <= ranges.getLast().high) {
        Range last = ranges.removeLast();
        ranges.add(new Range(last.low, Math.max(last.high, range.high)));
      } else {
        ranges.add(range);
      }
    }
  }

  boolean contains(long value) {
    int at =
        Collections.binarySearch(
            ranges, new Range(value, value), Comparator.comparingLong(Range::low));
    return at >= 0 || (at < -1 && value <= ranges.get(-at - 2).high);
  }

  @Override
  public String toString() {
    return ranges.stream()
        .limit(MOST_SHOWN)
        .map(range -> range.low + (range.low == range.high ? "" : ".." + range.high))
        .collect(Collectors.joining(" or ", "", ranges.size() > MOST_SHOWN ? " or …" : ""));
  }
}
