package dev.assay.cluster.node;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.bounds.WatchedNode;
import dev.assay.cluster.command.CommandFaults;
import dev.assay.cluster.command.FaultCommands;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.fault.ProxyLinks;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.Route;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.StillBroken;
import dev.assay.core.spi.MaintenanceAction;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.ServerDefinition;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** An already running cluster, with one node ({@code n1}, {@code n2}, ...) per endpoint. */
public final class EndpointCluster extends RealCluster {
  /** The faults of client links. */
  public static final Set<ActionKind> ACTIONS = LinkFaults.KINDS;

  private static final int CONNECT_MILLIS = 3_000;
  private static final Duration LOOK_LIMIT = Duration.ofSeconds(8);

  /** A port forwarder without a backend accepts a connection, and closes it within this time. */
  private static final int HANG_UP_MILLIS = 300;

  private final ServerDefinition system;
  private final CommandFaults commands;
  private final Map<String, Endpoint> nodes;
  private final RunRecord run;
  private final Consumer<List<StillBroken>> left;

  private EndpointCluster(
      ServerDefinition system,
      Map<String, Endpoint> nodes,
      LinkProxy proxy,
      RunRecord run,
      CommandFaults commands,
      Consumer<List<StillBroken>> left) {
    super(system, proxy);
    this.system = system;
    this.nodes = nodes;
    this.run = run;
    this.commands = commands;
    this.left = left;
    dispatcher.add(List.of(new LinkFaults(new ProxyLinks(proxy)), commands));
    offer(system.actions(), this::member);
  }

  private MaintenanceAction.Member member(String name) {
    Endpoint endpoint = Arguments.found(nodes.get(name), "no such node: " + name);
    return new MaintenanceAction.Member(name, endpoint.host(), endpoint.port(), Optional.empty());
  }

  /**
   * Opens the proxy in front of the endpoints and registers the run, without contacting the nodes.
   *
   * @param names the nodes' names in the commands, one for each endpoint
   * @param limit the timeout for a fault command together with its proof
   * @param left called by {@link #close} with the faults that could not be healed, if any
   */
  public static EndpointCluster open(
      ServerDefinition system,
      List<Endpoint> endpoints,
      Path folder,
      FaultCommands commands,
      List<String> names,
      Duration limit,
      Consumer<List<StillBroken>> left)
      throws IOException {
    Map<String, Endpoint> nodes = new LinkedHashMap<>();
    Map<String, String> called = new TreeMap<>();
    List<Route> routes = new ArrayList<>();
    for (Endpoint endpoint : endpoints) {
      String name = "n" + (nodes.size() + 1);
      called.put(name, names.get(nodes.size()));
      nodes.put(name, endpoint);
      routes.add(Route.ofClients(name, endpoint.host(), endpoint.port()));
    }
    LinkProxy proxy = LinkProxy.open(routes);
    try {
      return new EndpointCluster(
          system,
          nodes,
          proxy,
          RunRecord.open(folder),
          new CommandFaults(
              commands,
              called,
              limit,
              node -> unreachable(Objects.requireNonNull(nodes.get(node)))),
          left);
    } catch (IOException e) {
      proxy.close();
      throw e;
    }
  }

  /** Why a client cannot connect to the endpoint; empty if it can. */
  private static String unreachable(Endpoint endpoint) {
    String why = connect(endpoint, true);
    return why.isEmpty() ? "" : "the endpoint " + endpoint + " is unreachable (" + why + ")";
  }

  /** Returns the error, or "". If {@code staysOpen}, the server must not close at once either. */
  private static String connect(Endpoint endpoint, boolean staysOpen) {
    Socket socket = new Socket();
    try (socket) {
      socket.connect(new InetSocketAddress(endpoint.host(), endpoint.port()), CONNECT_MILLIS);
      socket.setSoTimeout(HANG_UP_MILLIS);
      return staysOpen && socket.getInputStream().read() < 0 ? "closed at once" : "";
    } catch (UnknownHostException _) {
      return "no such host";
    } catch (IOException e) {
      boolean silent = e instanceof SocketTimeoutException && socket.isConnected();
      return silent ? "" : ErrorText.message(e);
    }
  }

  /** Connects to all endpoints concurrently; throws for the first not reached within 8 s. */
  public static void require(List<Endpoint> endpoints)
      throws EnvironmentException, InterruptedException {
    Deadline deadline = Deadline.in(LOOK_LIMIT);
    Map<Endpoint, CompletableFuture<String>> looks = new LinkedHashMap<>();
    // Daemon threads, since looking up a name has no time limit.
    Executor threads = Thread.ofPlatform().daemon().name("endpoint-check")::start;
    endpoints.forEach(each ->
        looks.put(each, CompletableFuture.supplyAsync(() -> connect(each, false), threads)));
    for (Map.Entry<Endpoint, CompletableFuture<String>> look : looks.entrySet()) {
      String wrong;
      try {
        wrong = look.getValue().get(deadline.left().toMillis(), TimeUnit.MILLISECONDS);
      } catch (TimeoutException _) {
        wrong = "no answer within " + LOOK_LIMIT.toSeconds() + " s";
      } catch (ExecutionException e) {
        throw new IllegalStateException(e);
      }
      EnvironmentException.refuse(
          !wrong.isEmpty(), "the endpoint " + look.getKey() + " cannot be reached: " + wrong);
    }
  }

  @Override
  public List<String> nodes() {
    return List.copyOf(nodes.keySet());
  }

  @Override
  public boolean ours() {
    return false;
  }

  @Override
  public boolean reachesPeers() {
    return false;
  }

  /** Only their client programs are bounded. */
  @Override
  protected List<WatchedNode> watched() {
    return nodes().stream()
        .map(node ->
            new WatchedNode(node, Bounds.of(system), Set.of(address(node)), Optional.empty()))
        .toList();
  }

  @Override
  public void start(Consumer<String> done) {
    done.accept("");
  }

  @Override
  protected Supplier<NodeStatus> question(String node) {
    Endpoint endpoint = Arguments.found(nodes.get(node), "no such node: " + node);
    return () -> system.probe().statusOf(endpoint.host(), endpoint.port());
  }

  /** Heals what it can. The nodes keep running. */
  @Override
  public void close() {
    dispatcher.close();
    List<StillBroken> broken = commands.healRemaining();
    if (!broken.isEmpty()) {
      left.accept(broken);
    }
    stopWatching();
    proxy().close();
    run.close();
  }
}
