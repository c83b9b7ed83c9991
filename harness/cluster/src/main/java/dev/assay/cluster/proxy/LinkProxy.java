package dev.assay.cluster.proxy;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.run.Arguments;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * The proxy for all links of a cluster. Faults take effect at once, on live connections too. Only
 * cuts and heals block, for a moment. Unless noted, methods may be called from any thread.
 */
public final class LinkProxy implements AutoCloseable {
  /** The first three octets of the addresses for {@link #announce}. */
  public static final String ANNOUNCED_NETWORK = "127.0.9";

  private static final String LOOPBACK = "127.0.0.1";

  private final Map<Link, LinkGate> gates = new HashMap<>();
  private final Map<Route, RouteListener> entrances = new LinkedHashMap<>();
  private final List<SocksGateway> gateways = new ArrayList<>();
  private final List<LocalPort> announced = new ArrayList<>();

  /** Routes from nodes to themselves, which no fault affects. */
  private final List<RouteListener> loops = new ArrayList<>();

  private final ProbeEcho echo = new ProbeEcho();

  /** Resets connections over lossy links after random lifetimes. */
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(
          1, Thread.ofPlatform().name("connection-lives").daemon().factory());

  /** The number of connections that each fault has reset. */
  private final Map<Integer, Long> ended = new ConcurrentHashMap<>();

  /** The source ports of probes. */
  private final Set<Integer> probes = ConcurrentHashMap.newKeySet();

  private final Set<HoldProbe> holdProbes = ConcurrentHashMap.newKeySet();

  /** The proxies of single clients, which forward to this one or past it. */
  private final Set<ClientProxy> fronts = ConcurrentHashMap.newKeySet();

  private volatile boolean drops;

  private LinkProxy() throws IOException {
    timer.setRemoveOnCancelPolicy(true);
  }

  /** The proxy's and the target's port of a connection. */
  public record Ends(int proxyPort, int targetPort) {}

  /** Listens for each route on a free port of 127.0.0.1. */
  public static LinkProxy open(Collection<Route> routes) throws IOException {
    LinkProxy proxy = new LinkProxy();
    try {
      for (Route route : routes) {
        proxy.gates.computeIfAbsent(route.link(), _ -> new LinkGate());
        proxy.gates.computeIfAbsent(route.back(), _ -> new LinkGate());
      }
      for (Route route : routes) {
        proxy.entrances.put(
            route, new RouteListener(route, socket -> proxy.connect(route, socket)));
      }
      return proxy;
    } catch (IOException e) {
      proxy.close();
      throw e;
    }
  }

  private Connection connect(Route route, Socket socket) {
    boolean probe = probes.contains(socket.getPort());
    Route to = probe ? new Route(route.link(), route.port(), echo.port()) : route;
    Connection connection =
        new Connection(socket, gate(route.link()), gate(route.back()), to, probe);
    Set<Integer> faults = new TreeSet<>(connection.forward().lossFaults());
    faults.addAll(connection.backward().lossFaults());
    faults.forEach(fault -> limitLife(connection, fault));
    return connection;
  }

  /** Resets a connection after a random time, if the fault is still in effect then. */
  private void limitLife(Connection connection, int fault) {
    LinkGate forward = connection.forward();
    LinkGate backward = connection.backward();
    OptionalLong there = forward.drawLife(fault);
    OptionalLong life = there.isPresent() ? there : backward.drawLife(fault);
    Runnable end =
        () -> {
          if (forward.losesFor(fault) || backward.losesFor(fault)) {
            ended.merge(fault, 1L, Long::sum);
            connection.reset();
          }
        };
    try {
      life.ifPresent(
          nanos -> connection.cancelOnEnd(timer.schedule(end, nanos, TimeUnit.NANOSECONDS)));
    } catch (RejectedExecutionException _) {
      // The proxy is being closed.
    }
  }

