package dev.assay.lab.explore;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The trials that are running, which the search's thread observes and ends. Thread-safe. */
final class RunningTrials {
  private final Set<TrialListener> trials = ConcurrentHashMap.newKeySet();

  void add(TrialListener trial) {
    trials.add(trial);
  }

  void remove(TrialListener trial) {
    trials.remove(trial);
  }

  /** Ends them without their results. */
  void abandon() {
    trials.forEach(TrialListener::abandon);
  }

  /** Ends their stretches, after which they are checked as usual. */
  void endEarly() {
    trials.forEach(TrialListener::endEarly);
  }

  TrialListener.Counts counts() {
    return trials.stream()
        .map(TrialListener::counts)
        .reduce(TrialListener.Counts.NONE, TrialListener.Counts::plus);
  }
}
