package dev.assay.server.client;

import dev.assay.server.tree.Code;
import dev.assay.server.tree.Request;
import java.util.List;

/** What a client sends. */
public sealed interface ClientRequest {
  /** The client's number of the request; 0 where there is none. */
  default int xid() {
    return 0;
  }

  /**
   * Opens a session ({@code session} 0), or takes one up again on this connection.
   *
   * @param lastPositionSeen the newest position that the client has seen; a server that is behind
   *     it refuses, so that no client goes back in time
   * @param readOnly whether a server without a quorum will do
   * @param identities who the client is by its connection (scheme:id): its address, and the subject
   *     of its certificate
   */
  record Connect(
      long lastPositionSeen,
      int timeoutMillis,
      long session,
      byte[] password,
      boolean readOnly,
      List<String> identities)
      implements ClientRequest {
    /** Prefix of the client address that a router claims; not an identity yet. */
    public static final String FORWARDED = "forwarded:";

    public Connect {
      identities = List.copyOf(identities);
    }

    /** Only a server with a quorum will do, and the connection says nothing of its client. */
    public Connect(long lastPositionSeen, int timeoutMillis, long session, byte[] password) {
      this(lastPositionSeen, timeoutMillis, session, password, false, List.of());
    }
  }

  /** Proves who the client is, in one of ZooKeeper's schemes; holds for what follows. */
  record Authenticate(String scheme, byte[] proof) implements ClientRequest {}

  /** A sign of life. */
  record Ping() implements ClientRequest {}

  /** A change: replicated, decided when it is applied. */
  record Write(int xid, Request request) implements ClientRequest {}

  /** A local read. */
  record Read(int xid, ReadRequest request) implements ClientRequest {}

  /** A quorum round, so that a later read on this session sees all that was done before. */
  record Sync(int xid, String path) implements ClientRequest {}

  /** Ends the session. */
  record Close(int xid) implements ClientRequest {}

  /**
   * Sets the watches of a client again that has reconnected. A watch whose event was missed since
   * the position fires at once.
   */
  record SetWatches(
      int xid,
      long position,
      List<String> data,
      List<String> exists,
      List<String> children,
      List<String> persistent,
      List<String> recursive)
      implements ClientRequest {
    /** Only one-shot watches. */
    public SetWatches(
        int xid, long position, List<String> data, List<String> exists, List<String> children) {
      this(xid, position, data, exists, children, List.of(), List.of());
    }

    public SetWatches {
      persistent = List.copyOf(persistent);
      recursive = List.copyOf(recursive);
      data = List.copyOf(data);
      exists = List.copyOf(exists);
      children = List.copyOf(children);
    }
  }

  /**
   * Sets a watch that stays.
   *
   * @param recursive for changes of all nodes below, too; then lists of children are not told
   */
  record AddWatch(int xid, String path, boolean recursive) implements ClientRequest {}

  /** Takes watches of a kind away, or asks whether there are any. */
  record RemoveWatches(int xid, String path, WatchKind kind, boolean remove)
      implements ClientRequest {}

  /** Asks for the identities that the server knows. */
  record WhoAmI(int xid) implements ClientRequest {}

  /**
   * Something that this server cannot do, or not so: answered with the code, in its turn.
   *
   * @param last whether the connection ends with that
   */
  record Rejected(int xid, Code code, boolean last) implements ClientRequest {
    /** The connection goes on. */
    public Rejected(int xid, Code code) {
      this(xid, code, false);
    }
  }
}
