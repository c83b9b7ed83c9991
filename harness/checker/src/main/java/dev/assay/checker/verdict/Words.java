package dev.assay.checker.verdict;

import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.history.fault.Parameters;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Phrases that explanations use to describe operations. */
public final class Words {
  private static final int LONGEST_QUOTE = 300;

  private Words() {}

  /** "client 3 on n2". */
  public static String who(OperationRecord operation) {
    String node = operation.server();
    return operation.invoke().actor().name() + (node == null ? "" : " on " + node);
  }

  /** "the read by client 3 on n2, from 1.2000 s to 1.2135 s". */
  public static String operation(OperationRecord operation) {
    return "the %s by %s, %s".formatted(operation.f(), who(operation), when(operation));
  }

  /** "from 1.2000 s to 1.2135 s", or "begun at 1.2000 s" if the outcome is unknown. */
  public static String when(OperationRecord operation) {
    return operation.indeterminate()
        ? "begun at " + begin(operation)
        : "from %s to %s".formatted(begin(operation), end(operation));
  }

  /** The invocation time: "1.2000 s". */
  public static String begin(OperationRecord operation) {
    return operation.invoke().moment();
  }

  /** The completion time, or the invocation time if the operation never completed. */
  public static String end(OperationRecord operation) {
    return operation.lastEntry().moment();
  }

  /** A value as JSON, but an absent one as "nil". */
  public static String value(@Nullable Object value) {
    return value == null || value == Nil.NIL ? "nil" : EntryJson.valueText(value);
  }

  /** " of k" for the key k; empty for a history without keys. */
  public static String of(String key) {
    return key.isEmpty() ? "" : " of " + key;
  }

  /** " on key k" for the key k; empty for a history without keys. */
  public static String on(@Nullable String key) {
    return key == null || key.isEmpty() ? "" : " on key " + key;
  }

  /** "a, b and c". */
  public static String list(List<String> items) {
    return items.size() < 2
        ? String.join("", items)
        : String.join(", ", items.subList(0, items.size() - 1)) + " and " + items.getLast();
  }

  /** " (a, b)" for those of the items that are not empty; empty if there are none. */
  public static String aside(String... items) {
    StringJoiner text = new StringJoiner(", ", " (", ")").setEmptyValue("");
    Stream.of(items).filter(item -> !item.isEmpty()).forEach(text::add);
    return text.toString();
  }

  /** Another program's output in quotes: on one line, shortened, and with controls escaped. */
  public static String quoted(String output) {
    String text = output.strip();
    StringBuilder quoted = new StringBuilder("“");
    text.codePoints()
        .limit(LONGEST_QUOTE)
        .forEach(c ->
            quoted.append(
                c == '\n' ? "\\n" : shows(c) ? Character.toString(c) : "\\u%04x".formatted(c)));
    return quoted + (text.codePointCount(0, text.length()) > LONGEST_QUOTE ? "…”" : "”");
  }

  /** Capitalizes a text and appends a period. */
  public static String sentence(String text) {
    return text.isEmpty() ? "" : Character.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
  }

  /** Whether a character is visible and does not reorder the surrounding text. */
  public static boolean shows(int character) {
    return switch (Character.getType(character)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.SURROGATE,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.PRIVATE_USE,
          Character.UNASSIGNED ->
          false;
      default -> true;
    };
  }

  /** A fault's kind and any flapping, from the fields of one of its entries. */
  public static String fault(String kind, Map<?, ?> fields) {
    return fields.get(Parameters.FLAP_MILLIS) instanceof Number millis
        ? "%s (flapping every %s ms)".formatted(kind, millis)
        : kind;
  }
}
