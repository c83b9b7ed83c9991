package dev.assay.server.node;

import dev.assay.server.client.ClientReply;
import dev.assay.server.client.ClientRequest;
import dev.assay.server.client.ReadRequest;
import dev.assay.server.client.WatchType;
import dev.assay.server.env.Env;
import dev.assay.server.tree.Acl;
import dev.assay.server.tree.Change;
import dev.assay.server.tree.Code;
import dev.assay.server.tree.Result;
import dev.assay.server.tree.Stat;
import dev.assay.server.tree.StateMachine;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/** Sets the watches that clients request, and notifies the clients when they fire. */
class Watches {
  private final Env env;
  private final StateMachine machine;
  private final WatchTable table;
  private final ConnectionTable connections;
  private final long mostBytes;

  Watches(
      Env env,
      ServerSettings settings,
      StateMachine machine,
      WatchTable table,
      ConnectionTable connections) {
    this.env = env;
    this.machine = machine;
    this.table = table;
    this.connections = connections;
    this.mostBytes = settings.limits().watchBytes();
  }

  /** Notifies the watchers. Must run before any answer from the new state. */
  void fire(List<Change> changes) {
    if (table.bytes() == 0) {
      return;
    }
    for (Change change : changes) {
      for (long id : fired(change)) {
        Connection connection = connections.find(id);
        if (connection != null && mayHear(connection, change)) {
          tell(id, change.type(), change.path());
        }
      }
    }
  }

  /** The connections to notify of a change; their one-shot watches are removed. */
  SortedSet<Long> fired(Change change) {
    return table.watching(change, true);
  }

  /** As in ZooKeeper, only clients that may read a znode are notified. */
  boolean mayHear(Connection connection, Change change) {
    return change.acl().allows(Acl.READ, connection.identities());
  }

  /**
   * Whether the watch memory is used up. New watches are then refused. A one-shot watch restored
   * after a reconnect fires instead, so that its client reads again and is refused then.
   */
  boolean full() {
    return table.bytes() >= mostBytes;
  }

  /** Whether restored persistent watches have pushed the memory to twice the limit. */
  boolean overfull() {
    return table.bytes() >= 2 * mostBytes;
  }

  /** Sets the watch that a read requested, if the read's result allows one. */
  void set(long connection, ReadRequest read, Result result) {
    if (!read.watch()) {
      return;
    }
    boolean found = !(result instanceof Result.Failed);
    boolean absent = result instanceof Result.Failed(Code code) && code == Code.NO_NODE;
    if (read instanceof ReadRequest.Exists(String path, boolean _) && (found || absent)) {
      table.addData(connection, path);
    } else if (read instanceof ReadRequest.GetData(String path, boolean _) && found) {
      table.addData(connection, path);
    } else if (read instanceof ReadRequest.GetChildren(String path, boolean _) && found) {
      table.addChildren(connection, path);
    }
  }

  /** Restores the watches of a reconnected client; missed events fire at once. */
  void setAgain(long connection, ClientRequest.SetWatches request) {
    TreeSet<String> deleted = new TreeSet<>();
    for (String path : request.data()) {
      Stat stat = machine.state().stat(path);
      if (stat == null) {
        deleted.add(path);
        tell(connection, WatchType.NODE_DELETED, path);
      } else if (machine.state().unseen(stat.mzxid(), request.position()) || full()) {
        tell(connection, WatchType.NODE_DATA_CHANGED, path);
      } else {
        table.addData(connection, path);
      }
    }
    for (String path : request.exists()) {
      if (machine.state().stat(path) == null && !full()) {
        table.addData(connection, path);
      } else {
        tell(connection, WatchType.NODE_CREATED, path);
      }
    }
    for (String path : request.children()) {
      Stat stat = machine.state().stat(path);
      if (stat == null) {
        if (deleted.add(path)) {
          tell(connection, WatchType.NODE_DELETED, path);
        }
      } else if (machine.state().unseen(stat.pzxid(), request.position()) || full()) {
        tell(connection, WatchType.NODE_CHILDREN_CHANGED, path);
      } else {
        table.addChildren(connection, path);
      }
    }
    request.persistent().forEach(path -> table.add(connection, path, false));
    request.recursive().forEach(path -> table.add(connection, path, true));
  }

  /** Adds a persistent watch. */
  Result add(long connection, ClientRequest.AddWatch request) {
    if (full()) {
      return new Result.Failed(Code.THROTTLED);
    }
    table.add(connection, request.path(), request.recursive());
    return new Result.WatchesSet();
  }

  /** Removes watches, or only checks that they exist. */
  Result remove(long connection, ClientRequest.RemoveWatches request) {
    return table.find(connection, request.path(), request.kind(), request.remove())
        ? new Result.WatchesSet()
        : new Result.Failed(Code.NO_WATCHER);
  }

  private void tell(long connection, WatchType type, String path) {
    env.trace("watch-fired", connection);
    Connection open = connections.find(connection);
    if (open != null) {
      connections.reply(open, new ClientReply.WatchFired(type, path, machine.position()));
    }
  }
}
