package dev.assay.plugin.description;

import static dev.assay.checker.invariant.NodeState.UNCLEAR;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads named values from the outputs of one hook, which are JSON or pairs such as {@code term=3}
 * and {@code term: 3}. A name with two readings gets the value {@code UNCLEAR}. Thread-safe.
 */
final class StateOutput {
  private static final JsonMapper JSON =
      JsonMapper.builder().enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS).build();
  private static final Pattern JSON_START = Pattern.compile("[\\[\\s]*+\\{\\s*+\"");

  private static final Pattern NAME = Pattern.compile("(?<![\\w.-])([\\w.-]++)\"?(\\h*+[=:]\\h*+)");

  /** A whole value, unlike the start of {@code 1,234}. Base64 and positions like 0/16B3 count. */
  private static final Pattern VALUE =
      Pattern.compile("\"([\\w.+/=-]++)\"|([\\w.+/-]++={0,2}+)(?![^\\s\",;)}\\]])(?!,\\d)");

  /** The value is missing, and another pair or nothing follows. */
  private static final Pattern NO_VALUE = Pattern.compile("\"\"|[\\s,;]|\\z|[\\w.-]++(=|:\\s)");

  /** {@code path} has the names of the enclosing JSON objects too, joined by dots. */
  private record Found(String path, String value) {}

  private final List<String> claimed;

  /** Where each claimed name was first found. At another path, it probably means something else. */
  private final Map<String, String> paths = new ConcurrentHashMap<>();

  StateOutput(List<String> claimed) {
    this.claimed = claimed;
  }

  Map<String, String> values(String output) {
    Map<String, List<Found>> found;
    try {
      found = JSON_START.matcher(output).lookingAt() ? ofJson(output) : ofPairs(output);
    } catch (JacksonException _) {
      // Its last value may be incomplete, and its nesting is unknown.
      return unclear();
    }
    Map<String, String> values = new LinkedHashMap<>();
    found.forEach((name, all) -> values.put(name, reading(name, all)));
    values.values().removeIf(String::isEmpty);
    return values;
  }

  /** The values of an output that cannot be read at all. */
  Map<String, String> unclear() {
    Map<String, String> values = new LinkedHashMap<>();
    claimed.forEach(name -> values.put(name, UNCLEAR));
    return values;
  }

  /** A name means the value at exactly that path, or else the only nested one. Empty if omitted. */
  private String reading(String name, List<Found> all) {
    List<Found> exact = all.stream().filter(it -> it.path.equals(name)).toList();
    List<Found> candidates = exact.isEmpty() ? all : exact;
    Found first = candidates.getFirst();
    String path =
        claimed.contains(name) ? paths.computeIfAbsent(name, _ -> first.path) : first.path;
    if (path.equals(name) && exact.isEmpty()) {
      return "";
    }
    boolean clear =
        candidates.stream().allMatch(it -> it.value.equals(first.value))
            && candidates.stream().anyMatch(it -> it.path.equals(path));
    return clear ? first.value : UNCLEAR;
  }

  /** Reads one or more JSON values, and ignores any other text after them. */
  private Map<String, List<Found>> ofJson(String output) {
    Map<String, List<Found>> found = new LinkedHashMap<>();
    try (JsonParser parser = JSON.createParser(output)) {
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        TokenStreamContext context = parser.streamReadContext();
        if (token.isScalarValue() && context.currentName() != null) {
          String text = token == JsonToken.VALUE_NULL ? "" : parser.getString();
          Found value = new Found(path(context), text);
          add(found, context.currentName(), value);
          if (!value.path.equals(context.currentName()) && claimed.contains(value.path)) {
            add(found, value.path, value);
          }
        } else if (token.isStructEnd() && context.inRoot()) {
          int end = (int) parser.currentTokenLocation().getCharOffset() + 1;
          if (!JSON_START.matcher(output).region(end, output.length()).lookingAt()) {
            ofPairs(output.substring(end))
                .forEach((name, all) -> all.forEach(value -> add(found, name, value)));
            break;
          }
        }
      }
    }
    return found;
  }

  private static String path(TokenStreamContext innermost) {
    List<String> names = new ArrayList<>();
    for (TokenStreamContext each = innermost; each != null; each = each.getParent()) {
      if (each.currentName() != null) {
        names.addFirst(each.currentName());
      }
    }
    return String.join(".", names);
  }

  private static Map<String, List<Found>> ofPairs(String output) {
    Map<String, List<Found>> found = new LinkedHashMap<>();
    Matcher name = NAME.matcher(output);
    Matcher value = VALUE.matcher(output);
    Matcher missing = NO_VALUE.matcher(output);
    for (int from = 0; name.find(from); ) {
      from = name.end();
      // As a shell prints an empty variable.
      boolean spaced = name.group(2).matches("=\\h+");
      boolean empty = missing.region(from, output.length()).lookingAt();
      if (!(spaced && empty) && value.region(from, output.length()).lookingAt()) {
        add(found, name.group(1), new Found(name.group(1), value.group().replace("\"", "")));
        from = value.end();
      } else if (!empty) {
        add(found, name.group(1), new Found(name.group(1), UNCLEAR));
      }
    }
    return found;
  }

  private static void add(Map<String, List<Found>> found, String name, Found value) {
    found.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
  }
}
