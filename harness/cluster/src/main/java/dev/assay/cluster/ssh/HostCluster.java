package dev.assay.cluster.ssh;

import dev.assay.checker.history.Disconnection;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.bounds.WatchedNode;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.node.StartedCluster;
import dev.assay.cluster.packet.HostStack;
import dev.assay.cluster.packet.NetworkFaults;
import dev.assay.cluster.packet.NodeNetworks;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.Route;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.HostClock;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.Topology;
import dev.assay.history.fault.FaultKind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A cluster with one node on each host. Clients reach the nodes through the proxy and tunnels. */
public final class HostCluster extends StartedCluster<RemoteNode> {
  private static final Logger LOG = LoggerFactory.getLogger(HostCluster.class);

  private static final int USUAL_SSH_PORT = 22;
  private static final long ASSERTIONS_SECONDS = 4;

  private final Map<String, Tunnel> tunnels;
  private final NodeNetworks network;
  private volatile boolean closed;
  private boolean kill;

  /** The parts of a cluster that exist before its proxy. */
  private record Layout(
      List<HostConnection> hosts,
      List<PlannedNode> plans,
      Map<String, Shipment> shipments,
      Map<String, Tunnel> tunnels,
      Consumer<String> user) {
    HostConnection host(PlannedNode node) {
      return hosts.get(plans.indexOf(node));
    }

    Shipment shipment(PlannedNode node) {
      return Objects.requireNonNull(shipments.get(node.group().name()));
    }

    int tunnel(String node) {
      return Objects.requireNonNull(tunnels.get(node)).port();
    }

    List<Route> routes() {
      return plans.stream()
          .map(PlannedNode::name)
          .map(node -> Route.ofClients(node, "127.0.0.1", tunnel(node)))
          .toList();
    }
  }

  private HostCluster(Topology topology, Layout layout) throws IOException {
    super(topology, LinkProxy.open(layout.routes()));
    this.tunnels = layout.tunnels();
    RemoteNode.Peers peers = new RemoteNode.Peers(this::tell, this::majorityRuns, layout.user());
    for (PlannedNode plan : layout.plans()) {
      int tunnel = layout.tunnel(plan.name());
      nodes.put(
          plan.name(),
          new RemoteNode(layout.host(plan), plan, layout.shipment(plan), tunnel, peers));
    }
    Set<ActionKind> ofNodes =
        new TreeSet<>(layout.hosts().getFirst().facts.capabilities().actions());
    ofNodes.removeAll(ActionKind.on(FaultKind.Track.NETWORK));
    this.network = new NodeNetworks(nodes);
    NetworkFaults links = new NetworkFaults(network, proxy(), LinkFaults.KINDS, true);
    dispatcher.add(List.of(new HostFaults(nodes, ofNodes), links));
  }

  /**
   * Copies what the system needs, and lays out a node on each host. Starts nothing yet.
   *
   * @param user receives warnings about what the run cannot protect
   * @throws IllegalArgumentException if the system rejects the settings
   * @throws EnvironmentException if a host cannot run its node
   */
  public static HostCluster open(
      Topology topology,
      List<Host> names,
      Path runFolder,
      Set<ActionKind> planned,
      Consumer<String> user)
      throws IOException, InterruptedException {
    String missing = topology.missing();
    EnvironmentException.refuse(!missing.isEmpty(), missing);
    List<HostConnection> hosts = Hosts.connect(names);
    for (HostConnection host : hosts) {
      host.requireClosedPorts();
      host.warn(host.facts.warning(), user);
    }
    Path parent = runFolder.toAbsolutePath().normalize().resolve("nodes");
    List<PlannedNode> plans =
        PlannedNode.addressed(topology, parent, n -> hosts.get(n - 1).survey.address());
    Map<String, Shipment> shipments = new TreeMap<>();
    for (PlannedNode node : plans) {
      if (node.plan().number() == 1) {
        shipments.put(
            node.group().name(),
            shipment(node.server(), node.plan(), node.first(planned).settings()));
      }
    }
    Layout layout = new Layout(hosts, plans, shipments, new ConcurrentHashMap<>(), user);
    HostCluster cluster = null;
    try {
      connect(layout, planned);
      cluster = new HostCluster(topology, layout);
      cluster.prepare(layout, planned);
      return cluster;
    } catch (IOException | InterruptedException | RuntimeException e) {
      if (cluster != null) {
        cluster.close();
      }
      layout.tunnels().values().forEach(Tunnel::close);
      throw e;
    }
  }

  /** The folder in which a description's command starts; null for a built-in system. */
  private static @Nullable String descriptionFolder(ServerDefinition server, NodePlan plan) {
    return server.launcher().command(plan).environment().get("ASSAY_HERE");
  }

