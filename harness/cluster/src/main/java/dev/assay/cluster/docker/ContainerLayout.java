package dev.assay.cluster.docker;

import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.LogConfig;
import com.github.dockerjava.api.model.Network.Ipam;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports.Binding;
import com.github.dockerjava.api.model.Volume;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.Ports;
import dev.assay.cluster.assertion.AssertionFile;
import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.node.NodeDevices;
import dev.assay.cluster.node.NodeUser;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.Route;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A run's resources in the engine and on the host: network, images, ports and proxy. */
record ContainerLayout(
    ContainerEngine engine,
    Map<Image, String> images,
    RunNetwork addresses,
    Map<String, String> labels,
    Ports ports,
    Map<String, Integer> published,
    List<PlannedNode> plans,
    LinkProxy proxy,
    RunRecord run)
    implements NodeContainers {
  private static final Logger LOG = LoggerFactory.getLogger(ContainerLayout.class);

  static ContainerLayout of(
      Topology topology,
      Path folder,
      ContainerEngine engine,
      Map<Image, String> images,
      RunRecord run)
      throws IOException {
    Map<String, String> labels = ContainerReaper.labels(run.mark());
    RunNetwork addresses = RunNetwork.create(engine, "assay-" + run.mark(), labels);
    Ports ports = Ports.anywhere();
    try {
      List<PlannedNode> plans =
          PlannedNode.addressed(topology, folder.resolve("nodes"), addresses::of);
      Map<String, Integer> published = new TreeMap<>();
      List<Route> routes = new ArrayList<>();
      for (PlannedNode plan : plans) {
        int port = ports.take();
        published.put(plan.name(), port);
        routes.add(Route.ofClients(plan.name(), "127.0.0.1", port));
      }
      LinkProxy proxy = LinkProxy.open(routes);
      return new ContainerLayout(
          engine, images, addresses, labels, ports, published, plans, proxy, run);
    } catch (IOException e) {
      ports.close();
      ContainerReaper.removeNetwork(engine, addresses.network());
      throw e;
    }
  }

  @Override
  public ContainerNode node(
      PlannedNode node, NodePlan first, NodeDevices devices, Consumer<NodeEvent> events) {
    int port = published.getOrDefault(node.name(), 0);
    return new ContainerNode(
        engine,
        node,
        first,
        port,
        ports,
        (made, at) -> make(node.server(), made, at, devices),
        events);
  }

  /**
   * Creates a container. By default it runs as the harness's user, who thus owns the node's files.
   */
  private String make(ServerDefinition server, NodePlan plan, int port, NodeDevices devices)
      throws IOException {
    Abilities.Containers launcher = server.ability(Abilities.Containers.class).orElseThrow();
    Command command = devices.configure(plan.name(), () -> launcher.commandInImage(plan));
    NodeUser user = devices.users().get(plan.name());
    String image = server.image(plan.settings()).map(images::get).orElseThrow();
    String folder = plan.folder().toString();
    String owner =
        Files.getAttribute(plan.folder(), "unix:uid")
            + ":"
            + Files.getAttribute(plan.folder(), "unix:gid");
    Map<String, String> environment =
        AssertionFile.environment(plan.folder(), command.environment());
    environment.putAll(devices.clocks().environment(plan.name(), command.words()));
    ExposedPort inside = ExposedPort.tcp(plan.clientPort());
    HostConfig host =
        HostConfig.newHostConfig()
            .withBinds(binds(folder, launcher, devices.clocks(), user))
            .withPortBindings(new PortBinding(Binding.bindIpAndPort("127.0.0.1", port), inside))
            .withNetworkMode(addresses.network())
            .withLogConfig(new LogConfig(LogConfig.LoggingType.NONE));
    return engine.ask(client ->
        running(client.createContainerCmd(image), launcher, command.words())
            .withName("assay-" + run.mark() + "-" + plan.name())
            .withEnv(
                environment.entrySet().stream()
                    .map(entry -> entry.getKey() + "=" + entry.getValue())
                    .toList())
            .withWorkingDir(folder)
            .withUser(user == null ? owner : user.ids())
            .withLabels(labels)
            .withExposedPorts(inside)
            .withIpv4Address(String.valueOf(plan.hosts().get(plan.name())))
            .withHostConfig(host)
            .exec()
            .getId());
  }

  private static List<Bind> binds(
      String folder, Abilities.Containers launcher, NodeClocks clocks, @Nullable NodeUser user)
      throws IOException {
    List<Path> readOnly = new ArrayList<>(clocks.library().stream().toList());
    for (Path here : launcher.scriptFolder().stream().toList()) {
      readOnly.addAll(user == null ? List.of(here) : user.scripts(here));
    }
    List<Bind> binds = new ArrayList<>(List.of(new Bind(folder, new Volume(folder))));
    readOnly.forEach(path -> binds.add(new Bind("" + path, new Volume("" + path), AccessMode.ro)));
    return binds;
  }

  private static CreateContainerCmd running(
      CreateContainerCmd create, Abilities.Containers launcher, List<String> words) {
    return launcher.scriptFolder().isEmpty()
        ? create.withCmd(words)
        : create.withEntrypoint(words.getFirst()).withCmd(words.subList(1, words.size()));
  }

  /** Removes the run's containers and network; the reaper handles any leftovers. */
  @Override
  public void close(Collection<ContainerNode> nodes) {
    try {
      Parallel.each(
          nodes.stream().flatMap(node -> node.container().stream()).toList(),
          container -> ContainerReaper.remove(engine, container));
      ContainerReaper.removeNetwork(engine, addresses.network());
      run.close();
    } catch (IOException e) {
      LOG.warn("cannot remove containers: {}", e.toString());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } finally {
      proxy.close();
      ports.close();
      engine.close();
    }
  }

  /**
   * The run's own network: its id, and the first three octets of its addresses. They are private
   * ones, without which some servers do not start.
   */
  record RunNetwork(String network, String prefix) {
    /**
     * A VPN may route a whole private range. The last one is for carriers, and counts as private.
     */
    private static final List<String> RANGES = List.of("10.198", "172.28", "192.168", "100.98");

    private static final int SUBNETS = 128;
    private static final int FIRST_NODE = 10;

    /** Uses the first subnet that no route or network has, searching from a pid-based offset. */
    static RunNetwork create(ContainerEngine engine, String name, Map<String, String> labels)
        throws IOException {
      for (String prefix : unrouted(routes(), ProcessHandle.current().pid())) {
        try {
          return new RunNetwork(create(engine, name, labels, prefix), prefix);
        } catch (IOException e) {
          if (!String.valueOf(e.getMessage()).contains("overlaps")) {
            throw e;
          }
        }
      }
      throw new IOException("cannot create a Docker network: all address ranges are in use");
    }

    private static List<String> routes() throws IOException {
      Path table = Path.of("/proc/net/route");
      return Files.exists(table) ? Files.readAllLines(table) : List.of();
    }

    /** A bridge would take over this machine's route to its subnet. */
    static List<String> unrouted(List<String> routes, long offset) {
      return RANGES.stream()
          .flatMap(range ->
              IntStream.range(0, SUBNETS)
                  .mapToObj(at -> range + "." + (SUBNETS + (offset + at) % SUBNETS)))
          .filter(prefix -> routes.stream().skip(1).noneMatch(route -> overlaps(route, prefix)))
          .toList();
    }

    /** A route's addresses are hexadecimal, with the first octet last. */
    private static boolean overlaps(String route, String prefix) {
      String[] fields = route.split("\\s+", -1);
      int mask = Integer.reverseBytes(Integer.parseUnsignedInt(fields[7], 16)) & 0xffffff00;
      int target = Integer.reverseBytes(Integer.parseUnsignedInt(fields[1], 16));
      int own = ByteBuffer.wrap(InetAddress.ofLiteral(prefix + ".0").getAddress()).getInt();
      // A VPN replaces the default route by two halves.
      return Integer.bitCount(mask) > 1 && (own & mask) == (target & mask);
    }

    private static String create(
        ContainerEngine engine, String name, Map<String, String> labels, String prefix)
        throws IOException {
      Ipam.Config range = new Ipam.Config().withSubnet(prefix + ".0/24").withGateway(prefix + ".1");
      return engine.ask(client ->
          client
              .createNetworkCmd()
              .withName(name)
              .withDriver("bridge")
              .withIpam(new Ipam().withConfig(range))
              .withLabels(labels)
              .exec()
              .getId());
    }

    /** The address of a node, numbered from 1. */
    String of(int number) {
      return prefix + "." + (FIRST_NODE + number);
    }
  }
}
