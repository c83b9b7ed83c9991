package dev.assay.tools.ring;

import dev.assay.tools.ring.RingBench.Balance;
import java.util.Formatter;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;

/** Plots a dot for each set of ensemble names: its imbalance, and the paths that moved. */
public final class BalancePlot {
  private static final int WIDTH = 380;
  private static final int HEIGHT = 300;
  private static final int LEFT = 50;
  private static final int TOP = 40;
  private static final int PLOT_WIDTH = 310;
  private static final int PLOT_HEIGHT = 200;

  private BalancePlot() {}

  public static String svg(List<Balance> columns) {
    Formatter svg = new Formatter(Locale.ROOT);
    svg.format(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 %d %d\"", 2 * WIDTH, HEIGHT);
    svg.format(" font-family=\"sans-serif\" font-size=\"11\" fill=\"#333\">%n");
    svg.format("<rect width=\"100%%\" height=\"100%%\" fill=\"#fff\"/>%n");
    String shares = "Paths of the most uneven ensemble ÷ even share";
    new Panel(shares, LEFT, Trial::worstShare, 0.9, 1.1).draw(columns, svg);
    String moved = "Paths moved to add an ensemble ÷ its even share";
    new Panel(moved, WIDTH + LEFT, Trial::moved, 0, 1.15).draw(columns, svg);
    return svg + "</svg>\n";
  }

  /** One diagram. The band from {@code low} to {@code high} is the target for 1,024 points. */
  private record Panel(
      String title, int left, ToDoubleFunction<Trial> value, double low, double high) {
    void draw(List<Balance> columns, Formatter svg) {
      double furthest =
          columns.stream()
              .flatMap(column -> column.trials().stream())
              .mapToDouble(trial -> Math.abs(value.applyAsDouble(trial) - 1))
              .reduce(0.2, Math::max);
      // In steps of a tenth, so that the grid lines have short labels.
      double reach = Math.ceil(furthest * 10) / 10;
      DoubleFunction<Double> y = at -> TOP + PLOT_HEIGHT * (1 + reach - at) / (2 * reach);
      svg.format("<text x=\"%d\" y=\"20\" font-size=\"12\">%s</text>%n", left, title);
      svg.format(
          "<rect x=\"%d\" y=\"%.1f\" width=\"%d\" height=\"%.1f\" fill=\"#e6f2e6\"/>%n",
          left, y.apply(high), PLOT_WIDTH, y.apply(Math.max(low, 1 - reach)) - y.apply(high));
      for (double line : List.of(1 - reach, 1 - reach / 2, 1.0, 1 + reach / 2, 1 + reach)) {
        svg.format(
            "<path d=\"M%d %.1fh%d\" stroke=\"#ccc\"/>%n<text x=\"%d\" y=\"%.1f\""
                + " text-anchor=\"end\">%.2f</text>%n",
            left, y.apply(line), PLOT_WIDTH, left - 6, y.apply(line) + 4, line);
      }
      double width = (double) PLOT_WIDTH / columns.size();
      for (int column = 0; column < columns.size(); column++) {
        double from = left + column * width;
        List<Trial> trials = columns.get(column).trials();
        for (int index = 0; index < trials.size(); index++) {
          double x = from + width * (0.15 + 0.7 * index / trials.size());
          double at = y.apply(value.applyAsDouble(trials.get(index)));
          svg.format("<circle cx=\"%.1f\" cy=\"%.1f\" r=\"1.6\" fill=\"#2a6db0\"/>%n", x, at);
        }
        svg.format(
            "<text x=\"%.1f\" y=\"%d\" text-anchor=\"middle\">%d</text>%n",
            from + width / 2, TOP + PLOT_HEIGHT + 20, columns.get(column).virtualNodes());
      }
      svg.format(
          "<text x=\"%d\" y=\"%d\" text-anchor=\"middle\">virtual nodes per ensemble</text>%n",
          left + PLOT_WIDTH / 2, TOP + PLOT_HEIGHT + 40);
    }
  }
}
