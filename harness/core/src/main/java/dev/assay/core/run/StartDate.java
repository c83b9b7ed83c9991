package dev.assay.core.run;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;

/** The time that the guests' wall clock shows when a run on virtual time starts. */
public final class StartDate {
  public static final String OPTION = "--start-date";

  /** The only kind of cluster that has one. */
  public static final String CLUSTER = "virtual";

  /** The start of the stored runs that name none. */
  public static final Instant FIRST = Instant.parse("2026-01-01T00:00:00Z");

  /**
   * Half a day leaves a new one-day certificate valid for the other half, and gives the runs of one
   * morning the same date.
   */
  private static final long STEP_SECONDS = Duration.ofHours(12).toSeconds();

  /** With clock faults, the nanoseconds since 1970 stay positive and within 63 bits. */
  private static final Instant EARLIEST = Instant.parse("1980-01-01T00:00:00Z");

  private static final Instant LATEST = Instant.parse("2200-01-01T00:00:00Z");

  private StartDate() {}

  /** The start of a run on virtual time. */
  public static Instant of(RunSpec spec) {
    return spec.startDate().isEmpty() ? FIRST : parse(spec.startDate());
  }

  /** The next noon or midnight in UTC. */
  public static Instant after(Instant now) {
    return Instant.ofEpochSecond((now.getEpochSecond() / STEP_SECONDS + 1) * STEP_SECONDS);
  }

  /** Parses a day or an instant; throws {@code IllegalArgumentException} for anything else. */
  public static Instant parse(String text) {
    try {
      Instant date =
          text.contains("T")
              ? Instant.parse(text)
              : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
      if (!date.isBefore(EARLIEST) && date.isBefore(LATEST)) {
        return date;
      }
    } catch (DateTimeParseException _) {
      // Reported below.
    }
    throw new IllegalArgumentException(
        "'%s' is not a start date from 1980 to 2199, such as 2030-06-01 or 2030-06-01T12:00:00Z"
            .formatted(text));
  }
}
