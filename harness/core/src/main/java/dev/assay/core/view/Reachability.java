package dev.assay.core.view;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.FaultReport;
import dev.assay.core.fault.Traffic;
import dev.assay.history.fault.FaultKind;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Which nodes the active faults leave running and connected. */
public final class Reachability {
  private List<String> voters;
  private final Map<Integer, Effect> active = new TreeMap<>();

  /** The nodes and links of all faults since the cluster last served as a whole. */
  private final Set<Effect> recent = new LinkedHashSet<>();

  /** Derived from the active faults, since clients are steered by these every few milliseconds. */
  private final Set<String> stopped = new TreeSet<>();

  private final Set<String> dead = new TreeSet<>();
  private final Map<String, Set<String>> cut = new TreeMap<>();
  private final Set<Integer> deadConnections = new TreeSet<>();
  private List<String> withQuorum;
  private boolean lacksData;

  private record Effect(List<String> stopped, boolean dead, List<Link> links) {}

  Reachability(List<String> voters) {
    this.voters = voters;
    this.withQuorum = voters;
  }

  /** From now on, only these nodes count toward a majority. */
  void count(List<String> others) {
    voters = others;
    derive();
  }

  void begun(FaultKind kind, FaultReport report) {
    FaultAction action = report.action();
    if (action != null && report.applied()) {
      boolean severs =
          kind.cutsPeers() && !Boolean.TRUE.equals(action.parameters().get(Traffic.OVERTAKE));
      if (kind == FaultKind.DEAD_CONNECTION) {
        deadConnections.add(action.id());
      }
      boolean kills = kind.has(FaultKind.Trait.RESTARTS);
      active.put(
          action.id(), new Effect(report.stopped(), kills, severs ? action.links() : List.of()));
      recent.add(new Effect(report.stopped(), kills, action.links()));
      derive();
    }
  }

  /** The members are changing, and these nodes are out. Until it settles, no quorum is certain. */
  void changing(int id, List<String> out) {
    active.put(id, new Effect(out, true, List.of()));
    recent.add(new Effect(voters, false, List.of()));
    derive();
  }

  void healed(int id) {
    active.remove(id);
    deadConnections.remove(id);
    derive();
  }

  private void derive() {
    stopped.clear();
    dead.clear();
    cut.clear();
    for (Effect effect : active.values()) {
      stopped.addAll(effect.stopped);
      dead.addAll(effect.dead ? effect.stopped : List.of());
      effect.links.forEach(
          link -> cut.computeIfAbsent(link.from(), _ -> new TreeSet<>()).add(link.to()));
    }
    withQuorum = voters.stream().filter(node -> connectsToMajority(node)).toList();
  }

  /** Whether no fault is in effect. */
  public boolean isWhole() {
    return active.isEmpty();
  }

  /** While a node has lost data and has not caught up, only the whole cluster must serve. */
  public void lackingData(boolean lacks) {
    lacksData = lacks;
  }

  /** Whether a connection is dead, and the nodes must serve all the same. */
  public boolean hasDeadConnection() {
    return !deadConnections.isEmpty() && !lacksData;
  }

  /** Whether the node is neither dead nor paused. */
  public boolean runs(String node) {
    return !stopped.contains(node);
  }

  public boolean isDead(String node) {
    return dead.contains(node);
  }

  /** Whether both nodes run, and messages pass in both directions. */
  public boolean connects(String one, String other) {
    return runs(one) && runs(other) && !isCut(one, other) && !isCut(other, one);
  }

  /** Whether a message reaches its receiver, which may be paused. */
  public boolean delivers(String from, String to) {
    return !isCut(from, to) && !isDead(to);
  }

  public boolean reachesQuorum(String node) {
    return withQuorum.contains(node) || (!voters.contains(node) && connectsToMajority(node));
  }

  private boolean connectsToMajority(String node) {
    return 2 * voters.stream().filter(other -> connects(node, other)).count() > voters.size();
  }

  /** The running node with the fewest cut links; of several, one that is not the leader. */
  public String leastAffected(String leader) {
    return Collections.min(
        voters,
        Comparator.<String, Boolean>comparing(stopped::contains)
            .thenComparingLong(this::cutsAt)
            .thenComparing(leader::equals));
  }

  /** A link counts once for each fault that cuts it. */
  private long cutsAt(String node) {
    return active.values().stream()
        .flatMap(effect -> effect.links.stream())
        .filter(link -> link.from().equals(node) || link.to().equals(node))
        .count();
  }

  public boolean hasQuorum() {
    return !withQuorum.isEmpty();
  }

  /** Call when the healed cluster serves again. */
  public void settled() {
    recent.clear();
  }

  /**
   * Whether a minority is wholly removed, and no fault has touched the others since {@link
   * #settled}.
   */
  public boolean sparesQuorum() {
    List<String> rest = withQuorum;
    return !lacksData
        && 2 * rest.size() > voters.size()
        && rest.size() < voters.size()
        && voters.stream()
            .filter(node -> !rest.contains(node) && runs(node))
            .allMatch(
                node -> rest.stream().allMatch(other -> isCut(node, other) && isCut(other, node)))
        && recent.stream()
            .allMatch(each ->
                Collections.disjoint(each.stopped, rest)
                    && each.links.stream()
                        .noneMatch(link -> rest.contains(link.from()) && rest.contains(link.to())));
  }

  private boolean isCut(String from, String to) {
    return cut.getOrDefault(from, Set.of()).contains(to);
  }
}
