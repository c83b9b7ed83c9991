package dev.assay.core.run;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Separates the messages in a program's output from the usage text and stack traces that often
 * follow its last error, and would hide that error from a reader of the last lines.
 */
public final class LogMessages {
  private static final String USAGE = "[usage text]";
  private static final String STACK = "[stack trace]";

  private static final Pattern USAGE_START = Pattern.compile("(?i)\\s*usage( of \\S+)?:");
  private static final Pattern OPTION = Pattern.compile("\\s+--?[A-Za-z]");
  private static final Pattern HEADING = Pattern.compile("[A-Za-z][A-Za-z ]*:\\s*");
  private static final Pattern TIME = Pattern.compile("\\d\\d:\\d\\d:\\d\\d");

  /** A usage text may have this many lines of unindented prose before its next option. */
  private static final int MOST_PROSE = 8;

  private static final Pattern FRAME =
      Pattern.compile("\\s+at \\S|\\s+\\.\\.\\. \\d+ (more|common)|goroutine \\d+ .*:$");

  /** Go prints a frame as two lines, of which this is the second. */
  private static final Pattern GO_PLACE = Pattern.compile("\\t\\S+\\.(go|s):\\d");

  private LogMessages() {}

  /** The lines that are not blank, with one {@linkplain #isMarker marker} for each omission. */
  public static List<String> of(List<String> output) {
    List<String> lines = output.stream().filter(line -> !line.isBlank()).toList();
    List<String> kept = new ArrayList<>();
    int at = 0;
    while (at < lines.size()) {
      boolean usage = starts(USAGE_START, lines.get(at));
      String line = usage ? USAGE : isFrame(lines, at) ? STACK : lines.get(at);
      if (!isMarker(line) || kept.isEmpty() || !kept.getLast().equals(line)) {
        kept.add(line);
      }
      at = usage ? usageEnd(lines, at) : at + 1;
    }
    return kept;
  }

  public static boolean isMarker(String line) {
    return line.equals(USAGE) || line.equals(STACK);
  }

  /** The last {@code count} messages with their markers; if there are none, the first lines. */
  public static List<String> last(List<String> output, int count) {
    List<String> all = of(output);
    if (all.stream().allMatch(LogMessages::isMarker)) {
      return output.stream().filter(line -> !line.isBlank()).limit(count).toList();
    }
    int from = all.size();
    for (int left = count; from > 0 && left > 0; ) {
      left -= isMarker(all.get(--from)) ? 0 : 1;
    }
    return all.subList(from, all.size());
  }

  private static boolean isFrame(List<String> lines, int at) {
    return starts(FRAME, lines.get(at))
        || starts(GO_PLACE, lines.get(at))
        || (at + 1 < lines.size() && starts(GO_PLACE, lines.get(at + 1)));
  }

  /** The index of the first line after the usage text that begins at {@code start}. */
  private static int usageEnd(List<String> lines, int start) {
    int end = start + 1;
    int prose = 0;
    for (int at = end; at < lines.size() && prose <= MOST_PROSE; at++) {
      String line = lines.get(at);
      boolean indented = Character.isWhitespace(line.charAt(0));
      if (starts(OPTION, line)) {
        end = at + 1;
        prose = 0;
      } else if (starts(USAGE_START, line) || TIME.matcher(line).find()) {
        break;
      } else if (!indented && !HEADING.matcher(line).matches()) {
        prose++;
      } else if (prose == 0) {
        end = at + 1;
      }
    }
    return end;
  }

  private static boolean starts(Pattern pattern, String line) {
    return pattern.matcher(line).lookingAt();
  }
}
