package dev.assay.history.formats;

import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.Nil;
import dev.assay.history.edn.Edn;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Converts EDN values to values that an entry may hold. */
final class EdnValues {
  /** A canonical order: integers first, then strings, then everything else. */
  private static final Comparator<Object> ORDER =
      Comparator.comparingInt(
              (Object each) -> each instanceof Long ? 0 : each instanceof String ? 1 : 2)
          .thenComparingLong(each -> each instanceof Long number ? number : 0)
          .thenComparing(each ->
              each instanceof String text
                  ? text
                  : each instanceof Long ? "" : EntryJson.valueText(ordered(each)));

  private EdnValues() {}

  /**
   * Keywords, symbols, ratios and numbers beyond 64 bits become strings; sets become canonically
   * sorted lists. A map keyed by names or integers gets string keys; any other map becomes a sorted
   * list of pairs. A tagged literal becomes a map of tag and value.
   */
  static Object value(Object edn) {
    if (edn instanceof Long || edn == Nil.NIL) {
      return edn;
    }
    return switch (edn) {
      case Edn.Keyword _, Edn.Symbol _, Edn.Ratio _, BigInteger _, BigDecimal _ -> edn.toString();
      case Edn.Tagged(String tag, Object value) -> tagged(tag, value);
      case List<?> list -> list.stream().map(element -> value((Object) element)).toList();
      case Set<?> set ->
          set.stream().map(element -> value((Object) element)).sorted(ORDER).toList();
      case Map<?, ?> map -> map(map);

      case Double number when !Double.isFinite(number) -> number.toString();
      default -> edn;
    };
  }

  private static Object tagged(String tag, Object value) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("tag", tag);
    map.put("value", value(value));
    return map;
  }

  private static Object map(Map<?, ?> map) {
    boolean named =
        map.keySet().stream().allMatch(key -> key instanceof String || key instanceof Edn.Keyword);
    if (!named && !map.keySet().stream().allMatch(key -> key instanceof Long)) {
      List<Object> pairs = new ArrayList<>();
      map.forEach((key, value) -> pairs.add(List.of(value((Object) key), value((Object) value))));
      pairs.sort(ORDER);
      return List.copyOf(pairs);
    }
    Map<String, Object> fields = new LinkedHashMap<>();
    map.forEach((key, value) -> fields.put(String.valueOf(key), value((Object) value)));
    return fields;
  }

  /** The same value with map fields sorted by name. */
  private static Object ordered(Object value) {
    return switch (value) {
      case List<?> list -> list.stream().map(each -> ordered((Object) each)).toList();
      case Map<?, ?> map -> {
        Map<String, Object> fields = new TreeMap<>();
        map.forEach((key, each) -> fields.put(String.valueOf(key), ordered((Object) each)));
        yield fields;
      }
      default -> value;
    };
  }

  /** The value as text; Java's null if it is nil or absent. */
  static @Nullable String text(@Nullable Object edn) {
    if (edn == null || edn == Nil.NIL) {
      return null;
    }
    return value(edn) instanceof String text ? text : EntryJson.valueText(value(edn));
  }
}
