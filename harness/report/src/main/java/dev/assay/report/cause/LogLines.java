package dev.assay.report.cause;

import dev.assay.checker.history.Entry;
import dev.assay.core.run.TracedEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Joins the pieces of the log lines that a node has written in several calls. */
final class LogLines {
  /** A row shows less than this, so the rest of a line is dropped. */
  private static final int MOST_BYTES = 4_096;

  private final List<TracedEvent> joined = new ArrayList<>();

  /** For each node that is in the middle of a line, the position of that line's event. */
  private final Map<String, Integer> unfinished = new HashMap<>();

  private LogLines() {}

  /**
   * The events with one for each log line, in the place and at the time of its first piece. A
   * node's new process, as listed in {@code starts}, does not continue the line of the old one.
   */
  static List<TracedEvent> joined(List<TracedEvent> events, List<Entry> starts) {
    LogLines lines = new LogLines();
    Deque<Entry> later = new ArrayDeque<>(starts);
    for (TracedEvent event : events) {
      while (!later.isEmpty() && later.getFirst().time() <= event.time()) {
        lines.unfinished.remove(later.removeFirst().actor().toString());
      }
      if (event.kind() == TracedEvent.Kind.LOG) {
        lines.add(event);
      } else {
        lines.joined.add(event);
      }
    }
    return lines.joined;
  }

  private void add(TracedEvent call) {
    for (String piece : call.bytes().splitWithDelimiters("\n", 0)) {
      Integer at = unfinished.get(call.node());
      if (piece.equals("\n")) {
        unfinished.remove(call.node());
      } else if (at == null && !piece.isEmpty()) {
        unfinished.put(call.node(), joined.size());
        joined.add(call.withBytes(piece));
      } else if (at != null && joined.get(at).bytes().length() < MOST_BYTES) {
        joined.set(at, joined.get(at).withBytes(joined.get(at).bytes() + piece));
      }
    }
    // The end of a long call was not recorded.
    if (call.length() > TracedEvent.MOST_BYTES) {
      unfinished.remove(call.node());
    }
  }
}
