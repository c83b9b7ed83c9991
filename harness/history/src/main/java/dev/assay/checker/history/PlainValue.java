package dev.assay.checker.history;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Normalizes values so that they compare equal whatever their source: whole numbers of any type,
 * including {@code 1.0}, become {@link Long}.
 */
public final class PlainValue {
  /** From here on, a {@link Double} cannot represent every integer. */
  private static final double EXACT = 1L << 53;

  private PlainValue() {}

  /** The normalized value; the argument itself if it is already normalized. */
  public static Object of(Object value) {
    return isSurelyPlain(value) ? value : converted(value);
  }

  /** Called for every new entry, so the usual cases are tested first. */
  private static boolean isSurelyPlain(@Nullable Object value) {
    return value instanceof Long
        || value instanceof String
        || value instanceof Nil
        || value instanceof PlainList;
  }

  private static Object converted(Object value) {
    return switch (value) {
      case Integer _, Short _, Byte _ -> ((Number) value).longValue();
      case Float number -> number(number.doubleValue());
      case Double number -> number(number);
      case List<?> list when !isPlain(list) -> {
        List<@Nullable Object> plain = new ArrayList<>(list.size());
        list.forEach(element -> plain.add(element == null ? null : of(element)));
        yield plain;
      }
      case Map<?, ?> map when !isPlain(map) -> {
        Map<Object, @Nullable Object> plain = new LinkedHashMap<>();
        map.forEach((key, element) -> plain.put(key, element == null ? null : of(element)));
        yield plain;
      }
      default -> value;
    };
  }

  private static boolean isPlain(@Nullable Object value) {
    return isSurelyPlain(value)
        || switch (value) {
          case null -> true;
          case Integer _, Short _, Byte _, Float _ -> false;
          case Double number -> !isWhole(number);
          case List<?> list -> {
            for (Object element : list) {
              if (!isPlain(element)) {
                yield false;
              }
            }
            yield true;
          }
          case Map<?, ?> map -> map.values().stream().allMatch(PlainValue::isPlain);
          default -> true;
        };
  }

  private static Object number(double number) {
    return isWhole(number) ? (Object) (long) number : (Object) number;
  }

  private static boolean isWhole(double number) {
    return Math.abs(number) < EXACT && number == Math.rint(number);
  }
}
