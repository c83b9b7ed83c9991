package dev.assay.engine;

import dev.assay.core.run.Arguments;
import dev.assay.core.run.TimeRange;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses durations such as {@code 500ms}, {@code 30s}, {@code 5m} and {@code 1h}. */
public final class TimeSpan {
  private static final Pattern FORM = Pattern.compile("(\\d{1,9})(ms|s|m|h)");

  private TimeSpan() {}

  /** Throws {@link IllegalArgumentException} for a malformed or zero duration. */
  public static Duration parse(String text) {
    Matcher matcher = FORM.matcher(text);
    Arguments.refuse(
        !matcher.matches(), "'" + text + "' is not a duration; write 500ms, 30s, 5m or 1h");
    long number = Long.parseLong(matcher.group(1));
    Duration duration =
        switch (matcher.group(2)) {
          case "ms" -> Duration.ofMillis(number);
          case "s" -> Duration.ofSeconds(number);
          case "m" -> Duration.ofMinutes(number);
          default -> Duration.ofHours(number);
        };
    Arguments.refuse(duration.isZero(), "a duration must be greater than zero");
    return duration;
  }

  /** A text that {@link #parse} reads as this duration. */
  public static String text(Duration duration) {
    long millis = duration.toMillis();
    return millis % 60_000 == 0 ? duration.toMinutes() + "m" : TimeRange.text(millis);
  }

  /** Parses {@code 5s} or {@code 2s-8s}; throws {@link IllegalArgumentException} otherwise. */
  public static TimeRange range(String text) {
    String[] ends = text.split("-", -1);
    Arguments.refuse(
        ends.length > 2 || !Stream.of(ends).allMatch(FORM.asMatchPredicate()),
        "'" + text + "' is not a duration (5s) or a range with a unit on both ends (2s-8s)");
    return new TimeRange(parse(ends[0]).toMillis(), parse(ends[ends.length - 1]).toMillis());
  }
}
