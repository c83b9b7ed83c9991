package dev.assay.checker.history;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Checks that every node was queried in the final phase, after all faults were healed. */
public final class NodesAsked {
  private NodesAsked() {}

  /**
   * Describes in a sentence which nodes did not answer an {@code f} in the final phase; empty if
   * all did. The nodes are those named by the {@code run} event or by operations.
   */
  public static Optional<String> gap(
      List<Entry> history, List<OperationRecord> operations, String f) {
    long finalPhase = Events.finalPhase(history);
    Set<String> missing = required(history, operations);
    boolean asked = false;
    for (OperationRecord operation : operations) {
      boolean last = operation.invokeIndex() > finalPhase && operation.f().equals(f);
      if (last && operation.ok()) {
        asked = true;
        Optional.ofNullable(operation.node()).ifPresent(missing::remove);
      }
    }
    if (!asked) {
      return Optional.of("No %s succeeded in a final phase.".formatted(f));
    }
    return missing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "In the final phase, no %s succeeded on %s.".formatted(f, String.join(", ", missing)));
  }

  /** The nodes that must answer in the final phase; none if clients choose their node. */
  public static Set<String> required(List<Entry> history, Collection<OperationRecord> operations) {
    return followLeader(history) ? new TreeSet<>() : nodes(history, operations);
  }

  public static boolean followLeader(List<Entry> history) {
    return Boolean.TRUE.equals(Events.run(history).get(Events.FOLLOWS_LEADER));
  }

  /** All nodes named by the {@code run} event or by an operation. */
  public static Set<String> nodes(List<Entry> history, Collection<OperationRecord> operations) {
    Set<String> nodes = new TreeSet<>(Events.texts(Events.run(history), "nodes"));
    operations.stream().map(OperationRecord::node).filter(Objects::nonNull).forEach(nodes::add);
    return nodes;
  }
}
