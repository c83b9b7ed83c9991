package dev.assay.generate;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** Map values that keep their field order, so that a seed reproduces the same lines. */
final class Fields {
  private Fields() {}

  static Map<String, Object> of(String one, Object first, String other, Object second) {
    return with(Map.of(one, first), other, second);
  }

  static Map<String, Object> with(Map<String, Object> fields, String name, Object value) {
    Map<String, Object> more = new LinkedHashMap<>(fields);
    more.put(name, value);
    return Collections.unmodifiableMap(more);
  }

  static Map<String, Object> all(Request request) {
    Map<String, Object> all = new LinkedHashMap<>();
    if (request.value() instanceof Map<?, ?> fields) {
      fields.forEach((name, value) -> all.put(String.valueOf(name), value));
    }
    return all;
  }

  /** A field of a request's value as text; empty if the value is not a map. */
  static String text(Request request, String name) {
    return request.value() instanceof Map<?, ?> fields ? String.valueOf(fields.get(name)) : "";
  }

  static long number(Request request, String name) {
    return Long.parseLong(text(request, name));
  }
}
