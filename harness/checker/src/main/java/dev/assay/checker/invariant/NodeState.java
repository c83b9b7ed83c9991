package dev.assay.checker.invariant;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Words;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A {@link Events#STATE} event: whether a node led, and its named values. */
public record NodeState(Entry entry, boolean leads, Map<String, String> values) {
  /** A run records no more than this many, which is about 20 MB. */
  public static final int MOST_EVENTS = 100_000;

  /** A value of this length may have been cut short, so that different ones look equal. */
  public static final int LONGEST_VALUE = 24;

  /** Stands for a value that had two readings, or that was malformed. */
  public static final String UNCLEAR = "?";

  /** A node's event whose {@code detail} quotes an answer that lacked a claimed value. */
  public static final String REFUSED = "state-refused";

  /** The value, true or false, with which a node reports whether it votes. */
  public static final String VOTER = "voter";

  /** The value that counts the snapshots which a process has received from other nodes. */
  public static final String SNAPSHOTS_INSTALLED = "snapshots_installed";

  /** How programs print a value that they do not have yet. */
  private static final Pattern ABSENT = Pattern.compile("(?i)|null|nil|none");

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

  /** The named value; empty if it is missing or unclear. */
  String text(String name) {
    return isUnclear(name) ? "" : values.getOrDefault(name, "");
  }

  boolean isUnclear(String name) {
    return UNCLEAR.equals(values.get(name));
  }

  /** A clause that quotes the named value, if it is too long to be compared. */
  Optional<String> tooLong(String name) {
    return text(name).equals(whole(name))
        ? Optional.empty()
        : Optional.of(
            "%s is longer than %d characters: %s"
                .formatted(name, LONGEST_VALUE - 1, Words.quoted(text(name) + "…")));
  }

  /** A clause that quotes the named value, if there is one that is no integer. */
  Optional<String> noInteger(String name) {
    return integer(name).isPresent() || ABSENT.matcher(text(name)).matches()
        ? Optional.empty()
        : tooLong(name).or(() -> Optional.of(name + " is no integer: " + Words.quoted(text(name))));
  }

  /** The named value; empty if it is missing or may be incomplete. */
  String whole(String name) {
    return text(name).length() < LONGEST_VALUE ? text(name) : "";
  }

  /** The named value, if it is a decimal integer or a hexadecimal one after {@code 0x}. */
  Optional<BigInteger> integer(String name) {
    return parseInteger(whole(name));
  }

  /** The same for a reported text. */
  public static Optional<BigInteger> parseInteger(String text) {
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
