package dev.assay.report.text;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.lease.LockStates;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The wording of the page: times, counts, outcomes and faults. */
public final class Wording {
  /** The usual number of characters shown of a value. */
  public static final int VALUE_LENGTH = 200;

  /** The rest of a longer value is not even formatted, since a run may have thousands of them. */
  private static final int MEASURED_LENGTH = 100_000;

  /** The mark of a guarantee that a run has not tested. */
  public static final String UNTESTED_MARK = "–";

  private Wording() {}

  /** Replaces invisible characters, and those that reorder others, by their codes. */
  public static String visible(String text) {
    if (text.codePoints().allMatch(Wording::shows)) {
      return text;
    }
    return text.codePoints()
        .mapToObj(c -> shows(c) ? Character.toString(c) : "\\u%04x".formatted(c))
        .collect(Collectors.joining());
  }

  private static boolean shows(int character) {
    return character == '\n' || character == '\t' || Words.shows(character);
  }

  /** A value of the history, cut off when it is long. */
  public static String value(@Nullable Object value) {
    return value(value, VALUE_LENGTH);
  }

  /** The same, cut off after {@code length} characters. */
  public static String value(@Nullable Object value, int length) {
    StringBuilder text = new StringBuilder();
    append(text, value);
    return text.length() > MEASURED_LENGTH
        ? text.substring(0, length) + "… (over " + count(MEASURED_LENGTH) + " characters)"
        : shortened(text.toString(), length);
  }

  /** Cuts off a text, and states its whole length. It must not have been shortened before. */
  public static String shortened(String text, int length) {
    return text.length() <= length
        ? text
        : text.substring(0, length) + "… (" + count(text.length()) + " characters)";
  }

  /** Truncates a text to {@code length} characters, including an ellipsis. */
  public static String cut(String text, int length) {
    return text.length() <= length ? text : text.substring(0, length - 1) + "…";
  }

  /** Wraps the text to at most {@code length} characters per line, at spaces if possible. */
  public static List<String> lines(String text, int length) {
    List<String> lines = new ArrayList<>();
    String left = visible(text).replaceAll("\\s+", " ").strip();
    while (left.length() > length) {
      int at = left.lastIndexOf(' ', length);
      int end = at > 0 ? at : length;
      if (Character.isHighSurrogate(left.charAt(end - 1))) {
        end++;
      }
      lines.add(left.substring(0, end));
      left = left.substring(end).strip();
    }
    lines.add(left);
    return lines;
  }

  private static void append(StringBuilder text, @Nullable Object value) {
    if (text.length() > MEASURED_LENGTH) {
      return;
    }
    switch (value) {
      case null -> {}
      case List<?> list -> {
        text.append('[');
        for (int i = 0; i < list.size(); i++) {
          append(text.append(i == 0 ? "" : ", "), list.get(i));
        }
        text.append(']');
      }
      case Map<?, ?> map -> {
        text.append('{');
        String separator = "";
        for (Map.Entry<?, ?> field : map.entrySet()) {
          text.append(separator).append(field.getKey()).append(": ");
          append(text, field.getValue());
          separator = ", ";
        }
        text.append('}');
      }
      default -> text.append(value);
    }
  }

  /** A moment of the run: {@code 12.304 s}. */
  public static String at(long nanos) {
    return String.format(Locale.ROOT, "%.3f s", nanos / 1e9);
  }

  /** A duration in a suitable unit: {@code 840 µs}, {@code 3.2 ms}, {@code 4.9 s}. */
  public static String lasting(long nanos) {
    if (nanos < 1_000_000) {
      return (nanos + 500) / 1000 + " µs";
    }
    if (nanos < 1_000_000_000) {
      double millis = nanos / 1e6;
      return String.format(Locale.ROOT, millis < 100 ? "%.1f ms" : "%.0f ms", millis);
    }
    return String.format(Locale.ROOT, nanos < 100_000_000_000L ? "%.1f s" : "%.0f s", nanos / 1e9);
  }

  /** A number with thousands separators: {@code 18,204}. */
  public static String count(long number) {
    return String.format(Locale.ROOT, "%,d", number);
  }

  /** {@code 1 fault}, {@code 8 faults}. */
  public static String count(long number, String thing) {
    return count(number) + " " + thing + (number == 1 ? "" : "s");
  }

  /** {@code none of 8}, {@code 3 of 8}, {@code all 8}. */
  public static String share(long some, long all) {
    if (some == all && all > 1) {
      return all == 2 ? "both" : "all " + count(all);
    }
    return (some == 0 ? "none" : count(some)) + " of " + count(all);
  }

  /** The event of a client's end: {@code client 2 ended: killed}. */
  public static String endedClient(Entry event) {
    String detail = value(Events.fields(event).get("detail"));
    return "client "
        + LockStates.endedClient(event)
        + " ended"
        + (detail.isEmpty() ? "" : ": " + detail);
  }

  /** An operation's request: {@code write x 3}. */
  public static String asked(Entry invocation) {
    String key = invocation.key() == null ? "" : " " + shortened(invocation.key(), VALUE_LENGTH);
    String value = invocation.value() == null ? "" : " " + value(invocation.value());
    return invocation.f() + key + value;
  }

  /** An operation's error or result, minus what merely echoes the request; may be empty. */
  public static String answered(Entry invocation, @Nullable Entry completion, int length) {
    if (completion == null) {
      return "";
    }
    if (completion.error() != null) {
      return shortened(completion.error(), length);
    }
    Object asked = invocation.value();
    Object result = completion.value();
    if (result instanceof Map<?, ?> fields && asked instanceof Map<?, ?> known) {
      Map<Object, Object> added = new LinkedHashMap<>(fields);
      added.entrySet().removeAll(known.entrySet());
      return added.isEmpty() ? "" : value(added, length);
    }
    return result == null || result.equals(asked) ? "" : value(result, length);
  }

  /** The verdict as a word that opens a sentence. */
  public static String title(Verdict verdict) {
    return capitalized(verdict.word());
  }

  public static String capitalized(String word) {
    return word.isEmpty() ? "" : Character.toUpperCase(word.charAt(0)) + word.substring(1);
  }

  /** The sort rank of a verdict, worst first. */
  public static int badness(Verdict verdict) {
    return switch (verdict) {
      case INVALID -> 0;
      case UNKNOWN -> 1;
      case VALID -> 2;
    };
  }

  /** The verdict as a symbol, so that it does not depend on colour. */
  public static String mark(Verdict verdict) {
    return switch (verdict) {
      case VALID -> "✓";
      case INVALID -> "✕";
      case UNKNOWN -> "?";
    };
  }
}
