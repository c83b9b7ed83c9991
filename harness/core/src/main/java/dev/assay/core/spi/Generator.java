package dev.assay.core.spi;

import dev.assay.checker.history.Entry;

/**
 * A pure generator of operations, as in Jepsen. {@code next} and {@code update} both return the
 * generator to use afterwards. A generator has no side effects and draws randomness only from its
 * own state, so the caller may discard a result.
 */
public interface Generator {
  Next next(Context context);

  /** Returns the generator after an invocation, a completion or a client event. */
  default Generator update(Context context, Entry entry) {
    return this;
  }

  /** The result of {@code next}. */
  sealed interface Next {
    /** An operation for a free process, to be invoked no earlier than {@code atNanos}. */
    record Emit(Operation operation, int process, long atNanos, Generator after) implements Next {
      /** The same operation, followed by another generator. */
      public Emit then(Generator other) {
        return new Emit(operation, process, atNanos, other);
      }
    }

    /** No operation yet; ask again after the next event, or at {@code retryAtNanos}. */
    record Pending(long retryAtNanos, Generator after) implements Next {}

    /** No more operations, ever. */
    record Exhausted() implements Next {}
  }
}
