package dev.assay.generate;

import dev.assay.checker.history.EntryType;
import org.jspecify.annotations.Nullable;

/** An operation's completion; {@code error} is null if the operation did not fail. */
record Answer(EntryType type, @Nullable Object value, @Nullable String error) {
  static Answer ok(@Nullable Object value) {
    return new Answer(EntryType.OK, value, null);
  }

  static Answer fail(@Nullable Object value, String error) {
    return new Answer(EntryType.FAIL, value, error);
  }
}
