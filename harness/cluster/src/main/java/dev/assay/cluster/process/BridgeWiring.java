package dev.assay.cluster.process;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.client.PrivateNetworks;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.linux.KernelSocket;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.cluster.linux.TemporaryFolders;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.packet.NetworkFaults;
import dev.assay.cluster.packet.NetworkedNode;
import dev.assay.cluster.packet.NodeNetworks;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.Route;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A network namespace for each node, on a bridge in the namespace of this process, which must run
 * in a {@link Sandbox}. A sleeping process holds each namespace, so that its address and its packet
 * rules outlast restarts. The kernel removes all of it when the sandbox ends, and {@link
 * SandboxReset} between two runs.
 */
final class BridgeWiring implements Wiring, PrivateNetworks {
  private static final String SUBNET = "10.77.0.";
  private static final int FIRST_HOST = 10;
  private static final String BRIDGE = "assay0";
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** Ports on 127.0.0.1 for status queries to the nodes. No fault affects them. */
  private final LinkProxy status;

  private final LinkProxy proxy;
  private final List<PlannedNode> planned;
  private final Sandbox.Owner owner;
  private final TemporaryFolders temporary;

  private final Map<String, Long> holders = new TreeMap<>();
  private @Nullable NodeNetworks network;

  BridgeWiring(Topology topology, Path parent, Sandbox.Owner owner, TemporaryFolders temporary)
      throws IOException, InterruptedException {
    this.owner = owner;
    this.temporary = temporary;
    this.planned =
        PlannedNode.addressed(topology, parent, number -> SUBNET + (FIRST_HOST + number));
    List<NodePlan> plans = planned.stream().map(PlannedNode::plan).toList();
    connect(plans);
    StringBuilder hosts = new StringBuilder("127.0.0.1 localhost " + Sandbox.hostName() + "\n");
    List<Route> routes = new ArrayList<>();
    for (NodePlan plan : plans) {
      hosts.append(plan.listenHost() + " " + plan.name() + "\n");
      routes.add(Route.ofClients(plan.name(), plan.listenHost(), plan.clientPort()));
    }
    Path file = Files.writeString(parent.resolveSibling("hosts"), hosts);
    Files.setAttribute(file, "unix:mode", 0644);
    var _ = Program.run("", List.of("mount", "--bind", file.toString(), "/etc/hosts"));
    this.status = LinkProxy.open(routes);
    this.proxy = LinkProxy.open(routes);
  }

  private void connect(List<NodePlan> plans) throws IOException, InterruptedException {
    String ip = Program.path("ip");
    StringBuilder commands = new StringBuilder("link add " + BRIDGE + " type bridge\n");
    commands.append(up(BRIDGE, SUBNET + 1));
    List<Long> pids = Parallel.map(plans, plan -> hold(plan.name()));
    for (NodePlan plan : plans) {
      holders.put(plan.name(), pids.get(holders.size()));
      commands.append(
          "link add node%d master %s up type veth peer eth0 netns %d\n"
              .formatted(holders.size(), BRIDGE, holder(plan.name())));
    }
    var _ = Program.run(commands.toString(), List.of(ip, "-batch", "-"));
    Parallel.each(
        plans,
        plan -> {
          String own = up("eth0", plan.listenHost()) + "route add 224.0.0.0/4 dev eth0\n";
          String pid = Long.toString(holder(plan.name()));
          var _ = Program.run(own, List.of("nsenter", "-t", pid, "-n", ip, "-batch", "-"));
        });
  }

  /** Disables IPv6 addresses, which would be a path around the packet rules. */
  private static String up(String device, String address) {
    return "link set lo up\nlink set %1$s addrgenmode none\n".formatted(device)
        + "address add %2$s/24 brd + dev %1$s\nlink set %1$s up\n".formatted(device, address);
  }

  private static long hold(String name) throws IOException, InterruptedException {
    String script = "hostname \"$0\" && exec sleep 2147483647";
    Process holder =
        new ProcessBuilder("unshare", "-n", "-u", "sh", "-c", script, name)
            .redirectErrorStream(true)
            .start();
    Deadline.Condition ready = () -> ProcessTable.command(holder.pid()).indexOf("sleep") == 0;
    if (!Deadline.in(LIMIT).poll(() -> !holder.isAlive() || ready.holds()) || !holder.isAlive()) {
      holder.toHandle().destroyForcibly();
      String said = new String(holder.getInputStream().readNBytes(200), StandardCharsets.UTF_8);
      throw new EnvironmentException(
          "cannot create a network namespace for " + name + ": " + said.strip());
    }
    return holder.pid();
  }

