package dev.assay.generate;

import org.jspecify.annotations.Nullable;

/**
 * A client's request.
 *
 * @param key the object, if the store has several; otherwise null
 * @param value the argument; null for none
 * @param changes whether it may change state, and so may be indeterminate
 */
record Request(String f, @Nullable String key, @Nullable Object value, boolean changes) {

  static Request read(String f) {
    return new Request(f, null, null, false);
  }

  static Request read(String f, @Nullable String key, @Nullable Object value) {
    return new Request(f, key, value, false);
  }

  static Request change(String f, @Nullable Object value) {
    return new Request(f, null, value, true);
  }

  static Request change(String f, @Nullable String key, @Nullable Object value) {
    return new Request(f, key, value, true);
  }

  long number() {
    if (value instanceof Long number) {
      return number;
    }
    throw new IllegalStateException("not a number: " + this);
  }

  /** A successful completion that echoes the request's value. */
  Answer ok() {
    return Answer.ok(value);
  }

  Answer fail(String error) {
    return Answer.fail(value, error);
  }
}
