package dev.assay.lab.explore;

import dev.assay.lab.explore.Outcome.Job;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Proposes trials of one kind. It is notified of the trials of all sources, also of those in a
 * resumed journal. All calls come from the search's thread.
 */
interface TrialSource {
  /**
   * The conditions for the next trial.
   *
   * @param closing whether the search is about to end, by its budget or its number of findings
   * @param fits whether a trial should end within the budget
   */
  record Turn(
      Omission omission,
      long leftMillis,
      boolean closing,
      Predicate<Job> fits,
      RandomGenerator random) {}

  /** Null if it has no trial now. A proposal may be declined; only {@link #started} uses it up. */
  @Nullable Job next(Turn turn);

  /** Whether the next trial should not wait for the source's share of the time. */
  default boolean isUrgent(Turn turn) {
    return false;
  }

  default void started(Job job) {}

  default void ended(Outcome outcome) {}
}
