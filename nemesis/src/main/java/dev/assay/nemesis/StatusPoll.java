package dev.assay.nemesis;

import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Driver;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Polls some nodes until their answers meet a condition. Confined to the driver. */
final class StatusPoll {
  private static final long LEADER_ROUND_NANOS = 200_000_000;

  /** Enough for an election that another fault delays; the nemesis deadline is longer. */
  private static final long ELECTION_NANOS = 15_000_000_000L;

  private final Cluster cluster;
  private final Driver driver;
  private final List<String> nodes;
  private final long roundNanos;

  /** Each node's newest answer from any round, since a loaded machine answers slowly. */
  private final Map<String, NodeStatus> answers = new TreeMap<>();

  private boolean over;

  StatusPoll(Cluster cluster, Driver driver, List<String> nodes, long roundNanos) {
    this.cluster = cluster;
    this.driver = driver;
    this.nodes = nodes;
    this.roundNanos = roundNanos;
  }

  /**
   * Calls {@code found} once, with the leader of these nodes or an empty string. The search is
   * brief unless the caller cannot proceed without a leader ({@code needed}).
   */
  static void findLeader(
      Cluster cluster, Driver driver, List<String> nodes, boolean needed, Consumer<String> found) {
    StatusPoll poll = new StatusPoll(cluster, driver, nodes, LEADER_ROUND_NANOS);
    long deadline = driver.now() + (needed ? ELECTION_NANOS : 2 * LEADER_ROUND_NANOS);
    poll.until(
        () -> !poll.leader().isEmpty(),
        () -> driver.now() >= deadline,
        () -> found.accept(poll.leader()));
  }

  /**
   * Runs {@code then} once, when the condition is {@code met} or another round is {@code futile}. A
   * node that is slow to answer delays this by at most one round.
   */
  void until(BooleanSupplier met, BooleanSupplier futile, Runnable then) {
    endIf(met.getAsBoolean() || futile.getAsBoolean(), then);
    if (over) {
      return;
    }
    Set<String> waiting = new TreeSet<>(nodes);
    for (String node : nodes) {
      cluster.status(
          node,
          status ->
              driver.post(() -> {
                answers.put(node, status);
                waiting.remove(node);
                endIf(waiting.isEmpty() && met.getAsBoolean(), then);
              }));
    }
    driver.at(driver.now() + roundNanos, () -> until(met, futile, then));
  }

  private void endIf(boolean done, Runnable then) {
    if (done && !over) {
      over = true;
      then.run();
    }
  }

  boolean allServe() {
    return answers.values().stream().filter(NodeStatus::serves).count() == nodes.size();
  }

  /** Whether a polled node of this group leads, or serves without reporting a role. */
  boolean isLed(List<String> group) {
    return group.stream()
        .map(answers::get)
        .anyMatch(status -> status != null && (status.leads() || status.servesUnled()));
  }

  /** The highest epoch wins: a paused or partitioned leader may not know that it was replaced. */
  private String leader() {
    String leader = "";
    long epoch = Long.MIN_VALUE;
    for (String node : nodes) {
      NodeStatus status = answers.get(node);
      if (status != null && status.leads() && status.epoch() > epoch) {
        leader = node;
        epoch = status.epoch();
      }
    }
    return leader;
  }
}
