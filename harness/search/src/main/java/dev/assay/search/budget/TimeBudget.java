package dev.assay.search.budget;

import dev.assay.batch.Overtime;
import dev.assay.batch.Trials;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Purpose;
import java.time.Duration;

/**
 * The timetable of a search, whose command must end within the budget and its {@link Overtime}. It
 * admits only the trials that should end in time, and tells in which {@link Phase} the search is.
 */
public final class TimeBudget {
  /** Shrinking gets a tenth of the budget too, but at least this. */
  private static final long MIN_RESERVE_MILLIS = 15_000;

  /** The last trials may go on for this long, so that the search uses all of its budget. */
  private static final long SLACK_MILLIS = 5_000;

  private final Trials loop;
  private final Overtime overtime;
  private final TrialDurations durations;

  private boolean reserved;
  private boolean begun;
  private boolean refused;

  /** What becomes of the work that is under way. */
  public enum Phase {
    /** It goes on. */
    SEARCHING,
    /** Trials end their current stretch, and are checked. Replays and shrinking go on. */
    ENDING,
    /** All runs are stopped, and get no verdict. */
    STOPPING,
    /** The command no longer waits for a run that has not stopped, or for a slow check. */
    OVER
  }

  /** {@code startup} is the time from the command's start to that of the loop. */
  public TimeBudget(Trials loop, Duration startup, TrialDurations durations) {
    this.loop = loop;
    this.overtime = new Overtime(loop, startup);
    this.durations = durations;
  }

  /** While this is set, the trials end early enough to leave time for shrinking. */
  public void reserve(boolean forShrinking) {
    reserved = forShrinking;
  }

  public Phase phase() {
    if (graceMillis() <= 0) {
      return overtime.isOver() ? Phase.OVER : Phase.STOPPING;
    }
    return leftMillis() <= 0 ? Phase.ENDING : Phase.SEARCHING;
  }

  /** The time until the trials of the search should have ended. */
  public long leftMillis() {
    long reserve = reserved ? Math.max(loop.budget().toMillis() / 10, MIN_RESERVE_MILLIS) : 0;
    return overtime.budgetLeftMillis() + SLACK_MILLIS - reserve;
  }

  /** The time until all runs are stopped. */
  public long graceMillis() {
    return overtime.graceMillis();
  }

  /** The time for a shrinking during the search, which leaves as much to the trials. */
  public long shrinkingMillis() {
    return leftMillis() / 2;
  }

  /**
   * The time for each of several shrinkings after the search. They leave {@code otherMillis} to the
   * work that follows them, but take at least half of what remains.
   */
  public long shrinkingMillis(int findings, long otherMillis) {
    long grace = graceMillis();
    return Math.max(grace / 2, grace - otherMillis) / findings;
  }

  public long elapsedMillis() {
    return loop.elapsedNanos() / 1_000_000;
  }

  public boolean isHalfSpent() {
    return 2 * elapsedMillis() >= loop.budget().toMillis();
  }

  /** The command's first trial may always start. Shrinking adapts to the time that it gets. */
  public boolean admits(Job job) {
    long expected = job.purpose() == Purpose.SHRINK ? 0 : durations.expectedMillis(job);
    boolean admitted = !begun || expected < leftMillis();
    refused |= !admitted;
    return admitted;
  }

  /** Whether a run that checks a violation should end in time. It may use the overtime. */
  public boolean admitsCheck(Job job) {
    return durations.expectedMillis(job) < graceMillis();
  }

  public void started() {
    begun = true;
    refused = false;
  }

  /** Whether the search has ended before its budget, because no further trial would fit. */
  public boolean endedEarly() {
    return refused && !reserved && !loop.over();
  }
}
