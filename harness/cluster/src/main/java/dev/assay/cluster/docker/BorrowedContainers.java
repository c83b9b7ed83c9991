package dev.assay.cluster.docker;

import com.github.dockerjava.api.command.InspectContainerResponse;
import com.github.dockerjava.api.model.ContainerNetwork;
import com.github.dockerjava.api.model.Network;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.Ports;
import dev.assay.cluster.docker.ContainerLayout.RunNetwork;
import dev.assay.cluster.node.NodeDevices;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.Route;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.core.run.Arguments;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The user's containers, borrowed for one run. The engine may change a container's address at each
 * start, and a peer that cached the old one would look broken. So nodes without fixed addresses
 * move to the run's own network, keeping their aliases, and move back afterwards.
 */
final class BorrowedContainers implements NodeContainers {
  private static final Logger LOG = LoggerFactory.getLogger(BorrowedContainers.class);
  private static final int STOP_SECONDS = 10;

  private final ContainerEngine engine;
  private final UsersContainers users;
  private final List<PlannedNode> plans = new ArrayList<>();
  private final Ports ports = Ports.anywhere();

  /** The undo action of each step, newest first. */
  private final Deque<Undo> undo = new ArrayDeque<>();

  private final LinkProxy proxy;

  /** A proxy without faults, for status queries to the nodes via 127.0.0.1. */
  private final LinkProxy direct;

  interface Undo {
    void run() throws IOException, InterruptedException;
  }

  /** Stops the containers, or restores them on failure. {@code last} runs after their return. */
  BorrowedContainers(Topology topology, UsersContainers users, Path folder, Undo last)
      throws IOException, InterruptedException {
    this.users = users;
    engine = ContainerEngine.open();
    undo.push(last);
    undo.push(engine::close);
    undo.push(ports::close);
    try {
      RunRecord run = RunRecord.open(folder);
      undo.push(run::close);
      List<String> addresses = stopped(run.mark());
      List<Route> routes = new ArrayList<>();
      for (PlannedNode node :
          PlannedNode.addressed(topology, folder.resolve("nodes"), n -> addresses.get(n - 1))) {
        NodePlan plan = node.plan().withSettings(Map.of()).withClientPort(users.clientPort());
        plans.add(new PlannedNode(node.group(), plan));
        routes.add(
            Route.ofClients(plan.name(), addresses.get(plan.number() - 1), users.clientPort()));
      }
      proxy = LinkProxy.open(routes);
      undo.push(proxy::close);
      direct = LinkProxy.open(routes);
      undo.push(direct::close);
      undo.push(this::stop);
    } catch (IOException | InterruptedException | RuntimeException failed) {
      close(List.of());
      throw failed;
    }
  }

  /** Stops the nodes, and returns the addresses that they will have from now on. */
  private List<String> stopped(String mark) throws IOException, InterruptedException {
    List<ContainerNetwork> places = new ArrayList<>();
    for (String id : users.ids()) {
      places.add(place(id));
    }
    Arguments.refuse(
        places.stream().map(ContainerNetwork::getNetworkID).distinct().count() > 1,
        "the containers are on different networks: put them on the same network");
    undo.push(() -> Parallel.each(users.ids(), this::start));
    stop();
    if (places.stream().allMatch(BorrowedContainers::fixed)) {
      return places.stream().map(ContainerNetwork::getIpAddress).toList();
    }
    String theirs = Objects.requireNonNull(places.getFirst().getNetworkID());
    RunNetwork own = RunNetwork.create(engine, "assay-" + mark, ContainerReaper.labels(mark));
    undo.push(() -> ContainerReaper.removeNetwork(engine, own.network()));
    for (int at = 0; at < places.size(); at++) {
      String id = users.ids().get(at);
      ContainerNetwork place = places.get(at);
      ContainerReaper.disconnect(engine, id, theirs);
      undo.push(() -> connect(id, theirs, named(place).withIpamConfig(place.getIpamConfig())));
      join(id, own, at + 1, place);
    }
    bringNeighbours(theirs, own);
    return IntStream.rangeClosed(1, places.size()).mapToObj(own::of).toList();
  }

