package dev.assay.report.history;

import dev.assay.core.run.RunFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A node's log lines around a violation, in file order.
 *
 * @param file the log, relative to the run's folder: {@code nodes/n1/server.log}
 */
public record LogExcerpt(String file, List<Line> lines) {
  /** The time of a line if neither it nor any earlier line has one. */
  public static final long UNTIMED = Long.MIN_VALUE / 2;

  private static final int MOST_RARE = 14;

  /** A template that also occurs far from the violation, as at startup, is less relevant. */
  private static final int FAR_WEIGHT = 10;

  /** A line with one of these words counts as this many times rarer. */
  private static final int ALARM_WEIGHT = 8;

  private static final Pattern ALARM =
      Pattern.compile("(?i)warn|error|fatal|panic|exception|corrupt|roll(ing |ed )?back|truncat");

  private static final String LOG = "server.log";
  private static final int MOST_NODES = 45;
  private static final int MOST_LINES = 20;
  private static final long NEAR_NANOS = 5_000_000_000L;

  public LogExcerpt {
    lines = List.copyOf(lines);
  }

  /** A log line, numbered from 1. {@code nanos} counts from the run's start. */
  public record Line(int number, long nanos, Timing timing, String text) {}

  /** What a line's time means. */
  public enum Timing {
    /** The line arrived then. */
    ARRIVED,
    /** It arrived then or earlier, by more than a tenth of a second. */
    AT_THE_LATEST,
    /** Its own timestamp says so, in a run that did not record when lines arrived. */
    STATED,
    /** It has no time. The previous line's serves to select it, and must not be shown. */
    NONE
  }

  /**
   * Reads the nodes' logs in a run's folder twice: to count templates, then to choose lines. A log
   * without times contributes its rarest lines.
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
    RunFiles run = new RunFiles(folder);
    List<TimedLog> logs =
        nodes(run.nodes()).stream().map(node -> TimedLog.of(run, node, started)).toList();
    LogTemplates templates = new LogTemplates();
    for (TimedLog log : logs) {
      log.scan(line -> templates.add(line.text(), isNear(line, window) ? 1 : FAR_WEIGHT));
    }
    return logs.stream()
        .map(log ->
            new LogExcerpt(
                folder.relativize(log.file()).toString(), chosen(log, from, to, window, templates)))
        .filter(excerpt -> !excerpt.lines().isEmpty())
        .toList();
  }

  private static boolean isNear(Line line, Interval window) {
    return line.nanos() >= window.from() && line.nanos() <= window.to();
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
      TimedLog log, long from, long to, Interval window, LogTemplates templates) {
    Nearest begin = new Nearest(from);
    Nearest end = new Nearest(to);
    Rarest near = new Rarest(templates, new TreeMap<>());
    Rarest untimed = new Rarest(templates, new TreeMap<>());
    log.scan(line -> {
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
}
