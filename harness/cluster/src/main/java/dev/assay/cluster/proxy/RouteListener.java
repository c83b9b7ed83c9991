package dev.assay.cluster.proxy;

import dev.assay.cluster.Deadline;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The listening port of a route, and its connections. */
final class RouteListener implements AutoCloseable {
  /** More than any server or run needs; further connections are reset. */
  private static final int CONNECTIONS_MAXIMUM = 1_024;

  private final Route route;
  private final Function<Socket, Connection> connections;
  private final Set<Connection> live = ConcurrentHashMap.newKeySet();
  private final LocalPort listener;
  private boolean silent;

  RouteListener(Route route, Function<Socket, Connection> connections) throws IOException {
    this.route = route;
    this.connections = connections;
    listener = new LocalPort(route.toString(), this::serve);
  }

  RouteListener(Route route, ServerSocket socket, Function<Socket, Connection> connections) {
    this.route = route;
    this.connections = connections;
    listener = new LocalPort(route.toString(), socket, this::serve);
  }

  Route route() {
    return route;
  }

  int port() {
    return listener.number();
  }

  List<Connection> connections() {
    return List.copyOf(live);
  }

  /** Serves a connection accepted here or handed over by a {@link SocksGateway}. */
  void serve(Socket socket) {
    if (live.size() >= CONNECTIONS_MAXIMUM) {
      Connection.close(socket, true);
      return;
    }
    Connection connection = connections.apply(socket);
    admit(connection);
    Thread.ofVirtual()
        .name("link-forth")
        .start(() -> {
          connection.run();
          live.remove(connection);
        });
  }

  private synchronized void admit(Connection connection) {
    live.add(connection);
    if (silent && !connection.isProbe()) {
      var _ = connection.silence(this, Deadline.in(Duration.ZERO));
    }
  }

  /**
   * Drops the packets of its present and future connections, except those of probes, or ends that.
   * Returns whether the kernel has agreed.
   */
  synchronized boolean silence(boolean on, Deadline patience) {
    silent = on;
    boolean agreed = true;
    for (Connection connection : live) {
      if (!on) {
        connection.endSilence(this);
      } else if (!connection.isProbe()) {
        agreed &= connection.silence(this, patience);
      }
    }
    return agreed;
  }

  /** Like {@link #silence}, but no connection can be opened either. */
  synchronized boolean silenceWithPort(boolean on, Deadline patience) {
    boolean port = on == silent || listener.dropPackets(on);
    return silence(on, patience) && port;
  }

  @Override
  public void close() {
    listener.close();
    live.forEach(Connection::reset);
  }
}
