package dev.assay.cluster.assertion;

import dev.assay.checker.assertion.Assertion;
import dev.assay.core.run.Arguments;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Parses one line of the local output of Antithesis' SDKs. */
final class SdkLine {
  static final int LONGEST_MESSAGE = 300;
  static final int LONGEST_DETAILS = 4_000;

  /** Python writes {@code NaN}, and a shell script may leave a tab in a string. */
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .disable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .build();

  static final String NOT_JSON = "is not JSON";

  /** Where reading resumes after a torn record, up to this many times in a line. */
  private static final Pattern RECORD = Pattern.compile("\\{\\s*\"antithesis_assert\"");

  private static final int MAX_TORN = 16;

  /** What a line of a file of waivers cannot hold, or would not show. */
  private static final Pattern BLANKS = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Z}]+");

  /** The Go SDK fails this by itself, since Antithesis' platform needs cgo. It is no bug. */
  private static final String OF_GO_SDK = "Go application under test compiled with CGO enabled";

  private SdkLine() {}

  /**
   * Passes on the assertions of a line, and skips the SDKs' other records, such as their version.
   * Some SDKs write a record and its line break separately, so threads may put several on one line.
   *
   * @param problems gets a clause for each part that cannot be read
   */
  static void parse(String line, Consumer<Assertion> found, Consumer<String> problems) {
    int from = 0;
    for (int tries = 0; from >= 0 && tries < MAX_TORN; tries++) {
      int torn = parseFrom(line, from, found, problems);
      Matcher next = RECORD.matcher(line);
      from = torn >= 0 && next.find(torn + 1) ? next.start() : -1;
    }
  }

  /** Returns the offset of the first record that is not JSON, or else -1. */
  private static int parseFrom(
      String line, int from, Consumer<Assertion> found, Consumer<String> problems) {
    int start = from;
    try (JsonParser parser = JSON.createParser(line.substring(from))) {
      while (parser.nextToken() != null) {
        start = from + (int) parser.currentTokenLocation().getCharOffset();
        List<String> repeated = new ArrayList<>();
        JsonNode record = tree(parser, 2, repeated);
        try {
          Arguments.refuse(!record.isObject(), "is not a JSON object");
          JsonNode fields = record.get("antithesis_assert");
          if (fields != null) {
            Arguments.refuse(!repeated.isEmpty(), "repeats " + String.join(" and ", repeated));
            Optional.of(assertion(fields))
                .filter(it -> !it.message().equals(OF_GO_SDK))
                .ifPresent(found);
          }
        } catch (IllegalArgumentException wrong) {
          problems.accept(wrong.getMessage());
        }
      }
      return -1;
    } catch (JacksonException _) {
      problems.accept(NOT_JSON);
      return start;
    }
  }

  /** Reads a value, and notes the names that have two values within this many levels. */
  private static JsonNode tree(JsonParser parser, int levels, List<String> repeated) {
    if (levels == 0 || parser.currentToken() != JsonToken.START_OBJECT) {
      return JSON.readTree(parser);
    }
    ObjectNode object = JSON.createObjectNode();
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      var _ = parser.nextToken();
      JsonNode value = tree(parser, levels - 1, repeated);
      JsonNode earlier = object.replace(name, value);
      if (earlier != null && !earlier.equals(value) && repeated.isEmpty()) {
        repeated.add(cut(name, LONGEST_MESSAGE));
      }
    }
    return object;
  }

  private static Assertion assertion(JsonNode fields) {
    String message = text(fields, "message").replace('|', '/');
    message = message.isEmpty() ? text(fields, "id").replace('|', '/') : message;
    Arguments.refuse(message.isEmpty(), "has no message");
    boolean hit = flag(fields, "hit");
    Assertion.Type type =
        switch (text(fields, "assert_type")) {
          case "always" -> Assertion.Type.ALWAYS;
          case "sometimes" -> Assertion.Type.SOMETIMES;
          case "reachability" ->
              flag(fields, "must_hit") ? Assertion.Type.REACHABLE : Assertion.Type.UNREACHABLE;
          default -> throw new IllegalArgumentException("has no known assert_type");
        };
    boolean conditional = type == Assertion.Type.ALWAYS || type == Assertion.Type.SOMETIMES;
    boolean condition =
        hit && (conditional ? flag(fields, "condition") : type == Assertion.Type.REACHABLE);
    String source = source(fields.path("location"));
    Assertion plain = new Assertion(type, message, hit, condition, source, "");
    JsonNode details = fields.path("details");
    boolean none = details.isMissingNode() || details.isNull();
    return !plain.failed() || none || (details.isContainer() && details.isEmpty())
        ? plain
        : new Assertion(
            type, message, hit, condition, source, cut(details.toString(), LONGEST_DETAILS));
  }

  /** Without Antithesis' instrumentor, the Java SDK gives placeholders and the line 0. */
  private static String source(JsonNode location) {
    String file = text(location, "file");
    long line = location.path("begin_line").asLong(0);
    if (file.isEmpty() || (file.equals("file") && line == 0)) {
      return "";
    }
    String function = text(location, "function");
    return file + (line > 0 ? ":" + line : "") + (function.isEmpty() ? "" : ", in " + function);
  }

  private static boolean flag(JsonNode fields, String name) {
    Arguments.refuse(!fields.path(name).isBoolean(), "has neither true nor false for " + name);
    return fields.path(name).booleanValue();
  }

  private static String text(JsonNode fields, String name) {
    String text = fields.path(name).stringValue("");
    return text == null ? "" : cut(BLANKS.matcher(text).replaceAll(" ").strip(), LONGEST_MESSAGE);
  }

  private static String cut(String text, int most) {
    return text.codePointCount(0, text.length()) <= most
        ? text
        : text.substring(0, text.offsetByCodePoints(0, most - 1)) + "…";
  }
}
