package dev.assay.suite;

import dev.assay.batch.Overtime;
import dev.assay.batch.Trials;
import dev.assay.core.run.TimeRange;
import dev.assay.report.suite.Status;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a suite within its budget. It starts the runs in order, except those that are expected to
 * end after the budget, and stops those that are still going at the end of the {@link Overtime}.
 */
final class SuiteRunner {
  private static final String CANCELLED = "The suite was cancelled.";
  private static final long MINUTE_MILLIS = 60_000;

  private final Overtime time;
  private final Trials trials;
  private final SuiteSizing sizing;
  private final Runnable stopRuns;
  private final Map<SuiteCase, SuiteRun> done = new HashMap<>();
  private final Map<SuiteCase, Long> began = new HashMap<>();
  private long estimatedMillis;
  private long spentMillis;
  private boolean stopped;

  /** {@code stopRuns} interrupts the runs that are going on. */
  SuiteRunner(Overtime time, SuiteSizing sizing, Runnable stopRuns) {
    this.time = time;
    this.trials = time.loop();
    this.sizing = sizing;
    this.stopRuns = stopRuns;
  }

  /**
   * Returns a result for each case. {@code ended} receives those that have ended, and returns
   * further cases, which start next.
   */
  List<SuiteRun> run(
      List<SuiteCase> planned,
      Trials.Trial<SuiteCase, SuiteRun> trial,
      Function<SuiteRun, List<SuiteCase>> ended)
      throws IOException, InterruptedException {
    List<SuiteCase> cases = new ArrayList<>(planned);
    Deque<SuiteCase> waiting = new ArrayDeque<>(planned);
    trials.run(
        () -> start(waiting),
        trial,
        (each, result) -> {
          spentMillis += elapsedMillis() - began.getOrDefault(each, 0L);
          estimatedMillis += each.expectedMillis(sizing);
          // A stop can also look like a cluster that has failed to start.
          if (result.checked() != null || !(stopped || trials.cancelled())) {
            done.put(each, result);
            List<SuiteCase> more = ended.apply(result);
            cases.addAll(more);
            more.reversed().forEach(waiting::addFirst);
          }
        },
        this::stopIfLate);
    String remedy = "; use --time-budget " + neededMinutes(cases) + "m.";
    return cases.stream()
        .map(each -> done.containsKey(each) ? done.get(each) : undone(each, remedy))
        .toList();
  }

  /** Whether the user has ended the suite. */
  boolean wasCancelled() {
    return trials.cancelled() && !stopped;
  }

  private void stopIfLate() {
    if (time.graceMillis() <= 0 && !wasCancelled()) {
      stopped = true;
      stopRuns.run();
    }
    if (stopped && time.isOver()) {
      trials.leave();
    }
  }

  /** A stopped run is never left out, since a bug may be what has made it slow. */
  private SuiteRun undone(SuiteCase each, String remedy) {
    if (wasCancelled()) {
      return SuiteRun.notRun(each, CANCELLED);
    }
    String budget = TimeRange.text(trials.budget().toMillis());
    if (began.containsKey(each)) {
      return SuiteRun.notRun(each, "Stopped at the end of the budget of " + budget + remedy);
    }
    String why = "Not enough time within the budget of " + budget + remedy;
    return isTested(each.subject()) ? SuiteRun.leftOut(each, why) : SuiteRun.notRun(each, why);
  }

  private boolean isTested(String subject) {
    return done.values().stream()
        .filter(run -> run.status() != Status.ERROR && run.status() != Status.LEFT_OUT)
        .anyMatch(run -> run.test().subject().equals(subject));
  }

  /** A budget for all cases, with a quarter to spare. */
  private long neededMinutes(List<SuiteCase> cases) {
    long mean = done.isEmpty() ? 0 : spentMillis / done.size();
    long rest =
        cases.stream()
            .filter(each -> !done.containsKey(each))
            .mapToLong(each -> estimatedMillis == 0 && mean > 0 ? mean : expectedMillis(each))
            .sum();
    long millis = Math.max(trials.budget().toMillis(), elapsedMillis() + rest / trials.threads());
    return Math.ceilDiv(millis + millis / 4, MINUTE_MILLIS);
  }

  private @Nullable SuiteCase start(Deque<SuiteCase> waiting) {
    SuiteCase next = waiting.stream().filter(this::fits).findFirst().orElse(null);
    if (next != null) {
      waiting.remove(next);
      began.put(next, elapsedMillis());
    }
    return next;
  }

  private boolean fits(SuiteCase each) {
    long expected = expectedMillis(each);
    return expected == 0 || expected <= time.budgetLeftMillis();
  }

  /** Corrects the run's estimate by how long the earlier runs really took. */
  private long expectedMillis(SuiteCase each) {
    double pace = estimatedMillis == 0 ? 1 : (double) spentMillis / estimatedMillis;
    return Math.round(each.expectedMillis(sizing) * pace);
  }

  private long elapsedMillis() {
    return trials.elapsedNanos() / 1_000_000;
  }
}
