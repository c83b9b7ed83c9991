package dev.assay.core.steer;

import dev.assay.core.view.ClusterView;
import dev.assay.core.view.Reachability;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Which nodes should answer a client, given the faults and the leader, and which have done so. */
final class ServingNodes {
  private final ClusterView view;
  private final Reachability reach;

  /** For each node, when it first answered after it was last without the leader. */
  private final Map<String, Long> answering = new TreeMap<>();

  /** The nodes that owe an answer. Until they give one, {@code progress} lets them recover. */
  private final Set<String> silent = new TreeSet<>();

  private boolean blind = true;
  private boolean redirects;

  ServingNodes(ClusterView view) {
    this.view = view;
    this.reach = view.reach();
  }

  /** Whether clients try even though no leader is known. */
  boolean isBlind() {
    return blind;
  }

  void blind(boolean tries) {
    blind = tries;
  }

  /** Whether followers were seen to redirect reads, so that only leaders are worth reading. */
  boolean redirects() {
    return redirects;
  }

  boolean serves(String node) {
    return view.isLed()
        ? reach.connects(node, view.leader()) || (view.claims(node) && reach.reachesQuorum(node))
        : (blind || !view.reportsRoles()) && reach.reachesQuorum(node);
  }

  /** Whether a read through this node would show the node's own data. */
  boolean readsItself(String node) {
    return !redirects || view.claims(node);
  }

  boolean isReadable(String node) {
    return serves(node) && readsItself(node);
  }

  void answered(String node, long nowNanos) {
    answering.putIfAbsent(node, nowNanos);
    silent.remove(node);
  }

  /** Notes which node answered a read that was sent to another; empty if that is unknown. */
  void readAnswered(String node, String answeredBy) {
    if (view.cluster().clientsFollowLeader() && !answeredBy.isEmpty() && !view.claims(node)) {
      redirects |= !answeredBy.equals(node) && reach.runs(node);
    }
  }

  /** When the node first answered under the present leader; null if it has not. */
  @Nullable Long answeringSince(String node) {
    return answering.get(node);
  }

  boolean answers(String node) {
    return answering.containsKey(node);
  }

  boolean leaderAnswers() {
    return answers(view.leader());
  }

  void absent(String node) {
    answering.remove(node);
  }

  void elected() {
    answering.clear();
  }

  void expectAnswer(String node) {
    silent.add(node);
  }

  boolean owesAnswer(String node) {
    return silent.contains(node);
  }

  boolean allAnswered() {
    return silent.isEmpty();
  }

  /** Whether no node owes an answer that the faults leave with a quorum. */
  boolean majorityAnswered() {
    return silent.stream().noneMatch(reach::reachesQuorum);
  }
}
