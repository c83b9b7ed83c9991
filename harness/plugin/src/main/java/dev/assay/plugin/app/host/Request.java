package dev.assay.plugin.app.host;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** One operation. Of a field that is a list, it has the last element. */
record Request(Map<String, String> fields) {
  static final JsonFactory JSON = new JsonFactory();

  /** The wait of a probe, which states none. */
  private static final Duration USUAL_WAIT = Duration.ofSeconds(2);

  static Request parse(String line) {
    Map<String, String> fields = new HashMap<>();
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), line)) {
      String name = "";
      for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
        if (token == JsonToken.PROPERTY_NAME) {
          name = parser.currentName();
        } else if (token.isScalarValue() && token != JsonToken.VALUE_NULL) {
          fields.put(name, parser.getString());
        }
      }
    }
    return new Request(fields);
  }

  String f() {
    return fields.getOrDefault("f", "");
  }

  String key() {
    return fields.getOrDefault("key", "");
  }

  @Nullable String value() {
    return fields.get("value");
  }

  /** 0 if it lacks the field. */
  long number(String name) {
    return Long.parseLong(fields.getOrDefault(name, "0"));
  }

  Duration patience() {
    return number("waitMillis") > 0 ? Duration.ofMillis(number("waitMillis")) : USUAL_WAIT;
  }

  boolean onlyReads() {
    return f().equals("discover") || f().equals("view");
  }
}
