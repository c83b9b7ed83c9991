package dev.assay.core.spi;

import dev.assay.checker.history.Hint;
import org.jspecify.annotations.Nullable;

/** The outcome of an operation. When in doubt, use {@link Info}: the outcome is unknown. */
public sealed interface Outcome {
  /** The operation took effect. {@code value} is recorded; null repeats the invocation's. */
  record Ok(@Nullable Object value, @Nullable Hint hint) implements Outcome {}

  /**
   * The operation definitely did not take effect.
   *
   * @param answered true if a working server refused it (a value mismatch, a held lock), which
   *     counts as service; false if it was not served (no connection, no leader, overload). If
   *     null, the checkers infer this from the error's text.
   */
  record Fail(String error, @Nullable Boolean answered) implements Outcome {
    public Fail(String error) {
      this(error, null);
    }
  }

  /**
   * The operation may take effect at any time, or never. {@code value} is its possible effect, if
   * the client knows more than the invocation shows; null repeats the invocation's value.
   */
  record Info(String error, @Nullable Object value) implements Outcome {
    public Info(String error) {
      this(error, null);
    }
  }
}
