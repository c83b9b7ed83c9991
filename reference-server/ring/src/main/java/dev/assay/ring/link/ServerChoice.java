package dev.assay.ring.link;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The order in which the servers of an ensemble are tried. They take turns, and those that did not
 * answer of late come last: a session needs several ensembles, and would hardly ever be opened in
 * time if each could make it wait for a silent server. For any thread.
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

  /** A server has kept a session waiting, or has lost it. */
  synchronized void doubt(String server, Transport clock) {
    doubts.merge(server, 1, Integer::sum);
    clock.after(DOUBT_MILLIS, () -> forgive(server));
  }

  private synchronized void forgive(String server) {
    doubts.computeIfPresent(server, (_, count) -> count == 1 ? null : count - 1);
  }
}
