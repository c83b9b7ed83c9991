package dev.assay.core.steer;

import dev.assay.core.spi.Operation;
import dev.assay.core.view.ClusterView;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the reads that Assay adds to a workload: of the keys that were written near a fault and,
 * while a node is cut off or paused, of the key that the others have just written. Every method
 * returns null until a write to a key has been acknowledged.
 */
final class Rereads {
  final UnreadKeys unread;
  private final String keyRead;
  private final ClusterView view;
  private final ServingNodes nodes;
  private final Pacing pacing;
  private final RandomGenerator random;
  private @Nullable String lastWritten;
  private long writes;

  /** {@code keyRead} names the workload's read of a key, and is empty if it has none. */
  Rereads(
      String keyRead, ClusterView view, ServingNodes nodes, Pacing pacing, RandomGenerator random) {
    this.unread = new UnreadKeys(view.cluster().nodes());
    this.keyRead = keyRead;
    this.view = view;
    this.nodes = nodes;
    this.pacing = pacing;
    this.random = random;
  }

  /** If several nodes claim to lead, each must show the write. */
  void acknowledged(@Nullable String key) {
    writes++;
    lastWritten = keyRead.isEmpty() ? null : key;
    List<String> rivals = view.claimants().stream().filter(nodes::serves).toList();
    if (key != null && lastWritten != null && rivals.size() > 1) {
      rivals.forEach(node -> unread.add(node, key));
    }
  }

  boolean arePossible() {
    return lastWritten != null;
  }

  @Nullable Operation latest() {
    return arePossible() ? new Operation(keyRead, lastWritten, null) : null;
  }

  /** Notes that the slot's node has had its chance to see all writes so far. */
  void caughtUp(ClientSlot slot) {
    slot.seenWrites = writes;
  }

  /** For a node that should not serve: one read of the latest key whenever the others move on. */
  @Nullable Operation probe(ClientSlot slot) {
    boolean behind = slot.first && slot.seenWrites < writes && nodes.readsItself(slot.node);
    caughtUp(slot);
    return behind && view.isLed() ? latest() : null;
  }

  /**
   * For a serving node: its unread keys first. Its reader then takes turns at recent keys until the
   * node has answered or, if {@code onlyReads}, for as long as it leads.
   */
  @Nullable Operation next(ClientSlot slot, boolean onlyReads, long nowNanos) {
    if (!arePossible() || !nodes.isReadable(slot.node)) {
      return null;
    }
    slot.checking = unread.any(slot.node);
    if (slot.checking) {
      return new Operation(keyRead, unread.take(slot.node), null);
    }
    List<String> recent = unread.recent();
    boolean wanted =
        slot.isReader() && (!nodes.answers(slot.node) || (onlyReads && view.claims(slot.node)));
    return wanted && pacing.takeTurn(nowNanos)
        ? new Operation(keyRead, recent.get(random.nextInt(recent.size())), null)
        : null;
  }
}
