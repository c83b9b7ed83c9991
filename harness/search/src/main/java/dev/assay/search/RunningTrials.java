package dev.assay.search;

import dev.assay.engine.VirtualCost;
import dev.assay.search.TrialRunner.Task;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/** The trials that are running, which the search's thread observes and ends. Thread-safe. */
final class RunningTrials {
  private final IdentityHashMap<Task, TrialListener> trials = new IdentityHashMap<>();
  private VirtualCost ofEnded = VirtualCost.NONE;

  synchronized void add(Task task, TrialListener trial) {
    trials.put(task, trial);
  }

  /** Forgets a trial whose end the search has seen, and returns it if it had begun. */
  synchronized Optional<TrialListener> remove(Task task) {
    Optional<TrialListener> trial = Optional.ofNullable(trials.remove(task));
    trial.ifPresent(ended -> ofEnded = ofEnded.plus(ended.cost()));
    return trial;
  }

  private synchronized List<TrialListener> all() {
    return List.copyOf(trials.values());
  }

  /** Ends them without their results. */
  void abandon() {
    all().forEach(TrialListener::abandon);
  }

  /** Ends their stretches, after which they are checked as usual. */
  void endEarly() {
    all().forEach(TrialListener::endEarly);
  }

  TrialListener.Counts counts() {
    return all().stream()
        .map(TrialListener::counts)
        .reduce(TrialListener.Counts.NONE, TrialListener.Counts::plus);
  }

  /** That of all trials on virtual time, including those that have ended. */
  synchronized VirtualCost cost() {
    return trials.values().stream().map(TrialListener::cost).reduce(ofEnded, VirtualCost::plus);
  }
}
