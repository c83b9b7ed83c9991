package dev.assay.core.runner;

import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Notices an election within milliseconds. While there is no leader, a node is asked for its status
 * whenever it has sent or received a message. If nodes report no roles, the first acknowledged
 * write marks the election, and the node that has sent the most messages is taken for the leader. A
 * wrong guess only makes a fault less useful. Confined to the driver.
 */
final class LeaderWatch {
  private static final long MILLI = 1_000_000;

  /** The time between queries: with a leader, without one, and right after a message. */
  private static final long CALM_NANOS = 100 * MILLI;

  private static final long KEEN_NANOS = 40 * MILLI;
  private static final long ACTIVE_NANOS = 6 * MILLI;

  final Pace election = new Pace(300 * MILLI);

  private final RunnerTasks turns;
  private final Cluster cluster;
  private final Traffic traffic;
  private final Reachability reach;
  private final Observer seen;

  /** The node that was elected last comes first. */
  private final List<Node> nodes = new ArrayList<>();

  private Runnable elected = () -> {};
  private boolean reportsRoles = true;
  private boolean led;
  private int elections;

  /** Since when a quorum has been without a leader; -1 if there is a leader or no quorum. */
  private long lostNanos = -1;

  /** When the latest leader was lost. */
  private long goneNanos;

  /** Whether a fault removed it. After a leader steps down, no node waits for a timeout. */
  private boolean removed;

  /** Receives a node's status, and the time of the query. */
  interface Observer {
    void accept(String node, NodeStatus status, long askedNanos);
  }

  private static final class Node {
    private final String name;
    private boolean claims;

    /** Whether it was elected, and has not been seen to step down or to die since. */
    private boolean inTerm;

    /** Since when it can reach a quorum; -1 if it cannot. */
    private long connectedNanos = -1;

    private boolean asking;
    private boolean down;
    private long epoch = -1;
    private long askedNanos;
    private long activeNanos;
    private long messages;
    private long sentBefore;

    private Node(String name) {
      this.name = name;
    }
  }

  /** Passes every status to {@code seen}. */
  LeaderWatch(
      RunnerTasks turns, Cluster cluster, Traffic traffic, Reachability reach, Observer seen) {
    this.turns = turns;
    this.cluster = cluster;
    this.traffic = traffic;
    this.reach = reach;
    this.seen = seen;
    cluster.voters().forEach(name -> nodes.add(new Node(name)));
  }

  void onElection(Runnable listener) {
    elected = listener;
  }

  /** The latest leader, which may have been removed since. */
  String leader() {
    return nodes.getFirst().name;
  }

  /** Whether the latest leader still leads, and can reach a quorum. */
  boolean isLed() {
    return led;
  }

  boolean reportsRoles() {
    return reportsRoles;
  }

  /** Whether the node believed that it leads when it was last asked. */
  boolean claims(String name) {
    return nodes.stream().anyMatch(node -> node.claims && node.name.equals(name));
  }

  List<String> claimants() {
    return nodes.stream().filter(node -> node.claims).map(node -> node.name).toList();
  }

  /** Asks all nodes for their status soon, and takes each to be down until it answers. */
  void recheck() {
    for (Node node : nodes) {
      node.down = true;
      node.askedNanos = turns.now() - CALM_NANOS;
    }
  }

  /** The nodes that did not answer their latest query; none if nodes are not queried. */
  List<String> down() {
    return nodes.stream().filter(node -> reportsRoles && node.down).map(node -> node.name).toList();
  }

  /** The number of elections since the first leader was found. */
  int elections() {
    return Math.max(0, elections - 1);
  }

  /** The node with a role, such as {@code leader} or {@code f2}; a name stands for itself. */
  String resolve(String role) {
    int rank = role.equals("leader") ? 0 : role.matches("f[1-9]") ? role.charAt(1) - '0' : -1;
    return rank < 0 ? role : nodes.get(Math.min(rank, nodes.size() - 1)).name;
  }

