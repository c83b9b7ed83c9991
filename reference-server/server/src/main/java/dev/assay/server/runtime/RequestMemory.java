package dev.assay.server.runtime;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The bytes of all requests that clients have sent and that were not answered. When there are too
 * many, no client is read from until half of them are answered: TCP holds all of them back. Only on
 * the loop's thread.
 */
final class RequestMemory {
  private final long most;
  private final Set<Runnable> heldBack = new LinkedHashSet<>();
  private long bytes;

  RequestMemory(long mostBytes) {
    this.most = mostBytes;
  }

  /** A client's own bytes have changed by so many. */
  void changed(int by) {
    bytes += by;
    if (bytes <= most / 2 && !heldBack.isEmpty()) {
      List<Runnable> all = new ArrayList<>(heldBack);
      heldBack.clear();
      all.forEach(Runnable::run);
    }
  }

  /**
   * Whether a client may go on.
   *
   * @param later is run once when it may again; the same one is remembered once
   */
  boolean mayGoOn(Runnable later) {
    boolean may = bytes < most && heldBack.isEmpty();
    if (!may) {
      heldBack.add(later);
    }
    return may;
  }

  /** A client is gone, and needs not be told. */
  void forget(Runnable later) {
    heldBack.remove(later);
  }
}
