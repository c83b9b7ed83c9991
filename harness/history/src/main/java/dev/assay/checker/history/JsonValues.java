package dev.assay.checker.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonReadFeature;

/** Reads JSON values into the types that a history holds. */
public final class JsonValues {
  private static final JsonFactory FACTORY = JsonFactory.builder().build();

  /** For history files, in which people write comments and trailing commas. */
  public static final JsonFactory LENIENT =
      JsonFactory.builder()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
          .enable(JsonReadFeature.ALLOW_YAML_COMMENTS)
          .enable(JsonReadFeature.ALLOW_TRAILING_COMMA)
          .build();

  /** Matches Jackson's advice to programmers, which users cannot act on. */
  private static final Pattern ADVICE =
      Pattern.compile(" \\((start marker at|not recognized as one since) .*|: enable `.*");

  private JsonValues() {}

  /** Parses a text; throws {@code HistoryException} unless it is exactly one JSON value. */
  public static Object parse(String text) {
    try (JsonParser parser = FACTORY.createParser(ObjectReadContext.empty(), text)) {
      parser.nextToken();
      Object value = PlainValue.of(read(parser));
      if (parser.nextToken() != null) {
        throw new HistoryException("more than one JSON value");
      }
      return value;
    } catch (JacksonException e) {
      throw notJson(e);
    }
  }

  /** Converts a parser error to a readable {@code HistoryException}. */
  public static HistoryException notJson(JacksonException e) {
    String why = ADVICE.matcher(String.valueOf(e.getOriginalMessage())).replaceAll("");
    String advice = why.startsWith("Invalid UTF-8") ? "; save the file as UTF-8" : "";
    return new HistoryException("not JSON: " + why + advice, e);
  }

  /**
   * Reads the value that starts at the current token.
   *
   * @throws HistoryException if a number has more than 64 bits, or a field is duplicated
   */
  public static Object read(JsonParser parser) {
    JsonToken token = parser.currentToken();
    if (token == null) {
      throw new HistoryException("the JSON text is empty or incomplete");
    }
    return switch (token) {
      case START_OBJECT -> readObject(parser);
      case START_ARRAY -> readArray(parser);
      case VALUE_STRING -> parser.getString();
      case VALUE_NUMBER_INT -> readInteger(parser);
      case VALUE_NUMBER_FLOAT -> readDouble(parser);
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> Nil.NIL;
      case END_OBJECT, END_ARRAY, PROPERTY_NAME, NOT_AVAILABLE, VALUE_EMBEDDED_OBJECT ->
          throw new HistoryException("unexpected " + token);
    };
  }

  private static Object readInteger(JsonParser parser) {
    if (parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
      throw new HistoryException(
          "the number %s has more than 64 bits".formatted(parser.getString()));
    }
    return parser.getLongValue();
  }

  private static Object readDouble(JsonParser parser) {
    double number = parser.getDoubleValue();
    if (!Double.isFinite(number)) {
      throw new HistoryException("the number %s is out of range".formatted(parser.getString()));
    }
    return number;
  }

  private static List<Object> readArray(JsonParser parser) {
    List<Object> elements = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      elements.add(read(parser));
    }
    return elements;
  }

  private static Map<String, Object> readObject(JsonParser parser) {
    Map<String, Object> fields = new LinkedHashMap<>();
    while (parser.nextToken() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      parser.nextToken();
      @Nullable Object before = fields.put(name, read(parser));
      if (before != null) {
        throw new HistoryException("the field %s appears twice".formatted(name));
      }
    }
    return fields;
  }
}
