package dev.assay.report.history;

import dev.assay.core.run.HostClock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A node's log lines around a violation, in file order.
 *
 * @param file the log, relative to the run's folder: {@code nodes/n1/server.log}
 */
public record LogExcerpt(String file, List<Line> lines) {
  /** The time of a line if neither it nor any earlier line has a timestamp. */
  public static final long UNTIMED = Long.MIN_VALUE / 2;

  private static final int MOST_RARE = 14;

  /** A template that also occurs far from the violation, as at startup, is less relevant. */
  private static final int FAR_WEIGHT = 10;

  /** A line with one of these words counts as this many times rarer. */
  private static final int ALARM_WEIGHT = 8;

  private static final Pattern ALARM =
      Pattern.compile("(?i)warn|error|fatal|panic|exception|corrupt|roll(ing |ed )?back|truncat");

  private static final String NODES = "nodes";
  private static final String LOG = "server.log";
  private static final int MOST_NODES = 45;
  private static final int MOST_LINES = 20;
  private static final long NEAR_NANOS = 5_000_000_000L;
  private static final int LONGEST_LINE = 400;

  public LogExcerpt {
    lines = List.copyOf(lines);
  }

  /**
   * A log line, numbered from 1. {@code nanos} counts from the run's start by the node's clock; a
   * line without a timestamp takes the previous line's.
   */
  public record Line(int number, long nanos, String text) {}

  /**
   * Reads the nodes' logs in a run's folder twice: to count templates, then to choose lines. A log
   * without recognized timestamps contributes its rarest lines.
   *
   * @param started time 0 of the history
   * @param from the start of the evidence, which ends at {@code to}, in history nanoseconds
   * @param work from the main phase to the end; excludes first startup, whose lines are rare too
   */
  public static List<LogExcerpt> around(
      Path folder, Instant started, long from, long to, Interval work) {
    Interval window =
        new Interval(
            Math.max(from - NEAR_NANOS, work.from()), Math.min(to + NEAR_NANOS, work.to()));
    List<String> files =
        nodes(folder.resolve(NODES)).stream()
            .map(node -> String.join("/", NODES, node, LOG))
            .toList();
    LogTemplates templates = new LogTemplates();
    for (String file : files) {
      scan(
          folder.resolve(file),
          started,
          line -> templates.add(line.text(), isNear(line, window) ? 1 : FAR_WEIGHT));
    }
    return files.stream()
        .map(file ->
            new LogExcerpt(
                file, chosen(folder.resolve(file), started, from, to, window, templates)))
        .filter(excerpt -> !excerpt.lines().isEmpty())
        .toList();
  }

  private static boolean isNear(Line line, Interval window) {
    return line.nanos() >= window.from() && line.nanos() <= window.to();
  }

