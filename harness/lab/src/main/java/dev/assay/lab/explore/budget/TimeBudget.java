package dev.assay.lab.explore.budget;

import dev.assay.lab.Trials;
import dev.assay.lab.explore.trial.Job;
import dev.assay.lab.explore.trial.Purpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Admits the trials that should end within the budget and its tolerance, and announces overruns. A
 * running trial is never cut short for the budget, because that could hide a missed deadline.
 */
public final class TimeBudget {
  /** The tolerance is a tenth of the budget, but at least the time of a short trial. */
  private static final long LEAST_TOLERANCE_MILLIS = 15_000;

  private final Trials loop;
  private final long toleranceMillis;
  private final long limitMillis;
  private final TrialDurations durations;
  private final Consumer<String> announce;

  /** The running trials whose overrun has not been announced. */
  private final List<Job> unannounced = new ArrayList<>();

  private boolean reserved;
  private boolean begun;
  private boolean refused;

  /** {@code startup} is the time from the command's start to that of the loop. */
  public TimeBudget(
      Trials loop, Duration startup, TrialDurations durations, Consumer<String> announce) {
    long budget = loop.budget().toMillis();
    this.loop = loop;
    this.toleranceMillis = Math.max(budget / 10, LEAST_TOLERANCE_MILLIS);
    this.limitMillis = budget + toleranceMillis - startup.toMillis();
    this.durations = durations;
    this.announce = announce;
  }

  /** While this is set, the trials leave the tolerance and as much again for shrinking. */
  public void reserve(boolean forShrinking) {
    reserved = forShrinking;
  }

  /** The time until the trials of the search should have ended. */
  public long leftMillis() {
    return graceMillis() - (reserved ? 2 * toleranceMillis : 0);
  }

  /** The time until the tolerance is spent too. */
  public long graceMillis() {
    return limitMillis - elapsedMillis();
  }

  public long elapsedMillis() {
    return loop.elapsedNanos() / 1_000_000;
  }

  /** The command's first trial may always start. Shrinking adapts to the time that it gets. */
  public boolean admits(Job job) {
    boolean admitted =
        !begun
            || (job.purpose() == Purpose.SHRINK ? leftMillis() > 0 : expected(job) <= leftMillis());
    refused |= !admitted;
    return admitted;
  }

  private long expected(Job job) {
    return job.purpose() == Purpose.SHRINK ? 0 : durations.expectedMillis(job);
  }

  public void started(Job job) {
    begun = true;
    refused = false;
    if (expected(job) <= graceMillis()) {
      unannounced.add(job);
    } else {
      announce.accept("the search will probably exceed its time budget: " + why(job));
    }
  }

  public void ended(Job job) {
    unannounced.remove(job);
  }

  /** Call regularly while trials run. */
  public void check() {
    if (graceMillis() < 0) {
      unannounced.forEach(job -> announce.accept("the time budget is exceeded: " + why(job)));
      unannounced.clear();
    }
  }

  /** Call when the loop has ended. */
  public void finished() {
    if (refused && !reserved && !loop.over()) {
      announce.accept("stopping early: the next trial would not end within the time budget");
    }
  }

  private static String why(Job job) {
    String trial = "the trial \"" + job.title() + "\"";
    if (job.purpose() == Purpose.REPLAY || job.alone()) {
      return trial + " checks whether a violation recurs";
    }
    return job.purpose() == Purpose.SHRINK
        ? trial + " shrinks a finding"
        : trial
            + " runs to its end, and may wait for the server's claimed recovery or failover time";
  }
}
