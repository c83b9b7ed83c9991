package dev.assay.server.client;

import dev.assay.server.tree.Result;

/** A message from the server to a client. */
public sealed interface ClientReply {
  /** The session is open. {@code readOnly}: the server has no quorum and serves only reads. */
  record Connected(long session, int timeoutMillis, byte[] password, boolean readOnly)
      implements ClientReply {
    /** For a server that accepts writes. */
    public Connected(long session, int timeoutMillis, byte[] password) {
      this(session, timeoutMillis, password, false);
    }
  }

  /** The session is not known, has expired, or the password is wrong. The connection ends. */
  record SessionExpired() implements ClientReply {}

  /** Answers {@link ClientRequest.Authenticate} out of order. Failure ends the connection. */
  record Authenticated(boolean proven) implements ClientReply {}

  /** Answers a ping; {@code position}: the newest applied one. */
  record Pong(long position) implements ClientReply {}

  /** Answers the request with that xid; answers come in the order of the requests. */
  record Answer(int xid, long position, Result result) implements ClientReply {}

  record WatchFired(WatchType type, String path, long position) implements ClientReply {}
}
