package dev.assay.report.history;

import dev.assay.core.run.HostClock;
import dev.assay.core.run.LogTimes;
import dev.assay.core.run.RunFiles;
import dev.assay.report.history.LogExcerpt.Line;
import dev.assay.report.history.LogExcerpt.Timing;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A node's log with the time of each line: when it arrived or, if the run did not record that, what
 * its timestamp states.
 */
public record TimedLog(Path file, Optional<LogTimes> arrivals, Instant started) {
  private static final int LONGEST_LINE = 400;

  /** A character has four bytes at most. */
  private static final int LONGEST_BYTES = 4 * (LONGEST_LINE + 1);

  /** An arrival that is known less precisely is only an upper bound. */
  private static final long PRECISION_NANOS = 100_000_000;

  /** {@code started} is time 0 of the history. */
  public static TimedLog of(RunFiles run, String node, Instant started) {
    return new TimedLog(run.nodeLog(node), LogTimes.read(run, node), started);
  }

  /** Passes on each line, truncated since it may have any length. An unreadable log has none. */
  public void scan(Consumer<Line> each) {
    LogClock clock =
        new LogClock(started.plusMillis(HostClock.aheadMillis(file.resolveSibling(""))));
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      Line line = new Line(0, LogExcerpt.UNTIMED, Timing.NONE, "");
      long end = 0;
      for (long length = read(in, bytes); length > 0; length = read(in, bytes)) {
        end += length;
        line =
            timed(new Line(line.number() + 1, line.nanos(), Timing.NONE, text(bytes)), end, clock);
        each.accept(line);
      }
    } catch (IOException _) {
      // Results rest on the history, not on logs.
    }
  }

  private Line timed(Line line, long end, LogClock clock) {
    if (arrivals.isEmpty()) {
      OptionalLong stated = clock.at(line.text());
      return stated.isEmpty()
          ? line
          : new Line(line.number(), stated.getAsLong(), Timing.STATED, line.text());
    }
    return arrivals
        .get()
        .reached(end)
        .map(arrival -> new Line(line.number(), arrival.by(), timing(arrival), line.text()))
        .orElse(line);
  }

  private static Timing timing(LogTimes.Arrival arrival) {
    return arrival.by() - arrival.after() > PRECISION_NANOS ? Timing.AT_THE_LATEST : Timing.ARRIVED;
  }

  /** Keeps the start of the next line, and returns its whole length in bytes; 0 at the end. */
  private static long read(InputStream in, ByteArrayOutputStream line) throws IOException {
    line.reset();
    long length = 0;
    for (int next = in.read(); next >= 0; next = in.read()) {
      length++;
      if (next == '\n') {
        break;
      } else if (length <= LONGEST_BYTES) {
        line.write(next);
      }
    }
    return length;
  }

  private static String text(ByteArrayOutputStream bytes) {
    String text = bytes.toString(StandardCharsets.UTF_8);
    return text.length() <= LONGEST_LINE ? text : text.substring(0, LONGEST_LINE) + "…";
  }

  /**
   * Parses the timestamps of a log's lines, in order. A time without a date gets the day nearest to
   * the run; one without a zone gets the zone in which the log starts when the run does.
   */
  private static final class LogClock {
    private static final int SEARCHED = 80;
    private static final Duration QUARTER = Duration.ofMinutes(15);
    private static final Pattern TIME =
        Pattern.compile(
            "(?:(\\d{4}[-/]\\d\\d[-/]\\d\\d)[T ])?(\\d\\d:\\d\\d:\\d\\d)(?:[.,](\\d{3})\\d*)?(Z?)");

    private final Instant started;
    private @Nullable Duration zone;

    LogClock(Instant started) {
      this.started = started;
    }

    /** The time that the next line states, in nanoseconds since the run began. */
    OptionalLong at(String line) {
      Matcher found = TIME.matcher(line.substring(0, Math.min(SEARCHED, line.length())));
      if (found.find()) {
        try {
          return OptionalLong.of(nanos(found));
        } catch (DateTimeException | ArithmeticException noTime) {
          // It only looks like a time.
        }
      }
      return OptionalLong.empty();
    }

    private long nanos(Matcher found) {
      LocalTime time =
          LocalTime.parse(found.group(2) + "." + Objects.toString(found.group(3), "0"));
      LocalDate day =
          found.group(1) == null
              ? started.atZone(ZoneOffset.UTC).toLocalDate()
              : LocalDate.parse(found.group(1).replace('/', '-'));
      Duration since = Duration.between(started, day.atTime(time).toInstant(ZoneOffset.UTC));
      if (found.group(4).isEmpty()) {
        since = since.minus(zone(since));
      }
      if (found.group(1) == null) {
        long days = Math.round(since.toMillis() / (double) Duration.ofDays(1).toMillis());
        since = since.minusDays(days);
      }
      return since.toNanos();
    }

    /** The log's offset from UTC, estimated from its first timestamp. */
    private Duration zone(Duration since) {
      if (zone == null) {
        zone = QUARTER.multipliedBy(Math.round(since.toMillis() / (double) QUARTER.toMillis()));
      }
      return zone;
    }
  }
}
