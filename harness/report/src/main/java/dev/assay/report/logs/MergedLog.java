package dev.assay.report.logs;

import dev.assay.checker.history.Actor;
import dev.assay.report.history.LineCursor;
import dev.assay.report.history.TimedLog;
import dev.assay.report.history.TimedLog.Timing;
import dev.assay.report.text.Names;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The lines of all logs in the order of time. Each log keeps its own order. */
final class MergedLog implements AutoCloseable {
  private static final Pattern CLIENT_LINE = Pattern.compile("(\\d{1,18})\t(\\d{1,9})\t");

  private final List<TimedLog.Cursor> nodes = new ArrayList<>();
  private final LineCursor clients;
  private final Names names;
  private final Map<String, LogLevel> levels = new HashMap<>();
  private final Queue<Head> heads =
      new PriorityQueue<>(Comparator.comparingLong(Head::nanos).thenComparingInt(Head::log));

  /** {@code source} is the name of a node or a client. */
  record Line(long nanos, Timing timing, String source, LogLevel level, String text) {}

  /** A log's next line, with the time at which it is placed. */
  private record Head(long nanos, int log, Line line, Supplier<@Nullable Line> rest) {}

  MergedLog(List<TimedLog> logs, Path clientLog, Names names) {
    this.names = names;
    for (TimedLog log : logs) {
      TimedLog.Cursor cursor = new TimedLog.Cursor(log);
      nodes.add(cursor);
      String node = log.node();
      advance(0, nodes.size(), () -> ofNode(node, cursor));
    }
    clients = new LineCursor(clientLog);
    advance(0, 0, this::ofClient);
  }

  /** Null at the end. A line that states an earlier time than its predecessor has none. */
  @Nullable Line next() {
    Head head = heads.poll();
    if (head == null) {
      return null;
    }
    advance(head.nanos, head.log, head.rest);
    Line line = head.line;
    return line.nanos == head.nanos
        ? line
        : new Line(head.nanos, Timing.NONE, line.source, line.level, line.text);
  }

  private void advance(long earliest, int log, Supplier<@Nullable Line> rest) {
    Line line = rest.get();
    if (line != null) {
      heads.add(new Head(Math.max(earliest, line.nanos), log, line, rest));
    }
  }

  private @Nullable Line ofNode(String node, TimedLog.Cursor cursor) {
    TimedLog.Line line = cursor.next();
    return line == null ? null : line(line.nanos(), line.timing(), node, line.text());
  }

  private @Nullable Line ofClient() {
    for (String row = clients.next(); row != null; row = clients.next()) {
      Matcher fields = CLIENT_LINE.matcher(row);
      if (fields.lookingAt()) {
        String client = names.of(new Actor.Client(Integer.parseInt(fields.group(2))));
        return line(
            Long.parseLong(fields.group(1)), Timing.ARRIVED, client, row.substring(fields.end()));
      }
    }
    return null;
  }

  private Line line(long nanos, Timing timing, String source, String text) {
    LogLevel level = LogLevel.of(text, levels.getOrDefault(source, LogLevel.INFO));
    levels.put(source, level);
    return new Line(nanos, timing, source, level, text);
  }

  @Override
  public void close() {
    nodes.forEach(TimedLog.Cursor::close);
    clients.close();
  }
}
