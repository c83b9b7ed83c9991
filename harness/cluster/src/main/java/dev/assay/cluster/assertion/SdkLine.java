package dev.assay.cluster.assertion;

import dev.assay.checker.assertion.Assertion;
import dev.assay.core.run.Arguments;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Parses one line of the local output of Antithesis' SDKs. */
final class SdkLine {
  static final int LONGEST_MESSAGE = 300;
  static final int LONGEST_DETAILS = 4_000;

  /** Python writes {@code NaN}, and a shell script may leave a tab in a string. */
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS)
          .enable(JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
          .build();

  /** What a line of a file of waivers cannot hold, or would not show. */
  private static final Pattern BLANKS = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Z}]+");

  /** The Go SDK fails this by itself, since Antithesis' platform needs cgo. It is no bug. */
  private static final String OF_GO_SDK = "Go application under test compiled with CGO enabled";

  private SdkLine() {}

  /**
   * Empty for the SDKs' other records, such as their version or an event.
   *
   * @throws IllegalArgumentException with a clause on what is wrong with the line
   */
  static Optional<Assertion> parse(String line) {
    JsonNode record;
    try {
      record = JSON.readTree(line);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("is not JSON", e);
    }
    Arguments.refuse(!record.isObject(), "is not a JSON object");
    return record
        .optional("antithesis_assert")
        .map(SdkLine::assertion)
        .filter(each -> !each.message().equals(OF_GO_SDK));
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
