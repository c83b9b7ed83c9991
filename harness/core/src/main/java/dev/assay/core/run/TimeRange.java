package dev.assay.core.run;

/** An inclusive range of durations. */
public record TimeRange(long leastMillis, long mostMillis) {
  /** No range was chosen. */
  public static final TimeRange NONE = new TimeRange(0, 0);

  public static final long LONGEST_MILLIS = 24 * 3_600_000L;
  private static final long SHORTEST_MILLIS = 100;

  /** Throws {@link IllegalArgumentException} unless ascending and within 100 ms to 24 h. */
  public TimeRange {
    boolean none = leastMillis == 0 && mostMillis == 0;
    if (!none
        && (leastMillis < SHORTEST_MILLIS
            || leastMillis > mostMillis
            || mostMillis > LONGEST_MILLIS)) {
      throw new IllegalArgumentException(
          "each time must be between 100ms and 24h, and a range must start with the shorter time");
    }
  }

  public boolean given() {
    return mostMillis > 0;
  }

  public TimeRange or(TimeRange other) {
    return given() ? this : other;
  }

  /** As on the command line: {@code 2s-8s} or {@code 500ms}; empty for {@link #NONE}. */
  @Override
  public String toString() {
    return !given()
        ? ""
        : text(leastMillis) + (leastMillis == mostMillis ? "" : "-" + text(mostMillis));
  }

  /** Formats a duration as on the command line. */
  public static String text(long millis) {
    return millis % 1000 == 0 ? millis / 1000 + "s" : millis + "ms";
  }
}
