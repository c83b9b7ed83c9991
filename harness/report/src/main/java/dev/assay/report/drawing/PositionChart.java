package dev.assay.report.drawing;

import dev.assay.checker.invariant.Positions;
import dev.assay.checker.invariant.Positions.Sample;
import dev.assay.report.history.Interval;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.math.BigInteger;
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

  private final Positions positions;
  private final long endNanos;
  private final List<Sample> levels;

  public PositionChart(Positions positions, long endNanos) {
    this.positions = positions;
    this.endNanos = Math.max(1, endNanos);
    Map<BigInteger, Sample> distinct = new TreeMap<>();
    positions.byNode().values().forEach(all -> all.forEach(it -> distinct.put(it.value(), it)));
    this.levels = List.copyOf(distinct.values());
  }

  /** Shades the times of the {@code faults}. */
  public void write(Html html, List<Interval> faults) {
    Svg.openFigure(
        html, LEFT + WIDTH + 40, TOP + HEIGHT + 26, "Each node's " + positions.name() + " by time");
    html.open("g", "class", "around fault");
    for (Interval fault : faults) {
      double width = Math.max(1, x(fault.to()) - x(fault.from()));
      String box =
          Svg.path("M%.1f %d h%.1f v%d h%.1f Z", x(fault.from()), TOP, width, HEIGHT, -width);
      html.leaf("path", "", "d", box);
    }
    html.close();
    axes(html);
    int count = 0;
    for (List<Sample> samples : positions.byNode().values()) {
      html.leaf("path", "", "class", "position line" + count++ % STYLES, "d", line(samples));
    }
    html.close(3).open("ul", "class", "legend");
    count = 0;
    for (Map.Entry<String, List<Sample>> node : positions.byNode().entrySet()) {
      html.open("li").leaf("span", "", "class", "swatch position line" + count++ % STYLES);
      html.text(node.getKey() + ", last at " + node.getValue().getLast().text()).close();
    }
    html.close();
  }

  private void axes(Html html) {
    for (int tick = 0; tick <= TICKS; tick++) {
      Sample level = levels.get((levels.size() - 1) * tick / TICKS);
      Svg.line(html, "guide", LEFT, y(level), LEFT + WIDTH, y(level));
      Svg.label(html, level.text(), LEFT - 6, y(level) + 4, "end");
      long nanos = endNanos / TICKS * tick;
      Svg.label(html, Wording.at(nanos), x(nanos), TOP + HEIGHT + 18, "middle");
    }
  }

  /** A step at each answer, but at most one for each pixel. */
  private String line(List<Sample> samples) {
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
