package dev.assay.report.drawing;

import com.google.errorprone.annotations.FormatMethod;
import java.util.Locale;

/** Numbers and paths in SVG. */
final class Svg {
  private Svg() {}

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
