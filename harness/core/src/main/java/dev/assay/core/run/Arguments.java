package dev.assay.core.run;

import org.jspecify.annotations.Nullable;

/** Checks that throw an {@link IllegalArgumentException}. Not for hot paths: messages are eager. */
public final class Arguments {
  private Arguments() {}

  public static void refuse(boolean wrong, String why) {
    if (wrong) {
      throw new IllegalArgumentException(why);
    }
  }

  public static void require(boolean holds, String otherwise) {
    refuse(!holds, otherwise);
  }

  /** Returns the result of a lookup, which must not be null. */
  public static <T> T found(@Nullable T value, String otherwise) {
    if (value == null) {
      throw new IllegalArgumentException(otherwise);
    }
    return value;
  }
}
