package dev.assay.checker.history;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Accessors for the parts of an entry's value that a checker requires. A missing or mistyped part
 * is a {@link HistoryException} that names the entry.
 */
public final class Values {
  private Values() {}

  public static long number(Entry entry) {
    return number(entry, entry.value(), "the value");
  }

  public static long number(Entry entry, String field) {
    return number(entry, map(entry).get(field), "the field " + field);
  }

  /** A part of the value as a number; {@code what} names it in the error message. */
  public static long number(Entry entry, @Nullable Object thing, String what) {
    if (thing instanceof Long number) {
      return number;
    }
    throw wrong(entry, what, "a number");
  }

  public static Map<?, ?> map(Entry entry) {
    if (entry.value() instanceof Map<?, ?> map) {
      return map;
    }
    throw wrong(entry, "the value", "a map");
  }

  public static List<?> list(Entry entry) {
    if (entry.value() instanceof List<?> list) {
      return list;
    }
    throw wrong(entry, "the value", "a list");
  }

  /** The operation's completion, which must exist. */
  public static Entry completion(OperationRecord operation) {
    Entry completion = operation.completion();
    if (completion == null) {
      throw HistoryException.at(operation.invoke(), "the operation was not completed");
    }
    return completion;
  }

  private static HistoryException wrong(Entry entry, String what, String expected) {
    return HistoryException.at(entry, "%s of %s is not %s", what, entry.f(), expected);
  }
}
