package dev.assay.report.drawing;

import com.google.errorprone.annotations.FormatMethod;
import dev.assay.report.text.Html;
import java.util.Locale;

/** Helpers for the page's drawings in SVG. */
final class Svg {
  private Svg() {}

  /** Opens a figure whose drawing shrinks to fit; the caller closes three elements. */
  static void openFigure(Html html, int width, int height, String label) {
    html.open("figure", "class", "diagram").open("div");
    html.open("svg", "viewBox", "0 0 " + width + " " + height)
        .with("style", "width:" + width + "px;max-width:100%", "role", "img", "aria-label", label);
  }

  static void line(Html html, String style, double x1, double y1, double x2, double y2) {
    html.open("line", "class", style, "x1", number(x1), "y1", number(y1))
        .with("x2", number(x2), "y2", number(y2))
        .close();
  }

  static void text(Html html, String style, String text, double x, double y) {
    html.leaf("text", text, "class", style, "x", number(x), "y", number(y));
  }

  /** Writes an arrow's label, with its start, middle or end anchored at a point. */
  static void label(Html html, String text, double x, double y, String anchor) {
    String[] place = {"class", "label", "x", number(x), "y", number(y), "text-anchor", anchor};
    html.leaf("text", text, place);
  }

  /** The path of a triangle at the end of a line. */
  static String head(double fromX, double fromY, double toX, double toY, double size) {
    double length = Math.max(1, Math.hypot(toX - fromX, toY - fromY));
    double dx = (toX - fromX) / length * size;
    double dy = (toY - fromY) / length * size;
    return path(
        "M%.1f %.1f L%.1f %.1f L%.1f %.1f Z",
        toX, toY, toX - dx - dy / 2, toY - dy + dx / 2, toX - dx + dy / 2, toY - dy - dx / 2);
  }

  /** Fills numbers into the data of a path, independently of the locale. */
  @FormatMethod
  static String path(String form, Object... numbers) {
    return String.format(Locale.ROOT, form, numbers);
  }

  static String number(double number) {
    return String.format(Locale.ROOT, "%.1f", number);
  }
}
