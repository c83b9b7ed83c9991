package dev.assay.tools.bench;

import com.google.errorprone.annotations.FormatMethod;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One benchmark result: the median of its rounds and their range. It is printed as JSON, so
 * components may be added but never renamed. {@code peer} is null without a comparison. The least
 * and most ratios compare adjacent rounds, if the two were measured in turn.
 */
public record Figure(
    String name,
    double value,
    String unit,
    @Nullable String peer,
    @Nullable Double peerValue,
    @Nullable Double ratio,
    double least,
    double most,
    Optional<Double> leastRatio,
    Optional<Double> mostRatio) {

  /** Receives a benchmark's output as it is measured, on the calling thread. */
  public interface Listener {
    void figure(Figure figure);

    void progress(String line);

    @FormatMethod
    default void report(String format, Object... values) {
      progress(String.format(Locale.ROOT, format, values));
    }
  }

  /** Requires at least one round. */
  static Figure of(String name, String unit, DoubleStream rounds) {
    double[] all = rounds.sorted().toArray();
    int last = all.length - 1;
    double median = (all[last / 2] + all[all.length / 2]) / 2;
    Optional<Double> none = Optional.empty();
    return new Figure(name, median, unit, null, null, null, all[0], all[last], none, none);
  }

  /**
   * This figure beside a peer's value, and optionally the ratios of the single rounds. There is no
   * ratio to zero, which the CPU time of a short round can be.
   */
  Figure against(String who, double its, Double... ratios) {
    boolean defined = Stream.of(ratios).allMatch(Double::isFinite);
    Optional<Double> low = Stream.of(ratios).min(Double::compare).filter(_ -> defined);
    Optional<Double> high = Stream.of(ratios).max(Double::compare).filter(_ -> defined);
    Double quotient = its == 0 ? null : value / its;
    return new Figure(name, value, unit, who, its, quotient, least, most, low, high);
  }

  /** The figure with only as many digits as the range of its rounds supports. */
  public String text() {
    String text =
        "%-32s %10s %s %s".formatted(name, Digits.of(value, least, most), unit, range(least, most));
    if (peer == null || peerValue == null) {
      return text;
    }
    if (ratio == null) {
      return "%s; %s: 0, no ratio".formatted(text, peer);
    }
    double low = leastRatio.orElse(ratio);
    double high = mostRatio.orElse(ratio);
    // The peer's own range is not recorded; the ratios show the noise of both sides.
    String its = Digits.of(peerValue, peerValue * low / ratio, peerValue * high / ratio);
    return "%s; %s: %s, ratio %s%s"
        .formatted(
            text,
            peer,
            its,
            Digits.of(ratio, low, high),
            leastRatio.isEmpty() ? "" : " " + range(low, high));
  }

  private static String range(double low, double high) {
    return "(%s to %s)".formatted(Digits.of(low, low, high), Digits.of(high, low, high));
  }
}
