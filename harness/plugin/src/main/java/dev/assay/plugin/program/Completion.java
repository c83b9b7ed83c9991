package dev.assay.plugin.program;

import dev.assay.checker.invariant.NodeState;
import dev.assay.checker.run.ErrorWords;
import dev.assay.core.run.Secrets;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A client program's result for an operation. {@code hasValue} is true for an explicit {@code null}
 * too. {@code error} explains a failure or an unknown outcome, and may be empty. {@code answered}
 * is null, and {@code answeredBy} empty, if the program did not state them.
 */
public record Completion(
    long id,
    Type type,
    boolean hasValue,
    @Nullable Object value,
    String error,
    @Nullable Boolean answered,
    String answeredBy,
    Map<String, String> state) {

  private static final JsonMapper MAPPER = JsonMapper.builder().build();
  private static final int SHOWN = 200;

  /** As in docs/reference/clients.md. */
  public enum Type {
    OK,
    FAIL,
    INFO
  }

  /** Parses a line; the {@code IllegalArgumentException}'s message is to follow "wrote". */
  static Completion parse(String line) {
    JsonNode json;
    try {
      json = MAPPER.readTree(line);
    } catch (JacksonException _) {
      throw new IllegalArgumentException("a line that is not JSON: " + shown(line));
    }
    JsonNode id = json.path("id");
    JsonNode value = json.path("value");

    if (!json.isObject() || !id.isIntegralNumber() || !id.canConvertToLong()) {
      throw new IllegalArgumentException("a line that is not a completion: " + shown(line));
    }
    // A word such as "expired" keeps its meaning, even if a password equals it.
    String error = json.path("error").asString("");
    return new Completion(
        id.longValue(),
        type(json.path("type").asString(""), line),
        !value.isMissingNode(),
        value.isMissingNode() ? null : MAPPER.treeToValue(value, Object.class),
        ErrorWords.isCode(error) ? error : shown(error),
        json.path("answered").isBoolean() ? json.path("answered").booleanValue() : null,
        json.path("answeredBy").isString() ? cut(json.path("answeredBy").asString()) : "",
        named(json.path("state"), line));
  }

  private static Map<String, String> named(JsonNode state, String line) {
    Map<String, String> values = new LinkedHashMap<>();
    if (!state.isObject()) {
      return values;
    }
    // A tree has only the last value of a repeated name.
    try (JsonParser parser = MAPPER.createParser(line)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.PROPERTY_NAME
            && parser.streamReadContext().getNestingDepth() == 2
            && "state".equals(parser.streamReadContext().getParent().currentName())) {
          String name = parser.currentName();
          JsonToken value = parser.nextToken();
          String text = value == JsonToken.VALUE_NULL ? "" : parser.getString();
          values.merge(
              name,
              value.isScalarValue() ? text : NodeState.UNCLEAR,
              (one, other) -> one.equals(other) ? one : NodeState.UNCLEAR);
        }
      }
    }
    return values;
  }

  public IOException unknown() {
    return new IOException(report());
  }

  /** The text of many a timeout, such as Python's {@code TimeoutError}, is empty. */
  public String report() {
    String word = type.name().toLowerCase(Locale.ROOT);
    return error.isBlank()
        ? "the client program answered " + word + " and left its error empty"
        : "the client reports: " + error;
  }

  private static Type type(String word, String line) {
    for (Type type : Type.values()) {
      if (word.equals(type.name().toLowerCase(Locale.ROOT))) {
        return type;
      }
    }
    throw new IllegalArgumentException("a line that is not a completion: " + shown(line));
  }

  /** Text of a program as messages quote it: without secrets, and cut short. */
  public static String shown(String text) {
    return cut(Secrets.masked(text));
  }

  private static String cut(String text) {
    return text.length() <= SHOWN ? text : text.substring(0, SHOWN) + "...";
  }
}
