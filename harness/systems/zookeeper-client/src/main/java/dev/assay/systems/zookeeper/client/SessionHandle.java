package dev.assay.systems.zookeeper.client;

import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import java.util.function.Consumer;

/**
 * One session's client. It reconnects by itself, never resends, and reports replies and events in
 * the order in which it received them.
 */
interface SessionHandle {
  /** Where to connect, and the name that a certificate there must have. */
  record Place(String address, String host) {}

  /** Sends any request but a move or an end. */
  void send(Request request, Consumer<Reply> completion);

  /**
   * Drops the connection and resumes the session at that address. The client restores its watches
   * there; a server that is behind the client refuses it.
   */
  void move(Place place);

  boolean isConnected();

  /** Whether the current connection is to the requested address. */
  boolean isWhereItShallBe();

  long getSessionId();

  int getSessionTimeout();

  /**
   * After {@code Expired}: whether a server reported it. The client also expires a session itself
   * after 4/3 of the timeout in silence. A server reports expiry as a timeout of zero, which the
   * client stores before notifying; otherwise the last granted timeout remains.
   */
  default boolean endedByServer() {
    return getSessionTimeout() <= 0;
  }

  /**
   * Closes the session after all pending requests; later ones fail. Reports {@code Done}, or {@code
   * Unknown} without confirmation.
   */
  void end(Consumer<Reply> answer);

  /**
   * Stops the client without notifying the server, as in a crash, so the session expires. Blocks
   * briefly. Pending requests fail; then the watcher receives {@code Expired} or {@code Closed}.
   */
  void abandon();

  /** Closes the session, which is slow if the server is unresponsive. */
  void close();
}