  private ContainerNetwork place(String id) throws IOException {
    InspectContainerResponse seen = engine.inspect(id);
    Map<String, ContainerNetwork> networks = seen.getNetworkSettings().getNetworks();
    String policy = seen.getHostConfig().getRestartPolicy().getName();
    String container = "the container " + seen.getName().replaceFirst("^/", "");
    Arguments.refuse(
        networks.size() != 1 || networks.containsKey("host") || networks.containsKey("none"),
        container + " must be on exactly one bridge network, so that Assay can cut its links");
    Arguments.refuse(
        Boolean.TRUE.equals(seen.getHostConfig().getAutoRemove())
            || !Set.of("", "no").contains(policy),
        container
            + " must stay down when killed, until Assay restarts it: turn off its restart"
            + " policy and automatic removal");
    return networks.values().iterator().next();
  }

  private static boolean fixed(ContainerNetwork place) {
    return place.getIpamConfig() != null
        && Objects.equals(place.getIpamConfig().getIpv4Address(), place.getIpAddress());
  }

  /** Keeps the other containers of a user-defined network, such as a database, reachable. */
  private void bringNeighbours(String network, RunNetwork own) throws IOException {
    Network theirs = engine.network(network);
    if (theirs.getName().equals("bridge")) {
      return;
    }
    int number = users.ids().size();
    for (String id : theirs.getContainers().keySet()) {
      Map<String, ContainerNetwork> places = engine.inspect(id).getNetworkSettings().getNetworks();
      join(id, own, ++number, places.getOrDefault(theirs.getName(), new ContainerNetwork()));
    }
  }

  private void join(String id, RunNetwork own, int number, ContainerNetwork before)
      throws IOException {
    connect(
        id,
        own.network(),
        named(before).withIpamConfig(new ContainerNetwork.Ipam().withIpv4Address(own.of(number))));
    undo.push(() -> ContainerReaper.disconnect(engine, id, own.network()));
  }

  private static ContainerNetwork named(ContainerNetwork before) {
    return new ContainerNetwork().withAliases(before.getAliases());
  }

  private void connect(String id, String network, ContainerNetwork place) throws IOException {
    engine.run(client ->
        client
            .connectToNetworkCmd()
            .withContainerId(id)
            .withNetworkId(network)
            .withContainerNetwork(place));
  }

  private void start(String id) throws IOException {
    if (!engine.runs(id)) {
      engine.run(client -> client.startContainerCmd(id));
    }
  }

  private void stop() throws IOException, InterruptedException {
    Parallel.each(
        users.ids(),
        id -> {
          if (engine.runs(id)) {
            engine.run(client -> client.stopContainerCmd(id).withTimeout(STOP_SECONDS));
          }
        });
  }

  @Override
  public ContainerEngine engine() {
    return engine;
  }

  @Override
  public LinkProxy proxy() {
    return proxy;
  }

  @Override
  public List<PlannedNode> plans() {
    return plans;
  }

  @Override
  public ContainerNode node(
      PlannedNode node, NodePlan first, NodeDevices devices, Consumer<NodeEvent> events) {
    NodePlan plan = node.plan();
    int port = direct.clientPort(plan.name());
    return new ContainerNode(
        engine, node, plan, port, ports, (_, _) -> users.ids().get(plan.number() - 1), events);
  }

  /** Returns the containers to the user: running, on their original network. */
  @Override
  public void close(Collection<ContainerNode> nodes) {
    boolean interrupted = Thread.interrupted();
    while (!undo.isEmpty()) {
      try {
        undo.pop().run();
      } catch (IOException failed) {
        LOG.warn("cannot restore a container to its state before the run: {}", failed.toString());
      } catch (InterruptedException _) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
