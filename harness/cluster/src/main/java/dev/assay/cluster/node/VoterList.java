package dev.assay.cluster.node;

import dev.assay.checker.invariant.NodeState;
import dev.assay.core.spi.Cluster.NodeStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Which nodes vote: all but those that the system names or that report otherwise. A node keeps its
 * standing while it gives no answer. Thread-safe.
 */
final class VoterList {
  private final List<String> nodes;

  /** From the description, and then from the value {@code voter}, which many answers lack. */
  private final Map<String, Boolean> stated = new HashMap<>();

  private final Set<String> observers = new HashSet<>();

  VoterList(List<String> nodes, List<String> nonVoters) {
    this.nodes = nodes;
    nonVoters.forEach(node -> stated.put(node, false));
  }

  synchronized void note(String node, NodeStatus status) {
    String voter = status.state().getOrDefault(NodeState.VOTER, "");
    if (status.leads()) {
      stated.put(node, true);
    } else if (voter.equalsIgnoreCase("true") || voter.equalsIgnoreCase("false")) {
      stated.put(node, Boolean.parseBoolean(voter));
    }
    if (status.mode().equals("observer")) {
      observers.add(node);
    } else if (status.serves()) {
      observers.remove(node);
    }
  }

  /** Never empty: if no node votes, the reports cannot be right. */
  synchronized List<String> voters() {
    List<String> voters =
        nodes.stream()
            .filter(node -> stated.getOrDefault(node, true) && !observers.contains(node))
            .toList();
    return voters.isEmpty() ? nodes : voters;
  }
}
