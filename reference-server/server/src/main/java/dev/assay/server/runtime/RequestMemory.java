package dev.assay.server.runtime;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Counts the bytes of all requests that are being received or are unanswered. Above the limit, TCP
 * holds clients back until the count falls to half. Loop thread only.
 */
final class RequestMemory {
  private final long most;
  private final Set<Runnable> heldBack = new LinkedHashSet<>();
  private long bytes;

  RequestMemory(long mostBytes) {
    this.most = mostBytes;
  }

  /** Adds the change in one client's bytes. */
  void changed(int by) {
    bytes += by;
    if (bytes <= most / 2 && !heldBack.isEmpty()) {
      List<Runnable> all = new ArrayList<>(heldBack);
      heldBack.clear();
      all.forEach(Runnable::run);
    }
  }

  /** Whether a client may continue. If not, {@code later} runs once when it may. */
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

  /** How many bytes each connection may read ahead, given the number of connections. */
  int readAhead(int connections) {
    return Math.clamp(most / Math.max(1, connections), ClientHandler.SMALL_BYTES, 1 << 20);
  }

  /** Removes the callback of a client that is gone. */
  void forget(Runnable later) {
    heldBack.remove(later);
  }
}
