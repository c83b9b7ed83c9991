package dev.assay.ring.link;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Orders an ensemble's servers round-robin, with recently unresponsive ones last. A session needs
 * several ensembles and would rarely open in time if each could stall on a silent server.
 * Thread-safe.
 */
public final class ServerChoice {
  private static final int DOUBT_MILLIS = 5_000;

  private final Map<String, Integer> doubts = new TreeMap<>();
  private int turn;

  synchronized List<String> order(List<String> servers) {
    List<String> order = new ArrayList<>(servers);
    Collections.rotate(order, turn++);
    order.sort(Comparator.comparing(doubts::containsKey));
    return order;
  }

  /** Marks a server as slow or unresponsive for a while. */
  synchronized void doubt(String server, Transport clock) {
    doubts.merge(server, 1, Integer::sum);
    clock.after(DOUBT_MILLIS, () -> forgive(server));
  }

  private synchronized void forgive(String server) {
    doubts.computeIfPresent(server, (_, count) -> count == 1 ? null : count - 1);
  }
}
