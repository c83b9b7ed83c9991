package dev.assay.server.node;

import dev.assay.server.client.ClientReply;
import dev.assay.server.env.Env;
import dev.assay.server.tree.Session;
import dev.assay.server.tree.State;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The connections of this node: by id, by attachment when open, by nonce while opening. */
final class ConnectionTable {
  private final Env env;
  private final WatchTable watches;
  private final ReplyMemory replies;
  private final AbandonedRequests abandoned;
  private final TreeMap<Long, Connection> connections = new TreeMap<>();
  private final TreeMap<Attachment, Connection> byAttachment = new TreeMap<>();
  private final TreeMap<Long, Connection> byNonce = new TreeMap<>();

  /** Identifies one connection of a session. */
  record Attachment(long session, long number) implements Comparable<Attachment> {
    @Override
    public int compareTo(Attachment other) {
      return session == other.session
          ? Long.compare(number, other.number)
          : Long.compare(session, other.session);
    }

    static Attachment of(Connection connection) {
      return new Attachment(connection.session(), connection.attachment());
    }
  }

  ConnectionTable(Env env, WatchTable watches, ReplyMemory replies, AbandonedRequests abandoned) {
    this.abandoned = abandoned;
    this.replies = replies;
    this.env = env;
    this.watches = watches;
  }

  int size() {
    return connections.size();
  }

  @Nullable Connection find(long id) {
    return connections.get(id);
  }

  /** A copy of all connections, in order of arrival. */
  List<Connection> all() {
    return new ArrayList<>(connections.values());
  }

  /** The open connection of a session: the newest, though only a seeded bug leaves several. */
  @Nullable Connection ofSession(long session) {
    var newest = byAttachment.floorEntry(new Attachment(session, Long.MAX_VALUE));
    return newest == null || newest.getKey().session() != session ? null : newest.getValue();
  }

  @Nullable Connection of(long session, long attachment) {
    return byAttachment.get(new Attachment(session, attachment));
  }

  void add(Connection connection) {
    connections.put(connection.id, connection);
    byNonce.put(connection.nonce, connection);
  }

  /** Removes and returns the connection that awaits the session request with this nonce. */
  @Nullable Connection takeOpening(long nonce) {
    return byNonce.remove(nonce);
  }

  void open(Connection connection, long session, long attachment) {
    connection.opened(session, attachment);
    byAttachment.put(Attachment.of(connection), connection);
  }

  /** Sends a reply. If the reply memory overflows, closes the connections of slow readers. */
  void reply(Connection connection, ClientReply reply) {
    if (!connection.ended()) {
      replies.send(connection, reply);
    }
    while (replies.overflowing().isPresent()) {
      replies.overflowing().ifPresent(this::endSlow);
    }
  }

  /** Disconnects a client that does not read its responses. Its session survives. */
  void endSlow(Connection connection) {
    env.trace("slow-reader-closed", connection.session());
    end(connection);
  }

  /** Closes a connection from the server's side. */
  void end(Connection connection) {
    if (!connection.ended()) {
      forget(connection);
      env.closeClient(connection.id);
    }
  }

  /** Removes a closed connection and its watches. */
  void forget(Connection connection) {
    connections.remove(connection.id);
    if (byNonce.remove(connection.nonce, connection)) {
      abandoned.addConnect(connection.nonce);
    }
    abandoned.addWrites(connection);
    byAttachment.remove(Attachment.of(connection), connection);
    watches.remove(connection.id);
    replies.forget(connection.id);
    connection.end();
  }

  /** The violated invariants, one sentence each. */
  List<String> inconsistencies(State state) {
    List<String> found = new ArrayList<>();
    TreeSet<Long> open = new TreeSet<>();
    for (Connection connection : connections.values()) {
      String name = "connection " + connection.id;
      boolean waits = byNonce.get(connection.nonce) == connection;
      if (connection.open()) {
        open.add(connection.id);
        check(connection, name, state, found);
      }
      if (waits == connection.open() || connection.ended()) {
        found.add(name + " must be open or awaiting its session, but not both and not ended");
      }
      connection.miscounts().forEach(what -> found.add(name + what));
    }
    if (byAttachment.size() != open.size() || byNonce.size() != connections.size() - open.size()) {
      found.add("a session or a pending connect request refers to an unknown connection");
    }
    found.addAll(watches.inconsistencies(open));
    return found;
  }

  private void check(Connection connection, String name, State state, List<String> found) {
    if (ofSession(connection.session()) != connection) {
      found.add(name + " is open, but its session is not attached to it");
    }
    Session session = state.sessions().get(connection.session());
    if (session == null || session.attachment() != connection.attachment()) {
      found.add(name + " belongs to a session that has ended or moved to another connection");
    }
  }
}
