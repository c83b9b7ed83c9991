package dev.assay.engine;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.Arguments;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The text of one fault: its kind, start and duration in milliseconds, and {@code name=value}
 * pairs. List elements are joined by plus signs.
 */
public final class FaultLine {
  private static final long MILLI = 1_000_000;

  private FaultLine() {}

  /** Throws {@link IllegalArgumentException}, which names the malformed part. */
  public static PlannedFault parse(String text) {
    String[] words = text.split("\\s+", -1);
    Arguments.refuse(words.length < 3, "expected KIND START_MS DURATION_MS, not '" + text + "'");
    Map<String, Object> parameters = new TreeMap<>();
    for (int i = 3; i < words.length; i++) {
      int equals = words[i].indexOf('=');
      Arguments.refuse(equals < 1, "a parameter must be name=value, not " + words[i]);
      String name = words[i].substring(0, equals);
      Object value = value(words[i].substring(equals + 1));
      Object earlier = parameters.put(name, value);
      Arguments.refuse(earlier != null && !earlier.equals(value), name + " is given twice");
    }
    return new PlannedFault(
        0, words[0], millis(words[1]) * MILLI, millis(words[2]) * MILLI, parameters);
  }

  /** The line that {@link #parse} reads as this fault. */
  public static String text(PlannedFault fault) {
    StringBuilder line = new StringBuilder(fault.kind());
    line.append(' ').append(fault.atNanos() / MILLI);
    line.append(' ').append(fault.durationNanos() / MILLI);
    for (String name : fault.parameters().keySet()) {
      line.append(' ').append(name).append('=').append(String.join("+", fault.texts(name)));
    }
    return line.toString();
  }

  private static Object value(String text) {
    if (text.matches("-?\\d{1,18}")) {
      return Long.valueOf(text);
    }
    if (text.equals("true") || text.equals("false")) {
      return Boolean.valueOf(text);
    }
    return text.contains("+") ? List.of(text.split("\\+")) : text;
  }

  static long millis(String text) {
    Arguments.refuse(!text.matches("\\d{1,9}"), "times must be whole milliseconds, not " + text);
    return Long.parseLong(text);
  }
}
