package dev.assay.cluster.exit;

import dev.assay.core.run.LogMessages;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The last lines that a process has written, without the blank ones. */
record LogEnd(List<String> lines) {
  /** No report is followed by this many messages, so earlier lines need no search. */
  private static final int MAX_MESSAGES = 100;

  private static final int LONGEST_LINE = 600;
  private static final Pattern COLOUR = Pattern.compile("\\e\\[[\\d;]*m");

  /** A line that a pattern has found. */
  record Hit(int at, MatchResult match) {}

  static LogEnd of(String text) {
    List<String> all = text.lines().toList();
    for (int count = 2 * MAX_MESSAGES; ; count *= 2) {
      LogEnd end =
          new LogEnd(
              all.stream()
                  .skip(Math.max(0, all.size() - count))
                  .map(line -> line.substring(0, Math.min(line.length(), LONGEST_LINE)))
                  .map(line -> COLOUR.matcher(line).replaceAll(""))
                  .filter(line -> !line.isBlank())
                  .toList());
      if (count >= all.size() || end.messagesAfter(0) > MAX_MESSAGES) {
        return end;
      }
    }
  }

  /**
   * The last line with this pattern, unless more than {@code reach} unindented messages follow it.
   * A process that has gone on for longer has survived whatever it reported there.
   */
  Optional<Hit> last(Pattern pattern, int reach) {
    for (int at = lines.size() - 1; at >= 0; at--) {
      Matcher found = pattern.matcher(lines.get(at));
      if (found.find()) {
        return messagesAfter(at) <= reach
            ? Optional.of(new Hit(at, found.toMatchResult()))
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  long messagesAfter(int at) {
    return LogMessages.of(after(at).toList()).stream()
        .filter(line -> !LogMessages.isMarker(line) && !isIndented(line))
        .count();
  }

  static boolean isIndented(String line) {
    return Character.isWhitespace(line.charAt(0));
  }

  Stream<String> after(int at) {
    return lines.stream().skip(at + 1L);
  }

  /** Empty if there is no such line. */
  String line(int at) {
    return at >= 0 && at < lines.size() ? lines.get(at) : "";
  }
}
