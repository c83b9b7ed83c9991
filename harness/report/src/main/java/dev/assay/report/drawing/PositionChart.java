package dev.assay.report.drawing;

import dev.assay.checker.invariant.Positions;
import dev.assay.checker.invariant.Positions.Sample;
import dev.assay.report.history.Interval;
import dev.assay.report.history.RunHistory;
import dev.assay.report.text.Wording;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One line for each node: its position over time. The vertical axis has the reported positions in
 * order and evenly spaced, because a zxid jumps by billions at each election.
 */
public final class PositionChart {
  private static final int LEFT = 110;
  private static final int TOP = 12;
  private static final int WIDTH = 860;
  private static final int HEIGHT = 220;
  private static final int TICKS = 4;

  /** The style sheet has this many. */
  private static final int STYLES = 5;

  final Positions positions;
  private final List<Interval> faults;
  private final long endNanos;
  private final List<Sample> levels;

  public PositionChart(Positions positions, RunHistory history) {
    this.positions = positions;
    this.faults = history.faults().stream().map(it -> it.asked(history.end())).toList();
    this.endNanos = Math.max(1, history.end());
    Map<BigInteger, Sample> distinct = new TreeMap<>();
    positions.byNode().values().forEach(all -> all.forEach(it -> distinct.put(it.value(), it)));
    this.levels = List.copyOf(distinct.values());
  }

  int width() {
    return LEFT + WIDTH + 40;
  }

  int height() {
    return TOP + HEIGHT + 26;
  }

  /** The CSS classes of the line with this index. */
  static String style(int index) {
    return "position line" + index % STYLES;
  }

  /** The times of the faults. */
  List<Shape> shades() {
    List<Shape> shades = new ArrayList<>();
    for (Interval fault : faults) {
      double width = Math.max(1, x(fault.to()) - x(fault.from()));
      String box =
          Svg.path("M%.1f %d h%.1f v%d h%.1f Z", x(fault.from()), TOP, width, HEIGHT, -width);
      shades.add(new Shape.Path(null, box));
    }
    return shades;
  }

  List<Shape> axes() {
    List<Shape> axes = new ArrayList<>();
    for (int tick = 0; tick <= TICKS; tick++) {
      Sample level = levels.get((levels.size() - 1) * tick / TICKS);
      axes.add(new Shape.Guide(LEFT, y(level), LEFT + WIDTH, y(level)));
      axes.add(new Shape.Text("label", level.text(), LEFT - 6, y(level) + 4, "end"));
      long nanos = endNanos / TICKS * tick;
      axes.add(new Shape.Text("label", Wording.at(nanos), x(nanos), TOP + HEIGHT + 18, "middle"));
    }
    return axes;
  }

  /** A step at each answer, but at most one for each pixel. */
  String line(List<Sample> samples) {
    Map<Long, Sample> byPixel = new TreeMap<>();
    samples.forEach(sample -> byPixel.put(Math.round(x(sample.entry().time())), sample));
    StringBuilder path = new StringBuilder();
    byPixel.forEach((x, sample) ->
        path.append(
            path.isEmpty()
                ? Svg.path("M%d %.1f", x, y(sample))
                : Svg.path("H%dV%.1f", x, y(sample))));
    return path + "H" + (LEFT + WIDTH);
  }

  private double x(long nanos) {
    return LEFT + (double) WIDTH * Math.clamp(nanos, 0, endNanos) / endNanos;
  }

  private double y(Sample sample) {
    int rank = Collections.binarySearch(levels, sample, Comparator.comparing(Sample::value));
    return TOP + HEIGHT - (double) HEIGHT * rank / Math.max(1, levels.size() - 1);
  }
}