  /** Whether clients can reach a node through this proxy. */
  public boolean hasClientPort(String node) {
    Link link = new Link(FaultAction.CLIENTS, node);
    return entrances.values().stream().anyMatch(each -> each.route().link().equals(link));
  }

  /** The port to connect to for a route. */
  public int port(Link link, String port) {
    return entrances.values().stream()
        .filter(each -> each.route().link().equals(link) && each.route().port().equals(port))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no such route: " + link + " " + port))
        .port();
  }

  public int clientPort(String node) {
    return port(new Link(FaultAction.CLIENTS, node), Route.CLIENT_PORT);
  }

  /**
   * Opens a SOCKS5 proxy for one node on 127.0.0.1 and returns its port. It forwards the given
   * addresses ({@code host:port}) to their routes and refuses all others. Not thread-safe.
   */
  public int openGateway(Map<String, Route> routes) throws IOException {
    Map<String, RouteListener> byAddress = new HashMap<>();
    routes.forEach((address, route) -> byAddress.put(address, entrance(route)));
    SocksGateway gateway = new SocksGateway(byAddress);
    gateways.add(gateway);
    return gateway.port();
  }

  /**
   * Listens on the address that a node announces, and picks each connection's route by its source
   * address: {@code own} for the node itself, {@code others} for its peers. Not thread-safe.
   */
  public void announce(String host, Route own, Map<String, Route> others) throws IOException {
    RouteListener loop =
        new RouteListener(
            own, socket -> new Connection(socket, new LinkGate(), new LinkGate(), own, false));
    loops.add(loop);
    Map<String, RouteListener> bySource = new HashMap<>(Map.of(host, loop));
    others.forEach((source, route) -> bySource.put(source, entrance(route)));
    LocalPort.Service sort =
        socket -> {
          RouteListener entrance = bySource.get(socket.getInetAddress().getHostAddress());
          if (entrance == null) {
            socket.close();
            throw new IOException("no node has the IP " + socket.getInetAddress().getHostAddress());
          }
          entrance.serve(socket);
        };
    announced.add(
        new LocalPort(
            host, new InetSocketAddress(InetAddress.ofLiteral(host), own.target()), sort));
  }

  private RouteListener entrance(Route route) {
    return Arguments.found(entrances.get(route), "no such route: " + route);
  }

  /** The routes, in the order in which they were given. */
  public List<Route> routes() {
    return List.copyOf(entrances.keySet());
  }

  /** From now on, links that are cut in both directions drop packets; see {@link Silence}. */
  public void dropPacketsInCuts() {
    drops = true;
  }

  /** Cuts these links; their bytes are held back. */
  public void cut(int fault, Collection<Link> links) {
    links.forEach(link -> gate(link).cut(fault));
    followCuts();
  }

  private synchronized void followCuts() {
    if (drops) {
      Deadline patience = Silence.patience();
      fronts.forEach(front -> front.followCuts(patience));
      entrances.forEach((route, entrance) -> entrance.silence(isSilent(route), patience));
    }
  }

  private boolean isSilent(Route route) {
    return drops && !gate(route.link()).open() && !gate(route.back()).open();
  }

  void addFront(ClientProxy front) {
    fronts.add(front);
  }

  /** Whether the clients' packets to a route's target are dropped. That is a node, or its proxy. */
  boolean isolates(Route client) {
    return entrances.values().stream()
        .filter(each -> each.route().link().from().equals(FaultAction.CLIENTS))
        .filter(each ->
            client.host().equals(LOOPBACK)
                ? client.target() == each.port()
                : client.host().equals(each.route().host()))
        .anyMatch(each -> isSilent(each.route()));
  }

  /** The connections that carry on those of another proxy. */
  List<Connection> behind(Collection<Ends> front) {
    return entrances.values().stream()
        .flatMap(entrance -> entrance.connections().stream())
        .filter(each -> {
          SocketTable.Pair ports = each.clientEnd().ports();
          return front.contains(new Ends(ports.localPort(), ports.remotePort()));
        })
        .toList();
  }