  /** Call after a fault has begun or ended. */
  void update() {
    for (Node node : nodes) {
      node.claims &= !reach.isDead(node.name);
      node.inTerm &= !reach.isDead(node.name);
      long since = node.connectedNanos < 0 ? turns.now() : node.connectedNanos;
      node.connectedNanos = reach.reachesQuorum(node.name) ? since : -1;
    }
    goneNanos = led ? turns.now() : goneNanos;
    removed = led ? !reach.reachesQuorum(leader()) : removed;
    led = nodes.getFirst().claims && reach.reachesQuorum(leader());
    if (led || !reach.hasQuorum()) {
      lostNanos = -1;
    } else if (lostNanos < 0) {
      lostNanos = turns.now();
      nodes.forEach(node -> node.sentBefore = sent(node));
    }
  }

  /** Sends the queries that are due. */
  void poll() {
    long now = turns.now();
    for (Node node : nodes) {
      boolean candidate = !led && reach.reachesQuorum(node.name);
      long messages = candidate ? sent(node) + received(node) : node.messages;
      node.activeNanos = messages == node.messages ? node.activeNanos : now;
      node.messages = messages;
      boolean due =
          now - node.askedNanos >= (candidate ? KEEN_NANOS : CALM_NANOS)
              || (candidate && node.askedNanos < node.activeNanos + ACTIVE_NANOS);
      if (due && reportsRoles && !node.asking && reach.runs(node.name)) {
        node.asking = true;
        node.askedNanos = now;
        cluster.status(node.name, status -> turns.soon(() -> answered(node, status, now)));
      }
    }
  }

  private long sent(Node node) {
    return others(node).mapToLong(other -> traffic.sent(new Link(node.name, other))).sum();
  }

  private long received(Node node) {
    return others(node).mapToLong(other -> traffic.delivered(new Link(other, node.name))).sum();
  }

  private Stream<String> others(Node node) {
    return nodes.stream().map(other -> other.name).filter(name -> !name.equals(node.name));
  }

  private void answered(Node node, NodeStatus status, long askedNanos) {
    node.asking = false;
    node.down = !status.reachable();
    reportsRoles &= !status.servesUnled();
    if (!reportsRoles || !reach.runs(node.name) || !status.reachable()) {
      return;
    }
    seen.accept(node.name, status, askedNanos);
    // A new leader may report its epoch a moment after its role.
    boolean again = status.epoch() > node.epoch && !(led && node.name.equals(leader()));
    boolean fresh = status.leads() && (!node.inTerm || again);
    node.claims = status.leads();
    if (!status.mode().isEmpty()) {
      node.inTerm = status.leads();
      node.epoch = status.epoch();
    }
    if (fresh) {
      elect(node);
    } else if (node.claims && !node.name.equals(leader()) && isUndisputed(node)) {
      follow(node);
    } else {
      update();
    }
  }

  /** A deposed leader that returns claims to lead for a moment; a lasting claim is true. */
  private boolean isUndisputed(Node node) {
    return lostNanos >= 0
        && node.connectedNanos >= 0
        && turns.now() - Math.max(lostNanos, node.connectedNanos) > election.nanos();
  }

  /** Asks the leader for its status soon, since a request has failed. */
  void doubt() {
    nodes.getFirst().askedNanos = turns.now() - CALM_NANOS;
  }

  /** Notes an acknowledged write; {@code answeredBy} is its node, if the client named one. */
  void written(long invokedNanos, @Nullable String answeredBy) {
    if (!reportsRoles && lostNanos >= 0 && invokedNanos >= lostNanos) {
      nodes.stream()
          .filter(node -> reach.reachesQuorum(node.name))
          .max(
              Comparator.comparingLong(node ->
                  node.name.equals(answeredBy) ? Long.MAX_VALUE : sent(node) - node.sentBefore))
          .ifPresent(this::elect);
    }
  }

  private void elect(Node node) {
    // Nodes that were without a quorum for long have timed out already, and elect sooner.
    boolean replaced = removed && !node.name.equals(leader());
    if (elections++ > 0
        && replaced
        && lostNanos >= 0
        && lostNanos - goneNanos < election.nanos() / 3) {
      election.add(turns.now() - goneNanos);
    }
    follow(node);
  }

  /** Takes the node for the leader. */
  private void follow(Node node) {
    node.claims = true;
    nodes.remove(node);
    nodes.addFirst(node);
    update();
    elected.run();
  }
}
