package dev.assay.checker.situation;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.lease.LockStates.Hold;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What has followed the heal of a fault. Its situations count once the service has returned, and a
 * client has observed the result. With holders, a grant of their lock does both.
 */
final class Aftermath {
  final Set<Situation> situations;
  private final long sinceNanos;

  /** The nodes that it hit and that have clients. */
  private final List<String> nodes;

  private final List<String> locks;

  /** The key that was written right before all nodes stopped; null if any key will do. */
  private final @Nullable String key;

  private final boolean removed;
  private final Set<String> silent;
  private boolean served;
  private boolean observed;
  private boolean keyRead;

  Aftermath(Episode episode, long sinceNanos, Set<Situation> situations, Witnesses witnesses) {
    this.sinceNanos = sinceNanos;
    this.situations = situations;
    this.nodes = witnesses.nodes;
    this.removed = episode.strike.removes();
    this.silent = new HashSet<>(nodes);
    this.key = witnesses.key;
    this.locks = episode.strike.locks();
  }

  /** The nodes and the key at which a fault's harm would show. */
  record Witnesses(List<String> nodes, @Nullable String key) {}

  void granted(Hold hold) {
    if (locks.isEmpty() || locks.contains(hold.key())) {
      silent.clear();
      served = true;
      observed = true;
      keyRead = true;
    }
  }

  void succeeded(OperationRecord operation, boolean writes) {
    if (operation.invoke().time() >= sinceNanos) {
      silent.remove(operation.invoke().node());
      served |= writes;
    }
  }

  /** Notes a client's notice, or the invocation of an observing operation that has succeeded. */
  void observed(Entry entry) {
    if (entry.time() >= sinceNanos) {
      observed |= nodes.isEmpty() || nodes.contains(entry.node());
      keyRead |= key == null || entry.key() == null || key.equals(entry.key());
    }
  }

  /** Whether a write has succeeded again, and each of the nodes has answered a client. */
  boolean isServed() {
    return served && silent.isEmpty();
  }

  /** Whether a node that it had removed has yet to answer a client. */
  boolean awaitsNode() {
    return removed && !silent.isEmpty();
  }

  boolean isObserved() {
    return observed;
  }

  boolean isComplete() {
    return isServed() && observed && keyRead;
  }
}