  /** Delays the bytes on these links, keeping their order. */
  public void delay(int fault, Collection<Link> links, LinkDelay delay) {
    links.forEach(link -> gate(link).delay(fault, delay));
  }

  /** Makes these links lose segments, and resets their connections after random lifetimes. */
  public void lose(int fault, Collection<Link> links, PacketLoss loss) {
    SplittableRandom random = new SplittableRandom(fault);
    links.forEach(link -> gate(link).lose(fault, loss, random.split()));
    Set<Connection> crossing = new LinkedHashSet<>(connections(links, false));
    crossing.addAll(connections(links, true));
    crossing.forEach(connection -> limitLife(connection, fault));
  }

  /** Throttles each of these links; excess bytes wait. */
  public void narrow(int fault, Collection<Link> links, long bytesPerSecond) {
    links.forEach(link -> gate(link).narrow(fault, bytesPerSecond));
  }

  /** What a loss fault has dropped so far. */
  public record Lost(long segments, long connections) {}

  /** Must be called before the fault is healed. */
  public Lost lost(int fault) {
    long segments = gates.values().stream().mapToLong(gate -> gate.stalls(fault)).sum();
    return new Lost(segments, ended.getOrDefault(fault, 0L));
  }

  /** Removes a fault from all links. Held bytes are delivered. */
  public void heal(int fault) {
    gates.values().forEach(gate -> gate.heal(fault));
    followCuts();
  }

  /** Resets the node and client connections on these links; returns the established ones. */
  public List<Ends> reset(Collection<Link> links) {
    List<Ends> ends = new ArrayList<>();
    for (Connection connection : connections(links, false)) {
      Ends pair = connection.ends();
      connection.reset();
      if (pair != null) {
        ends.add(pair);
      }
    }
    return ends;
  }

  /** Exposes the connections that are established on these links now to a severance. */
  public void threaten(Collection<Link> links, Severance severance) {
    connections(links, false).forEach(connection -> connection.threaten(severance));
  }

  /** Like {@link #reset}, for probes, so that they see what a server sees. */
  public void resetProbes(Collection<Link> links) {
    connections(links, true).forEach(Connection::reset);
  }

  /** The number of established node and client connections over these links. */
  public long live(Collection<Link> links) {
    return connections(links, false).stream()
        .map(Connection::ends)
        .filter(Objects::nonNull)
        .count();
  }

  private List<Connection> connections(Collection<Link> links, boolean probe) {
    return entrances.values().stream()
        .filter(e -> links.contains(e.route().link()) || links.contains(e.route().back()))
        .flatMap(e -> e.connections().stream())
        .filter(connection -> connection.isProbe() == probe)
        .toList();
  }

  /** Opens a probe through a route; close it after use. */
  public Probe probe(Route route) throws IOException {
    return Probe.open(entrance(route).port(), echo, probes);
  }

  /** Opens a probe of a link's holds, which is closed with the proxy. */
  public HoldProbe holdProbe(Link link) throws IOException {
    HoldProbe probe = new HoldProbe(gate(link).holds());
    holdProbes.add(probe);
    if (closed()) {
      probe.close();
    }
    return probe;
  }

  /** Both directions of all routes. */
  public Set<Link> links() {
    return Set.copyOf(gates.keySet());
  }

  public boolean closed() {
    return timer.isShutdown();
  }

  public LinkGate gate(Link link) {
    LinkGate gate = gates.get(link);
    if (gate == null) {
      throw new IllegalArgumentException("no such link: " + link);
    }
    return gate;
  }

  /** Resets all connections and frees all ports. */
  @Override
  public void close() {
    gateways.forEach(SocksGateway::close);
    announced.forEach(LocalPort::close);
    loops.forEach(RouteListener::close);
    entrances.values().forEach(RouteListener::close);
    echo.close();
    timer.shutdownNow();
    holdProbes.forEach(HoldProbe::close);
  }
}
