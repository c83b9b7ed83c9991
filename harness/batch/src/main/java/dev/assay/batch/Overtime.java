package dev.assay.batch;

import java.time.Duration;

/**
 * The time by which a command may overrun the budget of its loop: a tenth, or 30 s if that is more.
 * The end of it is left for stopping the clusters, and then for the summaries.
 *
 * @param startup the time from the command's start to that of the loop
 */
public record Overtime(Trials loop, Duration startup) {
  /** Only tests raise it. */
  private static final long LEAST_MILLIS =
      1_000 * Math.max(30, Long.getLong("assay.toleranceSeconds", 0));

  private static final long STOPPING_MILLIS = 6_000;
  private static final long SUMMARY_MILLIS = 4_000;

  /** The time until the budget is spent; negative afterwards. */
  public long budgetLeftMillis() {
    return loop.budget().toMillis() - startup.toMillis() - loop.elapsedNanos() / 1_000_000;
  }

  /** The time until all runs must be stopped, without a verdict. */
  public long graceMillis() {
    long overtime = Math.max(loop.budget().toMillis() / 10, LEAST_MILLIS);
    return budgetLeftMillis() + overtime - SUMMARY_MILLIS - STOPPING_MILLIS;
  }

  /** Whether the command can no longer wait for a run that has not stopped, or for a slow check. */
  public boolean isOver() {
    return graceMillis() <= -STOPPING_MILLIS;
  }
}
