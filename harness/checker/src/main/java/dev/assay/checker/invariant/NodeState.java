package dev.assay.checker.invariant;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A {@link Events#STATE} event: whether a node led, and its named values. */
public record NodeState(Entry entry, boolean leads, Map<String, String> values) {
  /** A run records no more than this many, which is about 20 MB. */
  public static final int MOST_EVENTS = 100_000;

  /** A value of this length may have been cut short, so that different ones look equal. */
  public static final int LONGEST_VALUE = 24;

  private static final String LEADS = "leads";
  private static final String VALUES = "values";

  /** The value of the event. */
  public static Map<String, Object> toValue(boolean leads, Map<String, String> values) {
    Map<String, Object> value = new LinkedHashMap<>();
    value.put(LEADS, leads);
    value.put(VALUES, values);
    return value;
  }

  public static NodeState of(Entry entry) {
    Map<?, ?> fields = Events.fields(entry);
    return new NodeState(entry, Boolean.TRUE.equals(fields.get(LEADS)), texts(fields.get(VALUES)));
  }

  static Map<String, String> texts(@Nullable Object value) {
    Map<String, String> texts = new LinkedHashMap<>();
    if (value instanceof Map<?, ?> map) {
      map.forEach((name, each) -> texts.put(String.valueOf(name), String.valueOf(each)));
    }
    return texts;
  }

  String node() {
    return entry.actor().toString();
  }

  /** The named value; empty if it is missing. */
  String text(String name) {
    return values.getOrDefault(name, "");
  }

  /** The named value; empty if it is missing or may be incomplete. */
  String whole(String name) {
    return text(name).length() < LONGEST_VALUE ? text(name) : "";
  }

  /** The named value, if it is a decimal integer or a hexadecimal one after {@code 0x}. */
  Optional<BigInteger> integer(String name) {
    String text = whole(name);
    try {
      return Optional.of(
          text.startsWith("0x") ? new BigInteger(text.substring(2), 16) : new BigInteger(text));
    } catch (NumberFormatException _) {
      return Optional.empty();
    }
  }

  /** As in "reports that it leads, with term=3 commit=17". */
  public String words() {
    return (leads ? "reports that it leads, with " : "reports ")
        + values.entrySet().stream().map(String::valueOf).collect(Collectors.joining(" "));
  }

  String sentence() {
    return "At %s, %s %s.".formatted(entry.moment(), node(), words());
  }
}
