package dev.assay.server.runtime;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The bytes of all requests that are being received or have not been answered. When there are too
 * many, TCP holds clients back until half of them are answered. Only on the loop's thread.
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

  boolean isShort() {
    return !heldBack.isEmpty();
  }

  /** How much one of so many connections may read ahead of the requests that it may send. */
  int readAhead(int connections) {
    return Math.clamp(most / Math.max(1, connections), ClientHandler.SMALL_BYTES, 1 << 20);
  }

  /** A client is gone, and needs not be told. */
  void forget(Runnable later) {
    heldBack.remove(later);
  }
}
