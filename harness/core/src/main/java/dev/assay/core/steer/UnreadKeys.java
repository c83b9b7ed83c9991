package dev.assay.core.steer;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.TreeMap;

/** For each node, the keys that were written near a fault and not read there since. */
final class UnreadKeys {
  /** The latest keys, which are read again after every change. */
  private static final int RECENT = 4;

  private static final int MOST = 40;

  private final SequencedSet<String> recent = new LinkedHashSet<>();

  /** The most keys that are all read again. */
  private static final int MOST_WRITTEN = 200;

  private final SequencedSet<String> written = new LinkedHashSet<>();
  private final Map<String, SequencedSet<String>> unread = new TreeMap<>();

  UnreadKeys(List<String> nodes) {
    nodes.forEach(node -> unread.put(node, new LinkedHashSet<>()));
  }

  void written(String key) {
    add(recent, key, RECENT);
    add(written, key, MOST_WRITTEN);
  }

  /** Marks all written keys as unread on a node. */
  void all(String node) {
    of(node).addAll(written);
  }

  int count(String node) {
    return of(node).size();
  }

  /** The keys that were written last, newest first. */
  List<String> recent() {
    return List.copyOf(recent.reversed());
  }

  /** Marks the latest keys as unread on all nodes. */
  void changed() {
    unread.values().forEach(keys -> recent.forEach(key -> add(keys, key, MOST)));
  }

  void add(String node, String key) {
    add(of(node), key, MOST);
  }

  private static void add(SequencedSet<String> keys, String key, int most) {
    keys.addLast(key);
    if (keys.size() > most) {
      keys.removeFirst();
    }
  }

  boolean any(String node) {
    return !of(node).isEmpty();
  }

  /** Removes the node's newest key, of which there must be one. */
  String take(String node) {
    return of(node).removeLast();
  }

  private SequencedSet<String> of(String node) {
    return Objects.requireNonNull(unread.get(node));
  }
}
