package dev.assay.server.broadcast;

import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Makes a change of members the only undecided entry. On the leader, it holds a reconfiguration
 * until all earlier entries are applied, and later requests until it is applied itself. So the
 * leader decides on the exact state, and any later entry proves that the change was committed. It
 * holds only undelivered requests, which each node bounds before it submits them.
 */
public final class ChangeGate {
  private final AtomicBroadcast.Application application;
  private final ArrayDeque<byte[]> held = new ArrayDeque<>();
  private long heldBytes;
  private boolean changing;

  /** {@code changing}: the leader has inherited a pending change. */
  public ChangeGate(AtomicBroadcast.Application application, boolean changing) {
    this.changing = changing;
    this.application = application;
  }

  /** Returns whether the request has to wait for {@link #release}. */
  public boolean holds(byte[] request) {
    boolean waits = changing || !held.isEmpty() || application.reconfigures(request);
    if (waits) {
      held.add(request);
      heldBytes += request.length;
    }
    return waits;
  }

  public long heldBytes() {
    return heldBytes;
  }

  /** The next request that may be proposed, if any. {@code drained}: every proposal is applied. */
  public byte @Nullable [] release(boolean drained) {
    changing &= !drained;
    byte[] next = held.peek();
    if (changing || next == null || (application.reconfigures(next) && !drained)) {
      return null;
    }
    changing = application.reconfigures(next);
    heldBytes -= next.length;
    return held.remove();
  }
}
