package dev.assay.checker.history;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes one line of JSON. Lone surrogates in a value are escaped, so that a malformed string from
 * a server survives UTF-8 encoding.
 */
public final class JsonLine {
  private final StringBuilder out = new StringBuilder(160);

  @Override
  public String toString() {
    return out.toString();
  }

  JsonLine value(@Nullable Object value) {
    switch (value) {
      case null -> throw new IllegalArgumentException("a value cannot contain null; use Nil.NIL");
      case String text -> quote(text);
      case Long number -> out.append(number.longValue());
      case Boolean truth -> out.append(truth.booleanValue());
      case Double number when Double.isFinite(number) -> out.append(number.doubleValue());
      case Nil _ -> out.append("null");
      case List<?> list -> list(list);
      case Map<?, ?> map -> map(map);
      default ->
          throw new IllegalArgumentException(
              "a history cannot hold %s (%s)".formatted(value, value.getClass().getName()));
    }
    return this;
  }

  private void list(List<?> list) {
    out.append('[');
    String separator = "";
    for (Object element : list) {
      out.append(separator);
      value(element);
      separator = ",";
    }
    out.append(']');
  }

  private void map(Map<?, ?> map) {
    out.append('{');
    String separator = "";
    for (Map.Entry<?, ?> field : map.entrySet()) {
      out.append(separator);
      if (!(field.getKey() instanceof String name)) {
        throw new IllegalArgumentException("a map's keys must be strings: " + field.getKey());
      }
      quote(wellFormed(name));
      out.append(':');
      value(field.getValue());
      separator = ",";
    }
    out.append('}');
  }

  /** Replaces lone surrogates, which readers reject in a field name even if escaped. */
  private static String wellFormed(String name) {
    for (int at = 0; at < name.length(); at++) {
      if (isHalfPair(name, at)) {
        return new String(name.getBytes(StandardCharsets.UTF_16), StandardCharsets.UTF_16);
      }
    }
    return name;
  }

  private void quote(String text) {
    quote(out, text, at -> isControl(text.charAt(at)) || isHalfPair(text, at));
  }

  /** Appends a string literal of JSON or EDN, with numeric escapes at the {@code coded} indexes. */
  public static void quote(StringBuilder out, String text, IntPredicate coded) {
    out.append('"');
    for (int at = 0; at < text.length(); at++) {
      char unit = text.charAt(at);
      switch (unit) {
        case '"' -> out.append("\\\"");
        case '\\' -> out.append("\\\\");
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        default -> {
          if (coded.test(at)) {
            out.append("\\u").append(HexFormat.of().toHexDigits(unit));
          } else {
            out.append(unit);
          }
        }
      }
    }
    out.append('"');
  }

  /** Whether the character can control a terminal or change the text direction. */
  private static boolean isControl(char unit) {
    return unit < ' '
        || (unit >= 0x7f && unit <= 0x9f)
        || Character.getType(unit) == Character.FORMAT
        || unit == 0x2028
        || unit == 0x2029;
  }

  private static boolean isHalfPair(String text, int at) {
    char unit = text.charAt(at);
    if (Character.isHighSurrogate(unit)) {
      return at + 1 == text.length() || !Character.isLowSurrogate(text.charAt(at + 1));
    }
    return Character.isLowSurrogate(unit)
        && (at == 0 || !Character.isHighSurrogate(text.charAt(at - 1)));
  }
}