  private long holder(String name) {
    return Objects.requireNonNull(holders.get(name));
  }

  @Override
  public LinkProxy proxy() {
    return proxy;
  }

  @Override
  public List<PlannedNode> nodes() {
    return planned;
  }

  @Override
  public Sandbox.Owner owner() {
    return owner;
  }

  /** Servers get their user's ids back: some refuse to run as root, and none may change rules. */
  @Override
  public List<String> starting(NodePlan plan) throws IOException {
    List<String> words =
        new ArrayList<>(List.of("nsenter", "-t", "" + holder(plan.name()), "-n", "-u"));
    words.addAll(temporary.entering(plan.folder(), plan.clientPort()));
    words.addAll(owner.restoring());
    return words;
  }

  @Override
  public void lostPower(NodePlan plan) {
    temporary.lostPower(plan.folder());
  }

  @Override
  public NodePlan statusPlan(NodePlan plan) {
    return plan.withClientPort(status.clientPort(plan.name()));
  }

  @Override
  public boolean listens(PlannedNode node) {
    return node.server().launcher().ports().client().isPresent() || Wiring.super.listens(node);
  }

  @Override
  public OptionalLong namespace(NodePlan plan) {
    return OptionalLong.of(holder(plan.name()));
  }

  @Override
  public Optional<PrivateNetworks> privateNetworks() {
    return Optional.of(this);
  }

  /** An address on the loopback device makes its whole subnet local. */
  @Override
  public long create() throws IOException, InterruptedException {
    long pid = hold("client");
    var _ =
        Program.run(
            "link set lo up\naddress add " + SUBNET + "1/24 dev lo\n",
            List.of("nsenter", "-t", "" + pid, "-n", Program.path("ip"), "-batch", "-"));
    return pid;
  }

  /** The planned ports of all nodes, those that they have opened besides, and the proxies'. */
  @Override
  public Set<InetSocketAddress> targets() throws IOException {
    Set<InetSocketAddress> targets = new HashSet<>();
    for (PlannedNode node : planned) {
      NodePlan plan = node.plan();
      Set<Integer> ports = new TreeSet<>(plan.listen().values());
      ports.add(plan.clientPort());
      for (KernelSocket.Inet socket : SocketTable.servers(holder(plan.name()))) {
        int port = socket.local().getPort();
        if (!socket.tcp() && port == plan.clientPort() && !listensOnTcp(plan)) {
          return Set.of();
        }
        if (socket.tcp() && !socket.local().getAddress().isLoopbackAddress()) {
          ports.add(port);
        }
      }
      ports.forEach(port -> targets.add(address(plan.listenHost(), port)));
      targets.add(address("127.0.0.1", status.clientPort(plan.name())));
      targets.add(address("127.0.0.1", proxy.clientPort(plan.name())));
    }
    return Collections.unmodifiableSet(targets);
  }

  private boolean listensOnTcp(NodePlan plan) throws IOException {
    return SocketTable.listens(holder(plan.name()), plan.clientPort());
  }

  private static InetSocketAddress address(String host, int port) {
    return new InetSocketAddress(InetAddress.ofLiteral(host), port);
  }

  private record Member(String name, String address, OptionalLong namespace, NodeProcess process)
      implements NetworkedNode {
    @Override
    public boolean runs() {
      return process.running().isPresent();
    }
  }

  @Override
  public FaultFamily linkFaults(Map<String, NodeProcess> nodes, Consumer<String> ask)
      throws IOException, InterruptedException {
    Map<String, Member> members = new TreeMap<>();
    nodes.forEach((name, node) ->
        members.put(
            name,
            new Member(name, node.statusPlan().listenHost(), OptionalLong.of(holder(name)), node)));
    network = new NodeNetworks(members);
    network.applyAll();
    return new NetworkFaults(network, proxy, LinkFaults.KINDS, true);
  }

  @Override
  public void close() {
    if (network != null) {
      network.close();
    }
    proxy.close();
    status.close();
    temporary.close();
  }
}
