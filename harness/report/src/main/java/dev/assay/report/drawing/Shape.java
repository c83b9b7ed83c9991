package dev.assay.report.drawing;

import org.jspecify.annotations.Nullable;

/**
 * An element of a computed SVG drawing, which {@code shapes.jte} writes. A style is a CSS class.
 */
sealed interface Shape {
  /** It is left out if it has no data. */
  record Path(@Nullable String style, String data) implements Shape {}

  /** A thin line in the background. */
  record Guide(double x1, double y1, double x2, double y2) implements Shape {}

  /** {@code anchor} is its part at the point: {@code middle}, {@code end}, or else its start. */
  record Text(String style, String text, String x, String y, @Nullable String anchor)
      implements Shape {
    Text(String style, String text, double x, double y, @Nullable String anchor) {
      this(style, text, Svg.number(x), Svg.number(y), anchor);
    }
  }
}
