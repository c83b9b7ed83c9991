package dev.assay.checker.model;

import org.jspecify.annotations.Nullable;

/** A bounded undo log for the latest steps of a walk; older entries are overwritten. */
final class Backlog<T> {
  private final Object[] ring = new Object[Model.Walk.MOST_BACK];
  private int end;
  private int size;

  void push(T step) {
    ring[end] = step;
    end = (end + 1) % ring.length;
    size = Math.min(size + 1, ring.length);
  }

  /** Removes and returns the latest entry; null if there is none. */
  @SuppressWarnings("unchecked")
  @Nullable T pop() {
    if (size == 0) {
      return null;
    }
    size--;
    end = (end + ring.length - 1) % ring.length;
    return (T) ring[end];
  }
}
