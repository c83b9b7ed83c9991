package dev.assay.search;

import dev.assay.checker.history.History;
import dev.assay.checker.history.HistoryException;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.DataLimit;
import dev.assay.engine.RunListener;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.VirtualCost;
import dev.assay.report.suite.Activity;
import dev.assay.search.trial.Job;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Passes a trial's messages on to the search's listener, and can end the trial. Thread-safe. */
final class TrialListener implements RunListener {
  private final RunListener search;
  private final boolean yields;
  private final boolean quiet;
  private final boolean mayEndEarly;

  /** An action refers to its whole run, so only the latest of each living thread is kept. */
  private final Map<Thread, Runnable> interruptions = new HashMap<>();

  private Runnable earlyEnd = () -> {};
  private boolean abandoned;
  private boolean timeIsUp;
  private volatile Counts counts = Counts.NONE;
  private volatile @Nullable Path folder;
  private volatile VirtualCost cost = VirtualCost.NONE;
  private volatile @Nullable Activity discarded;
  private final Stopwatch watch = new Stopwatch();

  /** What running trials have done so far. */
  record Counts(long elections, long faults) {
    static final Counts NONE = new Counts(0, 0);

    Counts plus(Counts other) {
      return new Counts(elections + other.elections, faults + other.faults);
    }
  }

  /**
   * A crash state is always kept, so its dropped data is not reported. A run that repeats a finding
   * never ends early, since it would then seem to lack the violation.
   */
  TrialListener(RunListener search, boolean yields, Job job) {
    this.search = search;
    this.yields = yields;
    this.quiet = job.state() != null;
    this.mayEndEarly = job.finding() == 0;
  }

  /** Interrupts its runs, and any later ones. */
  synchronized void abandon() {
    abandoned = true;
    interruptions.values().forEach(Runnable::run);
    interruptions.clear();
  }

  synchronized boolean isAbandoned() {
    return abandoned;
  }

  /** Lets its run end with the current stretch. */
  synchronized void endEarly() {
    if (mayEndEarly && !timeIsUp) {
      timeIsUp = true;
      earlyEnd.run();
    }
  }

  Counts counts() {
    return counts;
  }

  /** That of a trial which searches, on virtual time; else none. */
  VirtualCost cost() {
    return cost;
  }

  long millis() {
    return watch.millis();
  }

  /** What its run had done when it was stopped, or has done so far. */
  Activity activity() {
    Activity known = discarded;
    Path run = folder;
    return known != null ? known : run == null ? Activity.NONE : read(new RunFiles(run));
  }

  private static Activity read(RunFiles files) {
    try {
      return Activity.of(files, History.read(files.history()).entries());
    } catch (IOException | HistoryException _) {
      // It was stopped before it had a history.
      return Activity.NONE;
    }
  }

  @Override
  public void discarding(RunFiles files) {
    discarded = mayEndEarly ? read(files) : Activity.NONE;
  }

  @Override
  public void spent(VirtualCost sofar) {
    cost = mayEndEarly ? sofar : VirtualCost.NONE;
  }

  /** The folder of its latest run; null if none has begun. */
  @Nullable Path folder() {
    return folder;
  }

  @Override
  public synchronized void offerInterruption(Runnable interrupt) {
    interruptions.keySet().removeIf(thread -> !thread.isAlive());
    interruptions.put(Thread.currentThread(), interrupt);
    if (abandoned) {
      abandon();
    }
  }

  @Override
  public synchronized void offerEarlyEnd(Runnable end) {
    earlyEnd = end;
    if (timeIsUp) {
      end.run();
    }
  }

  @Override
  public void reached(long elections, long faults) {
    counts = mayEndEarly ? new Counts(elections, faults) : Counts.NONE;
  }

  @Override
  public Duration statusEvery() {
    return Duration.ofSeconds(1);
  }

  @Override
  public void notice(String line) {
    if (!quiet) {
      search.notice(line);
    }
  }

  @Override
  public void status(String line) {}

  @Override
  public void dataDropped(String line) {
    if (!quiet) {
      search.dataDropped(line);
    }
  }

  @Override
  public DataLimit dataLimit() {
    return search.dataLimit();
  }

  @Override
  public void logTo(Path file) {
    folder = file.getParent();
    search.logTo(file);
  }

  @Override
  public boolean yields() {
    return yields;
  }
}
