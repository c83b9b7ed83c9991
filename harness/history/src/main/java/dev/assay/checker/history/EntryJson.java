package dev.assay.checker.history;

import dev.assay.checker.history.LineFields.Field;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/**
 * Converts between entries and lines of {@code history.jsonl}. Numbers over 64 bits are rejected;
 * 64-bit ids are strings, since other JSON readers round them. Unknown fields are ignored.
 */
public final class EntryJson {

  private static final EntryType[] TYPES = EntryType.values();

  private EntryJson() {}

  /**
   * The entry as one line of JSON, without a newline.
   *
   * @throws IllegalArgumentException if the value is of a type that a history cannot hold
   */
  public static String toLine(Entry entry) {
    return valueText(toMap(entry));
  }

  /** The fields of the entry's line, in order, using only the types that a history holds. */
  public static Map<String, Object> toMap(Entry entry) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("index", entry.index());
    if (entry.time() >= 0) {
      fields.put("time", entry.time());
    }
    fields.put("type", entry.type().word());
    fields.put(
        "process",
        switch (entry.actor()) {
          case Actor.Client(int number, _) -> (long) number;
          case Actor.Nemesis _ -> "nemesis";
          case Actor.Node(String name) -> name;
        });
    fields.put("f", entry.f());
    if (entry.op() >= 0) {
      fields.put("op", entry.op());
    }
    putIfPresent(fields, "key", entry.key());
    putIfPresent(fields, "value", entry.value());
    putIfPresent(fields, "error", entry.error());
    putIfPresent(fields, "node", entry.node());
    putIfPresent(fields, "session", entry.session());
    putIfPresent(fields, "answered", entry.answered());
    putIfPresent(fields, "answeredBy", entry.answeredBy());
    Hint hint = entry.hint();
    if (hint != null) {
      Map<String, Object> inner = new LinkedHashMap<>();
      inner.put("order", hint.order());
      inner.put("scope", hint.scope());
      inner.put("value", hint.value());
      fields.put("hint", inner);
    }
    return fields;
  }

  private static void putIfPresent(
      Map<String, Object> fields, String name, @Nullable Object value) {
    if (value != null) {
      fields.put(name, value);
    }
  }

  /** Any value that {@link Entry#value} may hold, as JSON text on one line. */
  public static String valueText(Object value) {
    return JsonLine.of(value);
  }

  /** Parses a line; invalid JSON or a missing or mistyped field is a {@code HistoryException}. */
  public static Entry parse(String line) {
    byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
    return parse(bytes, 0, bytes.length);
  }

  static Entry parse(byte[] bytes, int from, int length) {
    try (JsonParser parser =
        JsonValues.LENIENT.createParser(ObjectReadContext.empty(), bytes, from, length)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new HistoryException("not a JSON object");
      }
      Object value = JsonValues.read(parser);
      if (parser.nextToken() != null) {
        throw new HistoryException("more than one JSON value on the line");
      }
      return entry(LineFields.of(((Map<?, ?>) value)::get));
    } catch (JacksonException e) {
      throw JsonValues.notJson(e);
    }
  }

  /** Whether the bytes are exactly one complete JSON object, with any content. */
  static boolean isObject(byte[] bytes, int from, int length) {
    try (JsonParser parser =
        JsonValues.LENIENT.createParser(ObjectReadContext.empty(), bytes, from, length)) {
      return parser.nextToken() == JsonToken.START_OBJECT
          && parser.skipChildren().currentToken() == JsonToken.END_OBJECT
          && parser.nextToken() == null;
    } catch (JacksonException cut) {
      return false;
    }
  }

  /** Builds an entry from a line's fields; an exception names the invalid field. */
  static Entry entry(LineFields fields) {
    if (fields.given(Field.INDEX) == null) {
      throw missing("index");
    }
    return new Entry(
        number(fields, Field.INDEX),
        number(fields, Field.TIME),
        type(required("type", fields.get(Field.TYPE))),
        actor(fields.get(Field.PROCESS)),
        required("f", fields.get(Field.F)).strip(),
        number(fields, Field.OP),
        text("key", fields.get(Field.KEY)),
        fields.get(Field.VALUE),
        error(fields.given(Field.ERROR)),
        text("node", fields.get(Field.NODE)),
        text("session", fields.get(Field.SESSION)),
        hint(fields.given(Field.HINT)),
        fields.get(Field.ANSWERED) instanceof Boolean answered ? answered : null,
        fields.get(Field.ANSWERED_BY) instanceof String by ? by : null);
  }

  private static long number(LineFields fields, Field field) {
    Object value = fields.given(field);
    if (value instanceof Long number && number >= 0) {
      return number;
    }
    if (value != null) {
      String why = value instanceof Long ? "negative" : "not an integer";
      throw new HistoryException("%s is %s: %s".formatted(field.word(), why, value));
    }
    return -1;
  }

  /** The error as text. Other recorders use structured ones: {@code ["timeout", "..."]}. */
  private static @Nullable String error(@Nullable Object value) {
    return value == null || value instanceof String ? (String) value : valueText(value);
  }

  private static @Nullable String text(String name, @Nullable Object value) {
    if (value == null || value == Nil.NIL) {
      return null;
    }
    if (value instanceof String || PlainValue.of(value) instanceof Long) {
      return PlainValue.of(value).toString();
    }
    throw new HistoryException("%s is not a string: %s".formatted(name, value));
  }

  private static String required(String name, @Nullable Object value) {
    String text = text(name, value);
    if (text == null) {
      throw missing(name);
    }
    return text;
  }

  private static EntryType type(String word) {
    for (EntryType type : TYPES) {
      if (type.word().equals(word)) {
        return type;
      }
    }
    return Arrays.stream(TYPES)
        .filter(type -> type.word().equalsIgnoreCase(word.strip()))
        .findFirst()
        .orElseThrow(() -> new HistoryException("unknown type: " + word.strip()));
  }

  private static Actor actor(@Nullable Object process) {
    if (process instanceof Long number && number >= 0 && number <= Integer.MAX_VALUE) {
      return new Actor.Client(number.intValue());
    }
    if (process instanceof String name) {
      return name.equals("nemesis") ? new Actor.Nemesis() : new Actor.Node(name);
    }
    throw process == null
        ? missing("process")
        : new HistoryException("process must be a name or an integer from 0 to 2^31-1: " + process);
  }

  private static @Nullable Hint hint(@Nullable Object hint) {
    if (hint instanceof Map<?, ?> map) {
      return new Hint(
          required("order", map.get("order")),
          required("scope", map.get("scope")),
          required("value", map.get("value")));
    }
    if (hint != null) {
      throw new HistoryException("the field hint is not an object: " + hint);
    }
    return null;
  }

  private static HistoryException missing(String name) {
    return new HistoryException("the field %s is missing".formatted(name));
  }
}
