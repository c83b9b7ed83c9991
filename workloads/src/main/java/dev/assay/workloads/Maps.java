package dev.assay.workloads;

import dev.assay.core.spi.Operation;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Maps with a fixed iteration order, so that a seed repeats a history exactly. */
final class Maps {
  private Maps() {}

  /** A mutable map of fields, given as alternating names and values, in that order. */
  static Map<String, Object> fields(Object... namesAndValues) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int at = 0; at < namesAndValues.length; at += 2) {
      fields.put((String) namesAndValues[at], namesAndValues[at + 1]);
    }
    return fields;
  }

  /** An immutable, sorted copy in which the key has this value; null removes the key. */
  static <K extends Comparable<K>, V> Map<K, V> with(Map<K, V> map, K key, @Nullable V value) {
    Map<K, V> copy = new TreeMap<>(map);
    copy.compute(key, (_, _) -> value);
    return Collections.unmodifiableMap(copy);
  }

  /** The fields of an operation whose value is a map. */
  static Map<?, ?> of(Operation operation) {
    return operation.value() instanceof Map<?, ?> fields ? fields : Map.of();
  }

  /** That operation with one more field. */
  static Operation with(Operation operation, String name, Object value) {
    Map<Object, Object> fields = new LinkedHashMap<>(of(operation));
    fields.put(name, value);
    return new Operation(operation.f(), operation.key(), fields);
  }
}
