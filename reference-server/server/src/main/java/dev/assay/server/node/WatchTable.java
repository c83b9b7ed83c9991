package dev.assay.server.node;

import dev.assay.server.client.WatchKind;
import dev.assay.server.tree.Change;
import dev.assay.server.tree.ZnodePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The watches of all connections of a node. As in ZooKeeper, there is a table for data watches
 * ({@code exists} and {@code getData}) and one for child watches. Persistent watches are in both,
 * recursive ones in the first.
 */
final class WatchTable {
  /** The memory of a watch besides its path: its entries in two trees. */
  private static final long WATCH_BYTES = 200;

  // Watch modes, as bit flags; a connection may have several on one path.
  private static final int STANDARD = 1;
  private static final int PERSISTENT = 2;
  private static final int RECURSIVE = 4;
  private static final int ANY = STANDARD | PERSISTENT | RECURSIVE;

  private final Table data = new Table();
  private final Table children = new Table();
  private long bytes;

  void addData(long connection, String path) {
    data.add(connection, path, STANDARD);
  }

  void addChildren(long connection, String path) {
    children.add(connection, path, STANDARD);
  }

  /** Adds a persistent watch. */
  void add(long connection, String path, boolean recursive) {
    data.add(connection, path, recursive ? RECURSIVE : PERSISTENT);
    if (!recursive) {
      children.add(connection, path, PERSISTENT);
    }
  }

  /** Whether a connection has such watches on a path; removes them if asked. */
  boolean find(long connection, String path, WatchKind kind, boolean remove) {
    return switch (kind) {
      case CHILDREN -> children.find(connection, path, STANDARD, remove);
      case DATA -> data.find(connection, path, STANDARD, remove);
      case PERSISTENT -> both(connection, path, PERSISTENT, remove);
      case PERSISTENT_RECURSIVE -> data.find(connection, path, RECURSIVE, remove);
      case ANY -> both(connection, path, ANY, remove);
    };
  }

  private boolean both(long connection, String path, int modes, boolean remove) {
    boolean found = data.find(connection, path, modes, remove);
    return children.find(connection, path, modes, remove) || found;
  }

  /** The connections watching a change, in id order. {@code use} consumes one-shot watches. */
  SortedSet<Long> watching(Change change, boolean use) {
    return switch (change.type()) {
      case NODE_CREATED, NODE_DATA_CHANGED -> data.watching(change.path(), use);
      case NODE_CHILDREN_CHANGED -> children.watching(change.path(), use);
      case NODE_DELETED -> {
        SortedSet<Long> both = data.watching(change.path(), use);
        both.addAll(children.watching(change.path(), use));
        yield both;
      }
    };
  }

  /** The violated invariants; {@code open} holds the connections that may have watches. */
  List<String> inconsistencies(Set<Long> open) {
    List<String> found = new ArrayList<>();
    data.check(open, "data", found);
    children.check(open, "children", found);
    return found;
  }

  /** The memory of all watches. */
  long bytes() {
    return bytes;
  }

  SortedSet<String> paths(long connection) {
    SortedSet<String> all = new TreeSet<>(data.paths.getOrDefault(connection, new TreeSet<>()));
    all.addAll(children.paths.getOrDefault(connection, new TreeSet<>()));
    return all;
  }

  void remove(long connection) {
    data.remove(connection);
    children.remove(connection);
  }

  /** Indexes watches by path, with their modes, and by connection. */
  private final class Table {
    private final TreeMap<String, TreeMap<Long, Integer>> watchers = new TreeMap<>();
    private final TreeMap<Long, TreeSet<String>> paths = new TreeMap<>();
    private int recursive;

    void add(long connection, String path, int mode) {
      int modes = modes(connection, path);
      change(connection, path, modes, modes | mode);
    }

    private int modes(long connection, String path) {
      Map<Long, Integer> them = watchers.get(path);
      return them == null ? 0 : them.getOrDefault(connection, 0);
    }

    private void change(long connection, String path, int before, int after) {
      TreeMap<Long, Integer> them = watchers.computeIfAbsent(path, _ -> new TreeMap<>());
      TreeSet<String> watched = paths.computeIfAbsent(connection, _ -> new TreeSet<>());
      if (after == 0) {
        them.remove(connection);
        watched.remove(path);
      } else {
        them.put(connection, after);
        watched.add(path);
      }
      if (them.isEmpty()) {
        watchers.remove(path);
      }
      if (watched.isEmpty()) {
        paths.remove(connection);
      }
      recursive += Integer.signum(after & RECURSIVE) - Integer.signum(before & RECURSIVE);
      long each = WATCH_BYTES + path.length();
      bytes += (Integer.signum(after) - Integer.signum(before)) * each;
    }

    boolean find(long connection, String path, int some, boolean remove) {
      int modes = modes(connection, path);
      if (remove && (modes & some) != 0) {
        change(connection, path, modes, modes & ~some);
      }
      return (modes & some) != 0;
    }

    SortedSet<Long> watching(String path, boolean use) {
      Map<Long, Integer> them = watchers.get(path);
      TreeSet<Long> watching = them == null ? new TreeSet<>() : new TreeSet<>(them.keySet());
      if (use && them != null) {
        watching.forEach(connection -> find(connection, path, STANDARD, true));
      }
      for (String at = path; recursive > 0 && at.length() > 1; ) {
        at = ZnodePath.parent(at);
        for (var each : watchers.getOrDefault(at, new TreeMap<>()).entrySet()) {
          if ((each.getValue() & RECURSIVE) != 0) {
            watching.add(each.getKey());
          }
        }
      }
      return watching;
    }

    void remove(long connection) {
      for (String path : List.copyOf(paths.getOrDefault(connection, new TreeSet<>()))) {
        find(connection, path, ANY, true);
      }
    }

    void check(Set<Long> open, String kind, List<String> found) {
      TreeMap<Long, TreeSet<String>> other = new TreeMap<>();
      watchers.forEach((path, them) -> {
        for (long connection : them.keySet()) {
          other.computeIfAbsent(connection, _ -> new TreeSet<>()).add(path);
        }
      });
      if (!other.equals(paths)) {
        found.add("the by-path and by-connection indexes of " + kind + " watches disagree");
      }
      for (long connection : paths.keySet()) {
        if (!open.contains(connection)) {
          found.add("a " + kind + " watch belongs to the closed connection " + connection);
        }
      }
    }
  }
}
