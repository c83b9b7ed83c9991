package dev.assay.checker.history;

import java.util.AbstractList;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list whose elements are known to be {@linkplain PlainValue plain}. It may be decoded
 * on first use, so that a pass over a history does not pay for values that it ignores.
 */
final class PlainList extends AbstractList<Object> implements RandomAccess {
  private final @Nullable Supplier<Object[]> source;
  private final Object @Nullable [] given;
  private volatile Object @Nullable [] decoded;

  /** Takes ownership of the array. */
  PlainList(Object[] elements) {
    this.source = null;
    this.given = elements;
  }

  PlainList(Supplier<Object[]> source) {
    this.source = source;
    this.given = null;
  }

  private Object[] elements() {
    Object[] known = given != null ? given : decoded;
    if (known == null) {
      known = Objects.requireNonNull(source).get();
      decoded = known;
    }
    return known;
  }

  @Override
  public Object get(int at) {
    return elements()[at];
  }

  @Override
  public int size() {
    return elements().length;
  }

  @Override
  public Object[] toArray() {
    return elements().clone();
  }
}
