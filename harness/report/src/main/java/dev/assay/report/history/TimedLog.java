package dev.assay.report.history;

import dev.assay.core.run.HostClock;
import dev.assay.core.run.LogTimes;
import dev.assay.core.run.PrivateFiles;
import dev.assay.core.run.RunFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's log with the time of each line: when it arrived or, if the run did not record that, what
 * its timestamp states.
 */
public record TimedLog(Path file, Optional<LogTimes> arrivals, Instant started) {
  /** The time of a line if neither it nor any earlier line has one. */
  public static final long UNTIMED = Long.MIN_VALUE / 2;

  private static final int MOST_NODES = 100;

  /** An arrival that is known less precisely is only an upper bound. */
  private static final long PRECISION_NANOS = 100_000_000;

  /** {@code started} is time 0 of the history. */
  public static TimedLog of(RunFiles run, String node, Instant started) {
    return new TimedLog(run.nodeLog(node), LogTimes.read(run, node), started);
  }

  /**
   * The logs of a run's nodes, in the order of their names, except those of a killed run that were
   * never masked.
   */
  public static List<TimedLog> all(RunFiles run, Instant started) {
    try (Stream<Path> nodes = Files.list(run.nodes())) {
      return nodes
          .map(node -> node.getFileName().toString())
          .filter(node -> Files.isRegularFile(run.nodeLog(node)))
          .filter(node -> !PrivateFiles.isPrivate(run.folder(), run.nodeLog(node)))
          .sorted(Comparator.comparingInt(String::length).thenComparing(name -> name))
          .limit(MOST_NODES)
          .map(node -> of(run, node, started))
          .toList();
    } catch (IOException _) {
      return List.of();
    }
  }

  /** A log line. {@code nanos} counts from the run's start. */
  public record Line(long nanos, Timing timing, String text) {}

  /** What a line's time means. */
  public enum Timing {
    /** The line arrived then. */
    ARRIVED,
    /** It arrived then or earlier, by more than a tenth of a second. */
    AT_THE_LATEST,
    /** Its own timestamp says so, in a run that did not record when lines arrived. */
    STATED,
    /** It has no time. The previous line's gives it a place, and must not be shown. */
    NONE
  }

  public String node() {
    return file.resolveSibling("").getFileName().toString();
  }

  /** Passes on each line. */
  public void scan(Consumer<Line> each) {
    try (Cursor lines = new Cursor(this)) {
      for (Line line = lines.next(); line != null; line = lines.next()) {
        each.accept(line);
      }
    }
  }

  /** Reads a log's lines one by one, as {@link LineCursor} does. */
  public static final class Cursor implements AutoCloseable {
    private final TimedLog log;
    private final LineCursor lines;
    private final LogClock clock;
    private long nanos = UNTIMED;

    public Cursor(TimedLog log) {
      this.log = log;
      lines = new LineCursor(log.file);
      clock =
          new LogClock(log.started.plusMillis(HostClock.aheadMillis(log.file.resolveSibling(""))));
    }

    /** Null at the end. */
    public @Nullable Line next() {
      String text = lines.next();
      if (text == null) {
        return null;
      }
      Line line = log.timed(new Line(nanos, Timing.NONE, text), lines.offset(), clock);
      nanos = line.nanos();
      return line;
    }

    @Override
    public void close() {
      lines.close();
    }
  }

  private Line timed(Line line, long end, LogClock clock) {
    if (arrivals.isEmpty()) {
      OptionalLong stated = clock.at(line.text());
      return stated.isEmpty() ? line : new Line(stated.getAsLong(), Timing.STATED, line.text());
    }
    return arrivals
        .get()
        .reached(end)
        .map(arrival -> new Line(arrival.by(), timing(arrival), line.text()))
        .orElse(line);
  }

  private static Timing timing(LogTimes.Arrival arrival) {
    return arrival.by() - arrival.after() > PRECISION_NANOS ? Timing.AT_THE_LATEST : Timing.ARRIVED;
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
