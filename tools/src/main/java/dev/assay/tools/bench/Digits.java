package dev.assay.tools.bench;

import java.math.BigDecimal;
import java.math.MathContext;

/** Rounds a measurement, so that its digits claim no more precision than it has. */
final class Digits {
  /** Rounds that differ by less than this share of their mean support a third digit. */
  private static final double QUIET = 0.02;

  /** Rounds that differ by more than their mean support only one digit. */
  private static final double NOISY = 1;

  private Digits() {}

  /** {@code least} and {@code most} are the extreme rounds; they are equal for a single round. */
  static String of(double value, double least, double most) {
    if (!Double.isFinite(value)) {
      return Double.toString(value);
    }
    double noise = Math.abs((most - least) / ((most + least) / 2));
    int digits = noise > NOISY ? 1 : noise > 0 && noise < QUIET ? 3 : 2;
    return BigDecimal.valueOf(value).round(new MathContext(digits)).toPlainString();
  }
}
