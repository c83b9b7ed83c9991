package dev.assay.core.run;

import dev.assay.checker.history.Nil;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The values that a history can hold. */
public final class HistoryValues {
  private HistoryValues() {}

  /** Converts what plugins report (any number type, any object) to history values. */
  public static Object plain(@Nullable Object value) {
    return switch (value) {
      case null -> Nil.NIL;
      case Boolean _, Long _, Nil _ -> value;
      case Integer _, Short _, Byte _ -> ((Number) value).longValue();
      case Float _, Double _ -> finite(((Number) value).doubleValue());
      case Map<?, ?> map -> {
        Map<String, Object> fields = new LinkedHashMap<>();
        map.forEach((name, field) -> fields.put(String.valueOf(name), plain(field)));
        yield fields;
      }
      case Iterable<?> elements -> {
        List<Object> list = new ArrayList<>();
        elements.forEach(element -> list.add(plain(element)));
        yield list;
      }
      default -> value.toString();
    };
  }

  /** JSON has no infinity and no NaN. */
  private static Object finite(double number) {
    return Double.isFinite(number) ? (Object) number : Double.toString(number);
  }
}