  private static Shipment shipment(
      ServerDefinition server, NodePlan plan, Map<String, String> first)
      throws IOException, InterruptedException {
    Shipment shipment = new Shipment();
    Path nodes = plan.folder().resolveSibling("");
    String here = descriptionFolder(server, plan);
    if (here != null) {
      shipment.addFolder(
          Path.of(here),
          file -> nodes.startsWith(file) || ("" + file.getFileName()).matches("\\..*|results"));
    }
    for (Path program : server.launcher().programs()) {
      shipment.addProgram(program);
    }
    for (Map<String, String> version : Stream.of(plan.settings(), first).distinct().toList()) {
      shipment.addCommand(server.launcher().command(plan.withSettings(version)).words(), nodes);
    }
    return shipment;
  }

  private static void connect(Layout layout, Set<ActionKind> planned)
      throws IOException, InterruptedException {
    Parallel.each(
        layout.plans(),
        plan -> {
          HostConnection host = layout.host(plan);
          host.requireFree(plan.plan());
          host.copy(layout.shipment(plan));
          host.requireLoadable(layout.shipment(plan), layout.user());
          HostClock.write(plan.plan().folder(), host.clockOffset());
          layout.tunnels().put(plan.name(), new Tunnel(host, plan.plan().clientPort()));
        });
    if (planned.stream().anyMatch(ActionKind.on(FaultKind.Track.NETWORK)::contains)) {
      Optional<EnvironmentException> problem =
          Hosts.unreachable(layout.hosts()).values().stream().findAny();
      if (problem.isPresent()) {
        throw problem.get();
      }
    }
  }

  private void prepare(Layout layout, Set<ActionKind> planned)
      throws IOException, InterruptedException {
    PlannedNode first = layout.plans().getFirst();
    boolean direct = descriptionFolder(first.server(), first.plan()) != null;
    Parallel.each(
        layout.plans(),
        plan -> {
          RemoteNode node = node(plan.name());
          ServerDefinition server = node.server();
          Set<String> bundles = new TreeSet<>(node.host.own);
          layout.shipment(plan).bundles().forEach(bundle -> bundles.add(bundle.checksum()));
          node.host.channel.serve(HarnessCalls.class, node);
          node.host.open(
              new AgentCalls.Order(
                  node.planOnHost(plan.group().settings()),
                  planned,
                  access(layout, plan, direct),
                  bundles,
                  server.claims(),
                  server.probe().answersAlone(),
                  server.launcher().inheritsEnvironment(),
                  server.upgrade(),
                  Bounds.of(server),
                  server.ability(Abilities.User.class).orElse(null)));
          node.host.onLoss(why -> lost(node, why, node.host.silent()));
        });
    network.applyAll();
  }

  /** Admits the run's hosts to a node, and the harness if hooks may need a direct route. */
  private static HostStack.Access access(Layout layout, PlannedNode node, boolean direct)
      throws IOException, InterruptedException {
    NodePlan plan = node.plan();
    Set<Integer> sshPorts = new TreeSet<>(Set.of(USUAL_SSH_PORT));
    Set<String> admitted = new TreeSet<>();
    for (HostConnection each : layout.hosts()) {
      sshPorts.add(each.survey.sshPort());
      admitted.add(each.survey.address());
      admitted.addAll(each.facts.addresses());
    }
    HostConnection host = layout.host(node);
    String address = host.survey.address();
    if (direct) {
      PortTrial.source(host, plan.clientPort(), address, plan.clientPort())
          .ifPresent(admitted::add);
    }
    Set<Integer> ports = new TreeSet<>(plan.listen().values());
    ports.add(plan.clientPort());
    return new HostStack.Access(address, ports, admitted, sshPorts);
  }

  private void lost(RemoteNode node, String why, Duration since) {
    if (!closed) {
      String detail = Disconnection.detail(node.host.host().name(), why, since.toMillis());
      tell(new NodeEvent(node.name(), Disconnection.EVENT, false, detail));
    }
  }

  private boolean majorityRuns(RemoteNode member) {
    List<RemoteNode> group =
        member.groupAmong(nodes.values()).stream().filter(node -> votes(node.name())).toList();
    long up = group.stream().filter(node -> node.runs() || node.healing.get() > 0).count();
    return 2 * up > group.size();
  }

  /** The agent on its host watches it. */
  @Override
  protected Optional<WatchedNode.Local> local(RemoteNode node) {
    return Optional.empty();
  }

  @Override
  public void skipShutdown() {
    kill = true;
  }

  /** A host that has failed must not hold up the driver. */
  @Override
  public void finishAssertions() {
    FutureTask<Boolean> all =
        new FutureTask<>(() -> {
          Parallel.each(nodes.values(), node -> node.host.agent.finishAssertions());
          return true;
        });
    Thread.ofPlatform().name("assertions").daemon().start(all);
    try {
      var _ = all.get(ASSERTIONS_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("cannot read the last assertions of the hosts: {}", e.toString());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    closed = true;
    dispatcher.close();
    stopWatching();
    proxy().close();
    try {
      Parallel.each(nodes.values(), node -> node.host.stop(kill));
    } catch (IOException e) {
      LOG.warn("cannot stop the nodes cleanly: {}", e.toString());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      tunnels.values().forEach(Tunnel::close);
    }
  }
}
