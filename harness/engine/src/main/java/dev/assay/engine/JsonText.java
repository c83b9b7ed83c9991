package dev.assay.engine;

import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.Nil;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * Writes records as one line of JSON, escaped as histories are. Components keep their order; an
 * empty {@link Optional} is left out. Jackson's data binding would double the time of a short
 * {@code check --json}, so only its generator is used.
 */
public final class JsonText {
  private JsonText() {}

  /** Accepts records, maps, collections, paths, numbers, booleans and strings, nested freely. */
  public static String of(Object value) {
    return EntryJson.valueText(plain(value));
  }

  /** A record's components by name, in a map that the caller may change. */
  public static Map<String, Object> fields(Record record) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (RecordComponent component : record.getClass().getRecordComponents()) {
      Method accessor = component.getAccessor();
      accessor.setAccessible(true);
      try {
        Object value = Objects.requireNonNullElse(accessor.invoke(record), Nil.NIL);
        (value instanceof Optional<?> optional ? optional : Optional.of(value))
            .ifPresent(present -> fields.put(component.getName(), present));
      } catch (ReflectiveOperationException failed) {
        throw new IllegalArgumentException("cannot read " + component, failed);
      }
    }
    return fields;
  }

  private static Object plain(Object value) {
    return switch (value) {
      case Integer number -> number.longValue();
      case Path path -> path.toString();
      case Record record -> plain(fields(record));
      case Collection<?> all -> all.stream().map(JsonText::plain).toList();
      case Map<?, ?> map -> {
        Map<Object, Object> copy = new LinkedHashMap<>();
        map.forEach((key, each) -> copy.put(key, plain(each)));
        yield copy;
      }
      default -> value;
    };
  }
}
