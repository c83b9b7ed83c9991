package dev.assay.server.client;

import dev.assay.server.tree.Code;
import dev.assay.server.tree.Request;
import java.util.List;

/** A message from a client to the server. */
public sealed interface ClientRequest {
  /** The client's request number; 0 if the request has none. */
  default int xid() {
    return 0;
  }

  /**
   * Opens a session ({@code session} 0), or resumes one on this connection.
   *
   * @param lastPositionSeen the newest position that the client has seen; a server that is behind
   *     it refuses, so that no client goes back in time
   * @param readOnly whether the client accepts a server without a quorum
   * @param identities scheme:id of the client's address and certificate subject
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

    /** Requires a server with a quorum, and carries no connection identities. */
    public Connect(long lastPositionSeen, int timeoutMillis, long session, byte[] password) {
      this(lastPositionSeen, timeoutMillis, session, password, false, List.of());
    }
  }

  /** Authenticates with one of ZooKeeper's schemes; applies to later requests. */
  record Authenticate(String scheme, byte[] proof) implements ClientRequest {}

  /** A heartbeat. */
  record Ping() implements ClientRequest {}

  /** A replicated change, whose outcome is decided when it is applied. */
  record Write(int xid, Request request) implements ClientRequest {}

  /** A local read. */
  record Read(int xid, ReadRequest request) implements ClientRequest {}

  /** A quorum round, so that later reads of this session see all earlier writes. */
  record Sync(int xid, String path) implements ClientRequest {}

  /** Ends the session. */
  record Close(int xid) implements ClientRequest {}

  /** Restores watches after a reconnect. One that missed an event since the position fires. */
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

  /** Adds a persistent watch. A recursive one covers descendants, without child events. */
  record AddWatch(int xid, String path, boolean recursive) implements ClientRequest {}

  /** Removes the watches of a kind, or only checks whether any exist. */
  record RemoveWatches(int xid, String path, WatchKind kind, boolean remove)
      implements ClientRequest {}

  /** Asks for the client's identities as the server knows them. */
  record WhoAmI(int xid) implements ClientRequest {}

  /** An unsupported or invalid request, answered in order. {@code last} ends the connection. */
  record Rejected(int xid, Code code, boolean last) implements ClientRequest {
    /** Keeps the connection open. */
    public Rejected(int xid, Code code) {
      this(xid, code, false);
    }
  }
}