  private static void scan(Path log, Instant started, Consumer<Line> each) {
    LogClock clock =
        new LogClock(started.plusMillis(HostClock.aheadMillis(log.resolveSibling(""))));
    try (BufferedReader in =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(log), StandardCharsets.UTF_8))) {
      StringBuilder buffer = new StringBuilder();
      for (int number = 1; read(in, buffer); number++) {
        String text = buffer.toString();
        each.accept(new Line(number, clock.at(text), text));
      }
    } catch (IOException unreadable) {
      // An unreadable log is omitted; the report rests on the history.
    }
  }

  private static List<String> nodes(Path folder) {
    try (Stream<Path> nodes = Files.list(folder)) {
      return nodes
          .filter(node -> Files.isRegularFile(node.resolve(LOG)))
          .map(node -> node.getFileName().toString())
          .sorted(Comparator.comparingInt(String::length).thenComparing(name -> name))
          .limit(MOST_NODES)
          .toList();
    } catch (IOException none) {
      return List.of();
    }
  }

  /** The rarest lines, then those nearest to the start and the end of the evidence. */
  private static List<Line> chosen(
      Path log, Instant started, long from, long to, Interval window, LogTemplates templates) {
    Nearest begin = new Nearest(from);
    Nearest end = new Nearest(to);
    Rarest near = new Rarest(templates, new TreeMap<>());
    Rarest untimed = new Rarest(templates, new TreeMap<>());
    scan(
        log,
        started,
        line -> {
          begin.offer(line);
          end.offer(line);
          if (isNear(line, window)) {
            near.offer(line, Math.min(Math.abs(line.nanos() - from), Math.abs(line.nanos() - to)));
          } else if (line.nanos() == UNTIMED) {
            untimed.offer(line, -line.number());
          } else {
            untimed.best.clear();
          }
        });
    TreeMap<Integer, Line> kept = new TreeMap<>();
    Rarest rarest = near.best.isEmpty() ? untimed : near;
    rarest.best.values().forEach(rare -> kept.put(rare.line().number(), rare.line()));
    for (int at = 0; at < MOST_LINES; at++) {
      for (Nearest each : List.of(begin, end)) {
        Line next = each.lines.pollFirst();
        if (next != null && kept.size() < MOST_LINES) {
          kept.put(next.number(), next);
        }
      }
    }
    return List.copyOf(kept.values());
  }

  /** One line each of the rarest templates. */
  private record Rarest(LogTemplates templates, Map<Integer, Rare> best) {
    private static final Comparator<Rare> ORDER =
        Comparator.comparingLong(Rare::count).thenComparingLong(Rare::distance);

    private record Rare(Line line, long count, long distance) {}

    private void offer(Line line, long distance) {
      int template = LogTemplates.of(line.text());
      long count =
          templates.count(template) * (ALARM.matcher(line.text()).find() ? 1 : ALARM_WEIGHT);
      best.merge(template, new Rare(line, count, distance), BinaryOperator.minBy(ORDER));
      if (best.size() > MOST_RARE) {
        best.values().remove(Collections.max(best.values(), ORDER));
      }
    }
  }

  /** The lines that are nearest to one moment. */
  private record Nearest(long moment, TreeSet<Line> lines) {
    Nearest(long moment) {
      this(
          moment,
          new TreeSet<>(
              Comparator.comparingLong((Line line) -> Math.abs(line.nanos() - moment))
                  .thenComparingInt(Line::number)));
    }

    void offer(Line line) {
      if (Math.abs(line.nanos() - moment) <= NEAR_NANOS
          && lines.add(line)
          && lines.size() > MOST_LINES) {
        lines.removeLast();
      }
    }
  }

  /** Reads the next line, truncated since it may have any length; false at the end. */
  private static boolean read(BufferedReader in, StringBuilder line) throws IOException {
    line.setLength(0);
    int c = in.read();
    boolean more = c >= 0;
    for (; c >= 0 && c != '\n'; c = in.read()) {
      if (line.length() < LONGEST_LINE) {
        line.append((char) c);
      } else if (line.length() == LONGEST_LINE) {
        line.append('…');
      }
    }
    return more;
  }

  /**
   * Parses the timestamps of a log's lines, in order. A time without a date gets the day nearest to
   * the run; one without a zone gets the zone in which the log starts when the run does.
   */
  static final class LogClock {
    private static final int SEARCHED = 80;
    private static final Duration QUARTER = Duration.ofMinutes(15);
    private static final Pattern TIME =
        Pattern.compile(
            "(?:(\\d{4}[-/]\\d\\d[-/]\\d\\d)[T ])?(\\d\\d:\\d\\d:\\d\\d)(?:[.,](\\d{3})\\d*)?(Z?)");

    private final Instant started;
    private @Nullable Duration zone;
    private long last = UNTIMED;

    LogClock(Instant started) {
      this.started = started;
    }

    /** The time of the next line, in nanoseconds since the run began. */
    long at(String line) {
      Matcher found = TIME.matcher(line.substring(0, Math.min(SEARCHED, line.length())));
      if (found.find()) {
        try {
          last = nanos(found);
        } catch (DateTimeException | ArithmeticException noTime) {
          // Not a real time: the line keeps the previous line's.
        }
      }
      return last;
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
