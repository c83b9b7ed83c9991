package dev.assay.search.trial;

import dev.assay.cluster.disk.DiskLoss;
import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.stream.Stream;

/**
 * A crash state that can be computed: all disks of a recording at one instant.
 *
 * @param recording the recorded run's folder, relative to the search's
 * @param node the node whose crash point this is
 * @param first the nodes that are started before the others
 * @param points the keys of all crash points that leave this state; the first is at this instant.
 *     Empty for the control
 * @param goals what the first pass needs this state for; it is skipped once others have met them
 * @param features states with common features probably behave alike; the first is the disk's shape
 * @param weight multiplies its cost, by which states are ordered
 * @param mapped whether a node of the recording wrote through a shared mapping
 */
public record StateCut(
    String recording,
    long nanos,
    DiskLoss loss,
    String node,
    List<String> first,
    List<String> points,
    List<Goal> goals,
    List<String> features,
    double weight,
    boolean mapped) {
  /** Whether it is the state from which the recording itself has restarted all nodes. */
  public boolean control() {
    return points.isEmpty();
  }

  public StateCut starting(List<String> others) {
    return new StateCut(
        recording, nanos, loss, node, others, points, goals, features, weight, mapped);
  }

  /** This state also stands for an equal, earlier one, whose history acknowledges no more. */
  public StateCut covering(StateCut earlier) {
    return new StateCut(
        recording,
        nanos,
        loss,
        node,
        first,
        union(points, earlier.points),
        union(goals, earlier.goals),
        features,
        weight,
        mapped);
  }

  private static <T> List<T> union(List<T> one, List<T> other) {
    return Stream.concat(one.stream(), other.stream()).distinct().toList();
  }

  public FaultKind kind() {
    return loss == DiskLoss.KILL ? FaultKind.KILL : FaultKind.POWER_LOSS;
  }

  /** Whether one bug may explain the same symptom on both. The first start has bugs of its own. */
  public boolean resembles(StateCut other) {
    return inFirstStart() == other.inFirstStart() && (inFirstStart() || kind() == other.kind());
  }

  private boolean inFirstStart() {
    return !control() && points.getFirst().startsWith(Phases.FIRST_START);
  }

  public String title() {
    if (control()) {
      return "control: the state from which the recording restarted";
    }
    String[] parts = points.getFirst().split("\\|", -1);
    String when =
        parts[2].isEmpty() ? "the end of the phase" : "the " + parts[1] + "'s " + parts[2];
    return "state after a %s at %s (phase: %s)".formatted(loss.word, when, parts[0]);
  }
}
