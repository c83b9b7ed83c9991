package dev.assay.server.node;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.client.WatchKind;
import dev.assay.server.env.Env;
import dev.assay.server.tree.Change;
import dev.assay.server.tree.StateMachine;
import dev.assay.server.tree.ZnodePath;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** Watches with seeded bugs. */
final class FaultyWatches extends Watches {
  private final WatchTable table;
  private final Set<SeededBug> bugs;

  FaultyWatches(
      Env env,
      ServerSettings settings,
      StateMachine machine,
      WatchTable table,
      ConnectionTable connections) {
    super(env, settings, machine, table, connections);
    this.table = table;
    this.bugs = settings.bugs();
  }

  @Override
  SortedSet<Long> fired(Change change) {
    SortedSet<Long> near = near(change);
    SortedSet<Long> watching = table.watching(change, !bugs.contains(SeededBug.WATCH_TWICE));
    if (bugs.contains(SeededBug.RECURSIVE_WATCH_SHALLOW)) {
      watching.retainAll(near);
    }
    if (bugs.contains(SeededBug.PERSISTENT_WATCH_USED_UP)) {
      watching.forEach(connection -> useUp(connection, change.path()));
    }
    return bugs.contains(SeededBug.WATCH_MISSED) && watching.size() > 1
        ? new TreeSet<>(List.of(watching.first()))
        : watching;
  }

  /** The connections that watch the znode itself or, recursively, its parent. */
  private SortedSet<Long> near(Change change) {
    String above = change.path().length() > 1 ? ZnodePath.parent(change.path()) : "";
    SortedSet<Long> near = new TreeSet<>();
    for (long connection : table.watching(change, false)) {
      if (table.find(connection, change.path(), WatchKind.ANY, false)
          || table.find(connection, above, WatchKind.PERSISTENT_RECURSIVE, false)) {
        near.add(connection);
      }
    }
    return near;
  }

  private void useUp(long connection, String path) {
    String at = path;
    while (!table.find(connection, at, WatchKind.PERSISTENT_RECURSIVE, true) && at.length() > 1) {
      at = ZnodePath.parent(at);
    }
  }

  @Override
  boolean mayHear(Connection connection, Change change) {
    return bugs.contains(SeededBug.WATCH_IGNORES_ACL) || super.mayHear(connection, change);
  }

  @Override
  void setAgain(long connection, ClientRequest.SetWatches request) {
    if (bugs.contains(SeededBug.WATCH_LOST_ON_RECONNECT)) {
      request.data().forEach(path -> table.addData(connection, path));
      request.exists().forEach(path -> table.addData(connection, path));
      request.children().forEach(path -> table.addChildren(connection, path));
    } else if (bugs.contains(SeededBug.PERSISTENT_WATCH_LOST_ON_RECONNECT)) {
      super.setAgain(
          connection,
          new ClientRequest.SetWatches(
              request.xid(),
              request.position(),
              request.data(),
              request.exists(),
              request.children()));
    } else {
      super.setAgain(connection, request);
    }
  }
}
