package dev.assay.search.trial;

import dev.assay.core.run.Seed;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the workloads of one kind of trial. The one with the highest priority gets three trials
 * of four, or every second while another has had none. The others take turns.
 */
public final class WorkloadTurns {
  private final Target target;
  private final Seed seed;
  private final Map<String, Integer> trials = new HashMap<>();

  /** The seed orders the workloads of one priority, so that short searches differ. */
  public WorkloadTurns(Target target, Seed seed) {
    this.target = target;
    this.seed = seed;
  }

  public void started(Trial trial) {
    trials.merge(trial.workload(), 1, Integer::sum);
  }

  public boolean hasRun(String workload) {
    return trials.containsKey(workload);
  }

  /** The workload of a generator's trial with this index. */
  public String next(List<String> allowed, int index) {
    String foremost = target.foremost(allowed);
    List<String> others = allowed.stream().filter(it -> !it.equals(foremost)).toList();
    int period = trials.keySet().containsAll(others) ? 4 : 2;
    return index % period < period - 1 || others.isEmpty() ? foremost : inOrder(others).getFirst();
  }

  /** Those with the fewest trials come first. */
  public List<String> inOrder(List<String> workloads) {
    return workloads.stream()
        .sorted(
            Comparator.comparingInt((String it) -> trials.getOrDefault(it, 0))
                .thenComparingInt(it -> -target.priority(it))
                .thenComparingLong(it -> seed.fork(it).random().nextLong()))
        .toList();
  }
}
