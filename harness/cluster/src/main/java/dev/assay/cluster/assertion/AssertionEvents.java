package dev.assay.cluster.assertion;

import dev.assay.checker.assertion.Assertion;
import dev.assay.checker.history.Overrun;
import dev.assay.checker.verdict.Words;
import dev.assay.core.spi.Cluster.NodeEvent;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import tools.jackson.databind.json.JsonMapper;

/**
 * Turns the bytes that one node writes into a bounded number of events: each assertion's first
 * declaration and first pass in the run, and its first failure in each start of the node.
 */
final class AssertionEvents {
  static final int LONGEST_LINE = 1 << 20;
  static final int MOST_EVENTS = 20_000;
  static final int MOST_FAILED = 100;

  private final String node;
  private final Consumer<NodeEvent> events;
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private final Set<List<Object>> seen = new HashSet<>();
  private final Set<String> failed = new HashSet<>();
  private final Set<String> failedInStart = new HashSet<>();
  private int reported;
  private long malformed;
  private String firstProblem = "";
  private boolean over;

  AssertionEvents(String node, Consumer<NodeEvent> events) {
    this.node = node;
    this.events = events;
  }

  void accept(byte[] bytes, int length) {
    int from = 0;
    for (int at = 0; at <= length && !over; at++) {
      if (at == length || bytes[at] == '\n') {
        line.write(bytes, from, Math.min(at - from, LONGEST_LINE + 1 - line.size()));
        from = at + 1;
        if (at < length) {
          endLine();
        }
      }
    }
  }

  /** Takes what has been read of a line as all of it. */
  void endLine() {
    List<String> problems = new ArrayList<>();
    String text = readLine(problems);
    problems.stream().findFirst().ifPresent(problem -> skip(problem + ": " + Words.quoted(text)));
  }

  /** Reports the line's assertions, and returns its text. */
  private String readLine(List<String> problems) {
    boolean tooLong = line.size() > LONGEST_LINE;
    // Also trims the zeros that a writer leaves when another process has truncated the file.
    String text = line.toString(StandardCharsets.UTF_8).trim();
    line.reset();
    if (!over && tooLong) {
      problems.add("is longer than 1 MiB");
    } else if (!over && !text.isEmpty()) {
      SdkLine.parse(text, this::report, problems::add);
    }
    return text;
  }

  /** Counts a malformed line. */
  void skip(String problem) {
    firstProblem = malformed++ == 0 ? problem : firstProblem;
  }

  /**
   * No more lines come from the node's latest start.
   *
   * @param endsWithBuffer whether the file ends where a full buffer would. An unfinished record is
   *     then the first of many that were never flushed, and not one that an exit has cut short
   */
  void endStart(boolean endsWithBuffer) {
    List<String> problems = new ArrayList<>();
    String text = readLine(problems);
    boolean unfinished = problems.equals(List.of(SdkLine.NOT_JSON)) && text.startsWith("{");
    if (unfinished && endsWithBuffer) {
      skip("ends with a full buffer, so the server does not flush its records; it must do so");
      unfinished = false;
    } else if (!problems.isEmpty()) {
      skip((unfinished ? "ends within a record" : problems.getFirst()) + ": " + Words.quoted(text));
    }
    failedInStart.clear();
    if (malformed > 0) {
      send(
          Assertion.MALFORMED,
          new TreeMap<>(
              Map.of(
                  "lines", malformed, "detail", firstProblem, Assertion.UNFINISHED, unfinished)));
    }
    malformed = 0;
  }

  private void report(Assertion assertion) {
    String message = assertion.message();
    if (assertion.failed()
        ? !failedInStart.add(message)
        : !seen.add(List.of(message, assertion.type(), assertion.passed()))) {
      return;
    }
    if (assertion.failed() && failed.add(message) && failed.size() > MOST_FAILED) {
      overrun("failed more than %d different assertions".formatted(MOST_FAILED));
    } else if (++reported > MOST_EVENTS) {
      overrun("reported more than %d different assertions and outcomes".formatted(MOST_EVENTS));
    } else {
      send(Assertion.EVENT, assertion.fields());
    }
  }

  private void send(String kind, Map<String, Object> value) {
    events.accept(new NodeEvent(node, kind, false, JsonMapper.shared().writeValueAsString(value)));
  }

  /** Ends the run, because a later failure would be missed. */
  void overrun(String what) {
    if (!over) {
      over = true;
      String advice = "Give each assertion a fixed message, and write only its first outcomes.";
      String detail = "Node %s %s. %s".formatted(node, what, advice);
      events.accept(new NodeEvent(node, Overrun.EVENT, false, detail));
    }
  }

  boolean isOver() {
    return over;
  }
}
