package dev.assay.core.view;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Sends a run's routine status queries. All callers share one open query for each node, and an
 * unanswered query is repeated after a timeout.
 */
public final class StatusPoller {
  public static final long GIVE_UP_NANOS = 3_000_000_000L;

  private final ClusterView view;

  /** When each node was last asked. */
  private final Map<String, Long> asked = new TreeMap<>();

  private final Set<String> unanswered = new TreeSet<>();
  private final List<Runnable> listeners = new ArrayList<>();

  /** Decides whether a node's last query, sent this long ago, is too old. */
  public interface Need {
    boolean isDue(String node, long ageNanos);
  }

  StatusPoller(ClusterView view) {
    this.view = view;
  }

  /** Runs the listener whenever the view has the answer to a node's latest query. */
  public void onAnswer(Runnable listener) {
    listeners.add(listener);
  }

  /** Asks those nodes that were never asked or are due, and returns them. */
  public List<String> poll(Collection<String> nodes, Need need) {
    long now = view.driver().now();
    List<String> due = nodes.stream().filter(node -> isDue(node, now, need)).toList();
    for (String node : due) {
      asked.put(node, now);
      unanswered.add(node);
      view.ask(node, () -> answered(node, now));
    }
    return due;
  }

  public boolean haveAnswered(Collection<String> nodes) {
    return Collections.disjoint(nodes, unanswered);
  }

  private boolean isDue(String node, long now, Need need) {
    Long before = asked.get(node);
    if (before == null) {
      return true;
    }
    long age = now - before;
    return unanswered.contains(node) ? age >= GIVE_UP_NANOS : need.isDue(node, age);
  }

  private void answered(String node, long askedNanos) {
    if (asked.getOrDefault(node, askedNanos) == askedNanos) {
      unanswered.remove(node);
      listeners.forEach(Runnable::run);
    }
  }
}
