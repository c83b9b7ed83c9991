package dev.assay.search.budget;

import dev.assay.report.suite.Status;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Trial;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Predicts a trial's duration from recent trials of its kind. A trial takes the time that its plan
 * gives the clients, plus a number of waits for the cluster: one for the start, and one for each
 * fault or stretch. A trial of leases is mostly idle, which is cheap on virtual time, so its
 * duration is proportional to its plan's.
 */
public final class TrialDurations {
  /** Only this many trials of a kind count, because the machine's load changes. */
  private static final int RECENT = 20;

  /** The mean wait in each recent trial. */
  private final Map<Kind, List<Long>> waitMillis = new HashMap<>();

  /** The duration of each recent trial of leases, relative to its plan's. */
  private final List<Double> paces = new ArrayList<>();

  private record Kind(boolean stretches, boolean state, boolean realTime, boolean situations) {
    static Kind of(Job job) {
      Trial trial = job.trial();
      return new Kind(
          !trial.stretches().isEmpty(),
          job.state() != null,
          trial.realTime(),
          trial.plan().awaitsSituations());
    }
  }

  private static boolean isPaced(Job job) {
    return job.trial().testsLeases() && !job.trial().plan().awaitsSituations();
  }

  private static long waits(Job job) {
    int stretches = job.trial().stretches().size();
    return 1L + (stretches > 0 ? stretches : job.trial().faults().size());
  }

  /** Replays do not count: they end at their violation, or run beside no other trial. */
  public void ended(Outcome outcome) {
    Job job = outcome.job();
    if (outcome.status() == Status.ERROR || job.finding() > 0) {
      return;
    }
    if (isPaced(job)) {
      paces.add((double) outcome.millis() / Math.max(1, job.trial().millis()));
      paces.subList(0, Math.max(0, paces.size() - RECENT)).clear();
    } else {
      List<Long> recent = waitMillis.computeIfAbsent(Kind.of(job), _ -> new ArrayList<>());
      recent.add(Math.max(0, outcome.millis() - job.trial().workMillis()) / waits(job));
      recent.subList(0, Math.max(0, recent.size() - RECENT)).clear();
    }
  }

  /**
   * Uses the upper quartile, of any kind until one of the same has ended; 0 before any has. It is
   * rounded down, because the first trial also sets up the sandbox.
   */
  public long expectedMillis(Job job) {
    if (isPaced(job)) {
      List<Double> all = paces.stream().sorted().toList();
      return all.isEmpty() ? 0 : (long) (job.trial().millis() * all.get(3 * (all.size() - 1) / 4));
    }
    List<Long> sorted =
        waitMillis
            .getOrDefault(Kind.of(job), waitMillis.values().stream().flatMap(List::stream).toList())
            .stream()
            .sorted()
            .toList();
    int quartile = 3 * (sorted.size() - 1) / 4;
    return sorted.isEmpty() ? 0 : job.trial().workMillis() + waits(job) * sorted.get(quartile);
  }
}
