package dev.assay.checker.model;

import org.jspecify.annotations.Nullable;

/** How a failed compare-and-set is interpreted. */
public enum FailedOps {
  /** The value differed from the expected one at some moment during the operation. */
  CONSTRAIN,
  /** As {@link #CONSTRAIN}, but only when the completion's error is {@code mismatch}. */
  CONSTRAIN_MISMATCH,
  /** As {@link #CONSTRAIN}, but only when the error is {@code mismatch} or absent. */
  CONSTRAIN_UNEXPLAINED,
  /** The operation did not happen and implies nothing about the value. */
  DROP;

  /** The error of a compare-and-set that failed because the value was not the expected one. */
  public static final String MISMATCH = "mismatch";

  /** Whether a compare-and-set that failed with this error (or null) constrains the value. */
  public boolean constrains(@Nullable String error) {
    return switch (this) {
      case CONSTRAIN -> true;
      case CONSTRAIN_MISMATCH -> MISMATCH.equals(error);
      case CONSTRAIN_UNEXPLAINED -> error == null || MISMATCH.equals(error);
      case DROP -> false;
    };
  }
}
