package dev.assay.checker.history;

import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;

/** Writes a history's values as one line of JSON. Jackson's streaming API starts quickly. */
final class JsonLine {
  private static final JsonFactory FACTORY =
      JsonFactory.builder()
          .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
          .streamWriteConstraints(
              StreamWriteConstraints.builder().maxNestingDepth(Integer.MAX_VALUE).build())
          .build();

  /** A surrogate pair is one code point, so only lone surrogates match. */
  private static final Pattern ESCAPED =
      Pattern.compile("\\\\[\\\\bf]|[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}&&[\\x00-\\x{ffff}]]");

  private JsonLine() {}

  static String of(Object value) {
    StringWriter text = new StringWriter(160);
    try (JsonGenerator out = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
      write(out, value);
    }
    return escaped(text.toString());
  }

  /**
   * Gives numeric escapes to the characters of compact JSON that can control a terminal or change
   * the text direction, and to lone surrogates, which would not survive UTF-8 encoding.
   */
  private static String escaped(String json) {
    for (int at = 0; at < json.length(); at++) {
      if (json.charAt(at) >= 0x7f || json.charAt(at) == '\\') {
        return ESCAPED.matcher(json).replaceAll(it -> Matcher.quoteReplacement(escape(it.group())));
      }
    }
    return json;
  }

  private static String escape(String found) {
    return switch (found) {
      case "\\\\" -> found;
      case "\\b" -> escape("\b");
      case "\\f" -> escape("\f");
      default -> "\\u" + HexFormat.of().toHexDigits(found.charAt(0));
    };
  }

  private static void write(JsonGenerator out, @Nullable Object value) {
    switch (value) {
      case null -> throw new IllegalArgumentException("a value cannot contain null; use Nil.NIL");
      case String text -> out.writeString(text);
      case Long number -> out.writeNumber(number.longValue());
      case Boolean truth -> out.writeBoolean(truth);
      case Double number when Double.isFinite(number) -> out.writeNumber(number.doubleValue());
      case Nil _ -> out.writeNull();
      case List<?> list -> {
        out.writeStartArray();
        list.forEach(element -> write(out, element));
        out.writeEndArray();
      }
      case Map<?, ?> map -> {
        out.writeStartObject();
        map.forEach((key, each) -> write(out.writeName(name(key)), each));
        out.writeEndObject();
      }
      default ->
          throw new IllegalArgumentException(
              "a history cannot hold %s (%s)".formatted(value, value.getClass().getName()));
    }
  }

  /** Replaces lone surrogates, which readers reject in a field name even if escaped. */
  private static String name(@Nullable Object key) {
    if (!(key instanceof String name)) {
      throw new IllegalArgumentException("a map's keys must be strings: " + key);
    }
    for (int at = 0; at < name.length(); at++) {
      if (Character.isSurrogate(name.charAt(at))) {
        return new String(name.getBytes(StandardCharsets.UTF_16), StandardCharsets.UTF_16);
      }
    }
    return name;
  }
}
