package dev.assay.search.trial;

import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Proposes trials of one kind. It is notified of the trials of all generators, also of those in a
 * resumed journal. All calls come from the search's thread.
 */
public interface Generator {
  /**
   * The conditions for the next trial.
   *
   * @param fits whether a trial should end within the budget
   */
  record Turn(Omission omission, Predicate<Job> fits, RandomGenerator random) {}

  /** Null if it has no trial now. A proposal may be declined; only {@link #started} uses it up. */
  @Nullable Job next(Turn turn);

  default void started(Job job) {}

  default void ended(Outcome outcome) {}
}
