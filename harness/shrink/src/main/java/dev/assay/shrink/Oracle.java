package dev.assay.shrink;

import java.io.IOException;
import java.util.Optional;

/**
 * Executes the {@link Reducer}'s variants in one hosting, and knows how many attempts they need
 * there. Only {@link #run} is called on worker threads, and on several at once.
 */
public interface Oracle {
  /** Empty unless the run has the violation. */
  Optional<Failure> run(ShrinkAttempt variant) throws IOException, InterruptedException;

  /**
   * Removing anything shifts all later events, which can hide a violation that needs a narrow
   * window. So a variant of the {@code best} run may be worth several attempts.
   */
  int attempts(ShrinkAttempt variant, Failure best);

  /** The form of a variant for one of its attempts, counted from 0. */
  default ShrinkAttempt attempt(ShrinkAttempt variant, int number) {
    return variant;
  }

  /**
   * Whether the runs are on virtual time. There, a stretch runs once instead of being repeated,
   * waiting costs nothing, and single operations can be omitted.
   */
  default boolean isVirtual() {
    return false;
  }

  /** The reducer starts no further step after this many runs. */
  default int mostRuns() {
    return Integer.MAX_VALUE;
  }

  /** Receives each new best run, while no other is running. */
  void adopted(Failure best) throws IOException;
}
