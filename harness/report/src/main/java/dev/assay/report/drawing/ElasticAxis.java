package dev.assay.report.drawing;

import dev.assay.report.history.Interval;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A time axis in percent. It separates its moments visibly, however close they are, and gives long
 * gaps only a little more room. Other times are interpolated, so the order is always exact.
 */
final class ElasticAxis {
  /** The room at each end, into which the bars reach that begin earlier or end later. */
  private static final double MARGIN = 3;

  /** The share of the width that is divided by elapsed time, and not evenly. */
  private static final double BY_TIME = 0.35;

  private final long[] moments;

  /** There must be at least one moment. */
  ElasticAxis(List<Long> all) {
    moments = all.stream().mapToLong(Long::longValue).sorted().distinct().toArray();
  }

  double at(long time) {
    int last = moments.length - 1;
    if (time < moments[0] || time > moments[last]) {
      return time < moments[0] ? 0 : 100;
    }
    if (last == 0) {
      return 50;
    }
    int found = Arrays.binarySearch(moments, time);
    int before = found < 0 ? -found - 2 : Math.min(found, last - 1);
    double rank =
        before + (double) (time - moments[before]) / (moments[before + 1] - moments[before]);
    double elapsed = (double) (time - moments[0]) / (moments[last] - moments[0]);
    return MARGIN + (100 - 2 * MARGIN) * ((1 - BY_TIME) * rank / last + BY_TIME * elapsed);
  }

  List<Interval> visible(Stream<Interval> all) {
    return all.filter(it -> it.to() >= moments[0] && it.from() <= moments[moments.length - 1])
        .toList();
  }

  /** The ends of a period as CSS variables. */
  String variables(Interval time) {
    return "--from:%s%%;--to:%s%%"
        .formatted(Svg.number(at(time.from())), Svg.number(at(time.to())));
  }
}
