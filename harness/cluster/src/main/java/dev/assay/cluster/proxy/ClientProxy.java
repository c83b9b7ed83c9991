package dev.assay.cluster.proxy;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * The proxy of one client. All its connections and probes share one gate in each direction. Methods
 * may be called from any thread. Only cuts and their heals block, for a moment.
 */
public final class ClientProxy implements AutoCloseable {
  /** After a longer cut, TCP takes seconds to try again. */
  public static final Duration LONG_CUT = Silence.LONG;

  private static final Link LINK = new Link("client", "nodes");

  private final LinkGate requests = new LinkGate();
  private final LinkGate replies = new LinkGate();
  private final List<RouteListener> entrances = new CopyOnWriteArrayList<>();
  private final ProbeEcho echo = new ProbeEcho();
  private final RouteListener requestProbes = probesThrough(requests, replies);
  private final RouteListener replyProbes = probesThrough(replies, requests);

  private final Optional<LinkProxy> next;

  /** The connections of probes and of the next proxy that its cuts have silenced. */
  private final Set<Connection> silenced = new HashSet<>();

  /** The client's socket of a connection, and the address that it is connected to. */
  public record ClientEnd(String peer, SocketTable.Pair ports) {}

  /** The data that a connection has lost before it was reset. */
  public record LostReply(ClientEnd end, int bytes) {}

  /** {@code next} is the proxy that all clients share. A cut in either reaches both ends. */
  public ClientProxy(Optional<LinkProxy> next) throws IOException {
    this.next = next;
    next.ifPresent(shared -> shared.addFront(this));
  }

  private RouteListener probesThrough(LinkGate gate, LinkGate back) throws IOException {
    Route route = new Route(LINK, "probe", echo.port());
    return new RouteListener(route, socket -> new Connection(socket, gate, back, route, true));
  }

  /** Forwards the connections of a listening socket, which is closed with this proxy. */
  public void forward(ServerSocket listener, InetSocketAddress target) {
    Route route = new Route(LINK, Route.CLIENT_PORT, target.getHostString(), target.getPort());
    entrances.add(
        new RouteListener(
            route, listener, socket -> new Connection(socket, requests, replies, route, false)));
    var _ = followCuts(Silence.patience());
  }

  /** Whether the client has ever tried to exchange data through it. */
  public boolean used() {
    return requests.used() || replies.used();
  }

  /** Cuts both directions. Returns whether the kernel has agreed to drop all their packets. */
  public boolean cut(int fault) {
    requests.cut(fault);
    replies.cut(fault);
    return followCuts(Silence.patience());
  }

  /** Makes the sockets drop packets where a cut of this proxy or of the next says so. */
  synchronized boolean followCuts(Deadline patience) {
    boolean cut = isCut();
    boolean agreed = true;
    for (RouteListener entrance : entrances) {
      boolean isolated = next.filter(shared -> shared.isolates(entrance.route())).isPresent();
      agreed &= entrance.silenceWithPort(cut || isolated, patience);
    }
    if (!cut) {
      silenced.forEach(connection -> connection.endSilence(this));
      silenced.clear();
      return agreed;
    }
    List<LinkProxy.Ends> ends =
        entrances.stream()
            .flatMap(entrance -> entrance.connections().stream())
            .flatMap(connection -> Stream.ofNullable(connection.ends()))
            .toList();
    next.ifPresent(shared -> silenced.addAll(shared.behind(ends)));
    silenced.addAll(requestProbes.connections());
    for (Connection each : silenced) {
      agreed &= each.silence(this, each.isProbe() ? Deadline.in(Duration.ZERO) : patience);
    }
    return agreed;
  }

  /** Whether a connection to this port would be the client's. */
  public boolean listensOn(int port) {
    return entrances.stream().anyMatch(entrance -> entrance.port() == port);
  }

  public boolean isCut() {
    return !replies.open();
  }

  /** Delays the replies, keeping their order. */
  public void delay(int fault, Duration delay) {
    replies.delay(fault, new LinkDelay(delay.toNanos(), 0));
  }

  /** The sum of the current delays. */
  public Duration delay() {
    return Duration.ofNanos(replies.leastDelayNanos());
  }

  /** Spares some replies, drops the next and resets its connection, unless it is healed first. */
  public CompletableFuture<LostReply> loseReply(int fault, long spare) {
    return replies.dropNext(fault, spare);
  }

  public void heal(int fault) {
    boolean wasCut = isCut();
    requests.heal(fault);
    replies.heal(fault);
    var _ = wasCut && followCuts(Silence.patience());
  }

  /** Resets the client's connections, and returns them. */
  public List<ClientEnd> reset() {
    List<ClientEnd> ends = new ArrayList<>();
    for (RouteListener entrance : entrances) {
      for (Connection connection : entrance.connections()) {
        ends.add(connection.clientEnd());
        connection.reset();
      }
    }
    return ends;
  }

  /** Opens a probe whose tokens travel like requests; close it after use. */
  public Probe probeRequests() throws IOException {
    return Probe.open(requestProbes.port(), echo, new HashSet<>());
  }

  /** Opens a probe whose tokens travel like replies; close it after use. */
  public Probe probeReplies() throws IOException {
    return Probe.open(replyProbes.port(), echo, new HashSet<>());
  }

  /** Resets all connections and frees all ports. */
  @Override
  public void close() {
    entrances.forEach(RouteListener::close);
    requestProbes.close();
    replyProbes.close();
    echo.close();
  }
}
