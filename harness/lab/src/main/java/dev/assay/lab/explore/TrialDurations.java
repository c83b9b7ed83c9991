package dev.assay.lab.explore;

import dev.assay.lab.explore.Outcome.Job;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * Predicts a trial's duration from recent trials of its kind. A trial takes the time that its
 * script gives the clients, plus a number of waits for the cluster: one for the start, and one for
 * each fault or stretch.
 */
final class TrialDurations {
  /** Only this many trials of a kind count, because the machine's load changes. */
  private static final int RECENT = 20;

  private enum Kind {
    STEPS,
    STRETCHES,
    STATE
  }

  /** The mean wait in each recent trial. */
  private final Map<Kind, List<Long>> waitMillis = new EnumMap<>(Kind.class);

  private static Kind kind(Job job) {
    if (job.state() != null) {
      return Kind.STATE;
    }
    return job.script().stretches().isEmpty() ? Kind.STEPS : Kind.STRETCHES;
  }

  private static long waits(Job job) {
    Script script = job.script();
    return 1L + (kind(job) == Kind.STRETCHES ? script.stretches() : script.faults()).size();
  }

  private static long workMillis(Job job) {
    return job.script().steps().stream().mapToLong(Script.Step::millis).sum();
  }

  /** Replays do not count: they end at their violation, or run beside no other trial. */
  void ended(Outcome outcome) {
    Job job = outcome.job();
    if (outcome.status() != Status.ERROR && job.finding() == 0) {
      List<Long> recent = waitMillis.computeIfAbsent(kind(job), _ -> new ArrayList<>());
      recent.add(Math.max(0, outcome.millis() - workMillis(job)) / waits(job));
      recent.subList(0, Math.max(0, recent.size() - RECENT)).clear();
    }
  }

  /**
   * Uses the upper quartile, of any kind until one of the same has ended; 0 before any has. It is
   * rounded down, because the first trial also sets up the sandbox.
   */
  long expectedMillis(Job job) {
    List<Long> sorted =
        waitMillis
            .getOrDefault(kind(job), waitMillis.values().stream().flatMap(List::stream).toList())
            .stream()
            .sorted()
            .toList();
    int quartile = 3 * (sorted.size() - 1) / 4;
    return sorted.isEmpty() ? 0 : workMillis(job) + waits(job) * sorted.get(quartile);
  }
}
