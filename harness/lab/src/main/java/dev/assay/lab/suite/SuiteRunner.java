package dev.assay.lab.suite;

import dev.assay.core.run.TimeRange;
import dev.assay.lab.PlannedRun;
import dev.assay.lab.Trials;
import dev.assay.report.suite.SuiteTable.Status;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Starts the planned runs in order, except those that are expected to overrun the budget. */
final class SuiteRunner {
  private static final String INTERRUPTED = "The suite was interrupted.";

  private final Trials trials;
  private final SuiteSizing sizing;
  private final Map<PlannedRun, SuiteRun> done = new HashMap<>();
  private final Map<PlannedRun, Long> began = new HashMap<>();
  private long estimatedMillis;
  private long spentNanos;

  SuiteRunner(Trials trials, SuiteSizing sizing) {
    this.sizing = sizing;
    this.trials = trials;
  }

  /** Returns a result for each planned run; {@code progress} receives those that were started. */
  List<SuiteRun> run(
      List<PlannedRun> planned,
      Trials.Trial<PlannedRun, SuiteRun> trial,
      Consumer<SuiteRun> progress)
      throws IOException, InterruptedException {
    Deque<PlannedRun> waiting = new ArrayDeque<>(planned);
    trials.run(
        () -> start(waiting),
        trial,
        (run, result) -> {
          boolean aborted = trials.cancelled() && result.status() == Status.ERROR;
          SuiteRun ended = aborted ? SuiteRun.notRun(run, INTERRUPTED) : result;
          spentNanos += trials.elapsedNanos() - began.getOrDefault(run, 0L);
          estimatedMillis += sizing.expectedMillis(run.spec());
          done.put(run, ended);
          progress.accept(ended);
        });
    String budget = TimeRange.text(trials.budget().toMillis());
    String late = "Not enough time within the budget of " + budget + ".";
    String why = trials.cancelled() ? INTERRUPTED : late;
    return planned.stream().map(run -> done.getOrDefault(run, SuiteRun.notRun(run, why))).toList();
  }

  private @Nullable PlannedRun start(Deque<PlannedRun> waiting) {
    PlannedRun run = waiting.stream().filter(this::fits).findFirst().orElse(null);
    if (run != null) {
      waiting.remove(run);
      began.put(run, trials.elapsedNanos());
    }
    return run;
  }

  /** Corrects the run's estimate by how long the earlier runs really took. */
  private boolean fits(PlannedRun run) {
    double nanosPerMilli = estimatedMillis == 0 ? 1e6 : (double) spentNanos / estimatedMillis;
    long expected = Math.round(sizing.expectedMillis(run.spec()) * nanosPerMilli);
    return expected <= TimeUnit.NANOSECONDS.convert(trials.budget()) - trials.elapsedNanos();
  }
}
