package dev.assay.core.steer;

import static dev.assay.core.steer.Steering.MILLI;

import dev.assay.checker.history.Entry;
import dev.assay.core.view.ClusterView;
import dev.assay.core.view.Pace;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Decides which clients to replace. A node that could not serve may have dropped a request, whose
 * client would then wait for its timeout and miss the next election. The limits follow the
 * latencies that this run has measured.
 */
final class BlockedClients {
  private final Pace latency = new Pace(5 * MILLI);
  private final Pace writeLatency = new Pace(0);

  /** The time to a new client's first answer. */
  private final Pace startLatency = new Pace(2_000 * MILLI);

  private final List<ClientSlot> slots;
  private final ClusterView view;
  private final ServingNodes nodes;
  private final WantedWrites wanted;
  private final boolean following;

  BlockedClients(
      List<ClientSlot> slots, ClusterView view, ServingNodes nodes, WantedWrites wanted) {
    this.slots = slots;
    this.view = view;
    this.nodes = nodes;
    this.wanted = wanted;
    this.following = view.cluster().clientsFollowLeader();
  }

  /** The usual time that a started client waits for an answer. */
  long latencyNanos() {
    return latency.nanos();
  }

  /** Notes how long the slot's open operation took to succeed. */
  void succeeded(ClientSlot slot, long nanos) {
    (slot.started ? latency : startLatency).add(nanos);
    if (slot.writing) {
      writeLatency.add(nanos);
    }
  }

  /** Lets the clients retry the writes that are open now, until these time out. */
  void spareOpenWrites() {
    slots.forEach(slot -> slot.spared = slot.writing);
  }

  boolean hasSparedWrites() {
    return slots.stream().anyMatch(slot -> slot.spared);
  }

  /** Replacing a client that is starting would only start the next, and slow down the others. */
  void noteOpening(IntPredicate opening, long nowNanos) {
    for (int slot = 0; slot < slots.size(); slot++) {
      if (opening.test(slot)) {
        slots.get(slot).openingNanos = nowNanos;
      }
    }
  }

  /**
   * The operations that have blocked clients of a serving node for too long, counted from the
   * cluster's last change. Also notes which nodes do not serve now.
   */
  List<Long> find(long nowNanos, long changedNanos, long patienceNanos) {
    List<Long> blocked = new ArrayList<>();
    for (ClientSlot slot : slots) {
      Entry open = slot.open;
      if (!nodes.serves(slot.node)) {
        slot.absentNanos = nowNanos;
        nodes.absent(slot.node);
      } else if (open != null
          && !slot.spared
          && slot.job != ClientSlot.Job.RESIDENT
          && (view.isLed() || !view.reportsRoles())
          && nowNanos > deadline(slot, open, changedNanos, patienceNanos)) {
        blocked.add(open.op());
      }
    }
    return blocked;
  }

  /**
   * A request may be slow for many reasons. It gets less time if it is older than its node's
   * return, or if its client has followed a deposed leader.
   */
  private long deadline(ClientSlot slot, Entry open, long changedNanos, long patienceNanos) {
    // A follower's other clients wait for its first one, so no answer would mark its return.
    Long returned =
        slot.first && !view.claims(slot.node)
            ? Long.valueOf(slot.absentNanos)
            : nodes.answeringSince(slot.node);
    long since = Math.max(open.time(), changedNanos);
    boolean hopeless = following && view.claims(slot.answeredBy) && !nodes.serves(slot.answeredBy);
    if (returned != null && open.time() < returned) {
      since = returned;
      hopeless = true;
    }
    long limit =
        hopeless ? Math.min(patienceNanos, 100 * MILLI + 3 * latency.nanos()) : patienceNanos;
    return Math.max(since, slot.openingNanos) + limit + extraNanos(slot, open);
  }

  /** More time for a client that is starting, and for a write, the longer none has succeeded. */
  private long extraNanos(ClientSlot slot, Entry open) {
    long fruitless = nodes.isBlind() || !view.isLed() ? open.time() - wanted.quotaNanos() : 0;
    return (slot.started ? 0 : 3 * startLatency.nanos())
        + (slot.writing ? Math.max(2 * writeLatency.nanos(), fruitless) : 0);
  }
}
