package dev.assay.checker.assertion;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * One evaluation or declaration of an assertion in a server.
 *
 * @param message identifies the assertion, and is the anomaly of its violation
 * @param hit false if the server has only declared the assertion
 * @param source its place in the server's code; empty if unknown
 * @param details the values that the server gave with a failure, as JSON text; else empty
 */
public record Assertion(
    Type type, String message, boolean hit, boolean condition, String source, String details) {
  /** The name of a node's event whose value is {@link #fields}. */
  public static final String EVENT = "assertion";

  /** A node's event that counts its malformed {@code lines}; the first is in {@code detail}. */
  public static final String MALFORMED = "assertions-malformed";

  /**
   * A field of {@link #MALFORMED}: whether one of those lines is a record that the file's end cut.
   */
  public static final String UNFINISHED = "unfinished";

  /** An optional field of {@link #EVENT}: the kinds of fault that the failure merely reports. */
  public static final String REPORTS = "reports";

  public enum Type {
    ALWAYS,
    UNREACHABLE,
    SOMETIMES,
    REACHABLE;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Empty unless the entry is a well-formed {@link #EVENT}. */
  public static Optional<Assertion> of(Entry event) {
    Map<?, ?> fields = event.f().equals(EVENT) ? Events.fields(event) : Map.of();
    if (!(fields.get("message") instanceof String message)) {
      return Optional.empty();
    }
    return Arrays.stream(Type.values())
        .filter(type -> type.word().equals(fields.get("type")))
        .findFirst()
        .map(type ->
            new Assertion(
                type,
                message,
                Boolean.TRUE.equals(fields.get("hit")),
                Boolean.TRUE.equals(fields.get("condition")),
                Objects.toString(fields.get("source"), ""),
                Objects.toString(fields.get("details"), "")));
  }

  /** Those of a history, in order. */
  public static List<Assertion> in(List<Entry> history) {
    return Events.of(history, EVENT).flatMap(event -> of(event).stream()).toList();
  }

  public Map<String, Object> fields() {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("type", type.word());
    fields.put("message", message);
    fields.put("hit", hit);
    fields.put("condition", condition);
    fields.put("source", source);
    fields.put("details", details);
    fields.values().removeIf(""::equals);
    return fields;
  }

  /** Whether it marks a situation that a test should reach, and so can never fail. */
  public boolean isCoverage() {
    return type == Type.SOMETIMES || type == Type.REACHABLE;
  }

  public boolean failed() {
    return hit && (type == Type.UNREACHABLE || (type == Type.ALWAYS && !condition));
  }

  /** Whether the server has evaluated it, and found its condition true if it has one. */
  public boolean passed() {
    return hit && (type == Type.REACHABLE || (type != Type.UNREACHABLE && condition));
  }

  /** What the node did, as a clause that follows its name. Only for a failure. */
  public String failure() {
    String form =
        type == Type.UNREACHABLE ? "reached the unreachable “%s”" : "failed the assertion “%s”";
    return form.formatted(message);
  }
}
