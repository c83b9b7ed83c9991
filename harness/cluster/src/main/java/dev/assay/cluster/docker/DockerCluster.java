package dev.assay.cluster.docker;

import com.github.dockerjava.api.command.UpdateContainerCmd;
import com.sun.security.auth.module.UnixSystem;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.bounds.WatchedNode;
import dev.assay.cluster.client.ClientFaults;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.FaultyNode.Life;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.cluster.fault.ProcessControl;
import dev.assay.cluster.linux.Cgroup;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.linux.Signal;
import dev.assay.cluster.node.NodeDevices;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.node.StartedCluster;
import dev.assay.cluster.packet.NetworkFaults;
import dev.assay.cluster.packet.NodeNetworks;
import dev.assay.cluster.packet.PacketRules;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.cluster.resource.ResourceLimiter;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster whose nodes are local containers. Each has a folder {@code nodes/<name>} in the run's
 * folder, with its {@code server.log}, and keeps its address and port for the whole run.
 */
public final class DockerCluster extends StartedCluster<ContainerNode> {
  private static final Logger LOG = LoggerFactory.getLogger(DockerCluster.class);

  private final NodeContainers layout;
  private final NodeNetworks network;
  private final NodeDevices devices;

  private DockerCluster(
      Topology topology,
      NodeContainers layout,
      NodeDevices devices,
      Set<ActionKind> planned,
      Optional<RunRecord> run)
      throws IOException {
    super(topology, layout.proxy());
    this.layout = layout;
    this.devices = devices;
    for (PlannedNode node : layout.plans()) {
      nodes.put(node.name(), layout.node(node, node.first(planned), devices, this::tell));
    }
    this.network = new NodeNetworks(nodes);
    ContainerEngine engine = layout.engine();
    List<FaultFamily> families =
        nodeFaults(
            new NodeFaults(nodes, new ContainerControl(engine)),
            devices,
            Optional.of(new ContainerLimiter(engine, nodes)));
    Set<ActionKind> kinds = new TreeSet<>(capabilities().actions());
    kinds.retainAll(LinkFaults.KINDS);
    families.add(
        new NetworkFaults(network, layout.proxy(), kinds, layout instanceof ContainerLayout));
    dispatcher.add(families);
    hostClients(new ClientFaults.Hosting(topology.clientsFollowLeader(), Optional.empty(), run));
  }

  /**
   * Lays out a cluster, creating the run's folder and the image if necessary. Starts nothing yet.
   *
   * @param planned the action kinds that the run will request
   * @throws dev.assay.cluster.EnvironmentException if there is no engine or no free port
   * @throws IOException if the folder cannot be written or the engine refuses
   */
  public static DockerCluster open(Topology topology, Path runFolder, Set<ActionKind> planned)
      throws IOException, InterruptedException {
    Path folder = runFolder.toAbsolutePath().normalize();
    Files.createDirectories(folder);
    ContainerEngine engine = ContainerEngine.open();
    Deque<Runnable> undo = new ArrayDeque<>(List.of(engine::close));
    try {
      Map<Image, String> images = images(engine, topology, planned, folder);
      RunRecord run = RunRecord.open(folder);
      undo.push(run::close);
      ContainerLayout layout = ContainerLayout.of(topology, folder, engine, images, run);
      undo.push(() -> layout.close(List.of()));
      NodeDevices devices =
          NodeDevices.open(planned, layout.plans(), run.mark(), new UnixSystem().getUid(), true);
      undo.push(devices.disks()::close);
      return new DockerCluster(topology, layout, devices, planned, Optional.of(run));
    } catch (IOException e) {
      undo.forEach(Runnable::run);
      throw e;
    }
  }

  /**
   * Stops the user's containers and controls them until the cluster is closed. Throws {@code
   * IllegalArgumentException} with the reason if faults could not work on them.
   */
  public static DockerCluster borrow(Topology topology, UsersContainers users, Path runFolder)
      throws IOException, InterruptedException {
    return borrow(topology, users, runFolder, () -> {});
  }

  static DockerCluster borrow(
      Topology topology, UsersContainers users, Path runFolder, BorrowedContainers.Undo last)
      throws IOException, InterruptedException {
    BorrowedContainers borrowed =
        new BorrowedContainers(topology, users, runFolder.toAbsolutePath(), last);
    try {
      return new DockerCluster(topology, borrowed, NodeDevices.none(), Set.of(), Optional.empty());
    } catch (IOException | RuntimeException failed) {
      borrowed.close(List.of());
      throw failed;
    }
  }

  /** The names of the nodes' images, both before and after an upgrade. */
  private static Map<Image, String> images(
      ContainerEngine engine, Topology topology, Set<ActionKind> planned, Path folder)
      throws IOException, InterruptedException {
    Map<Image, String> images = new HashMap<>();
    for (NodeGroup group : topology.groups()) {
      NodeVersions versions = NodeVersions.of(group);
      for (Map<String, String> each : List.of(versions.first(planned), versions.present())) {
        Image image = group.server().image(each).orElseThrow(() -> noImage(group.server(), each));
        if (!images.containsKey(image)) {
          images.put(image, ImageBuilder.ensure(engine, image, folder));
        }
      }
    }
    return images;
  }

  private static IOException noImage(ServerDefinition server, Map<String, String> settings) {
    String missing = server.launcher().missing(settings);
    return new EnvironmentException(
        missing.isEmpty()
            ? "the system " + server.name() + " has no container image: use --cluster process"
            : missing);
  }

  /** Reapplies the active link rules, since a restarted node has a new network namespace. */
  @Override
  protected void tell(NodeEvent event) {
    if (event.kind().equals("started") || event.kind().equals("died")) {
      try {
        network.apply(event.node());
      } catch (IOException e) {
        LOG.warn("cannot apply the packet rules of {}: {}", event.node(), e.toString());
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
    }
    super.tell(event);
  }

  /** A container's processes all descend from its first one. */
  @Override
  protected Optional<WatchedNode.Local> local(ContainerNode node) {
    List<Path> folders = List.of(node.statusPlan().folder());
    return Optional.of(new WatchedNode.Local(node, Set.of(), folders, Optional.empty()));
  }

  @Override
  public void close() {
    dispatcher.close();
    releaseClients();
    devices.clocks().close();
    nodes.values().forEach(ContainerNode::retire);
    layout.close(nodes.values());
    stopWatching();
    devices.disks().close();
    network.close();
  }

  /** The supported action kinds, and the reasons for the unsupported ones. */
  public static Capabilities capabilities() {
    try (ContainerEngine engine = ContainerEngine.open()) {
      return ofMachine().without(engine.ruledOut());
    } catch (IOException _) {
      // A missing engine is reported when a cluster is opened.
      return ofMachine();
    }
  }

  private static Capabilities ofMachine() {
    return ofNodes(NodeDisk.lack(true), Cgroup.lack())
        .and(ClientFaults.capabilities())
        .and(PacketRules.capabilities(List.of("unshare", "-n"), networkLacks()));
  }

  private static String networkLacks() {
    List<String> lacks = new ArrayList<>();
    if (new UnixSystem().getUid() != 0) {
      lacks.add("root privileges (to enter the network namespaces of nodes)");
    }
    if (!Program.isThere("nsenter") || !Program.isThere("unshare")) {
      lacks.add("the programs nsenter and unshare (package util-linux)");
    }
    if (!Program.isThere("iptables-restore")) {
      lacks.add("the program iptables-restore (package iptables)");
    }
    return lacks.isEmpty() ? "" : "it needs " + String.join(" and ", lacks);
  }

  /**
   * Sets limits through the engine, which reapplies them when a container restarts. The engine has
   * no value for unlimited memory.
   */
  private record ContainerLimiter(ContainerEngine engine, Map<String, ContainerNode> nodes)
      implements ResourceLimiter {
    private static final long PERIOD_MICROS = 100_000;
    private static final Duration DYING = Duration.ofSeconds(5);

    @Override
    public void cpu(String node, long percent) throws IOException {
      long quota = percent < 0 ? -1 : percent * PERIOD_MICROS / 100;
      update(node, DYING, command -> command.withCpuPeriod(PERIOD_MICROS).withCpuQuota(quota));
    }

    /**
     * The kernel refuses a limit below what it can reclaim, and the caller then tries a higher one.
     * So only the lifting of a limit is repeated.
     */
    @Override
    public void memory(String node, long bytes) throws IOException {
      long most = bytes < 0 ? Cgroup.PRACTICALLY_NONE : bytes;
      Duration patience = bytes < 0 ? DYING : Duration.ZERO;
      update(node, patience, command -> command.withMemory(most).withMemorySwap(most));
    }

    private void update(String node, Duration patience, UnaryOperator<UpdateContainerCmd> limits)
        throws IOException {
      ContainerNode one = nodes.get(node);
      String id = one == null ? "" : one.container().orElse("");
      if (id.isEmpty()) {
        throw new IOException(node + " has no container");
      }
      // The engine refuses updates while it has not yet noticed a container's death.
      Deadline deadline = Deadline.in(patience);
      try {
        var _ = Deadline.in(DYING.multipliedBy(2)).poll(() -> updated(id, limits, deadline));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("interrupted while setting the limits of " + node);
      }
    }

    private boolean updated(String id, UnaryOperator<UpdateContainerCmd> limits, Deadline deadline)
        throws IOException {
      try {
        engine.run(client -> limits.apply(client.updateContainerCmd(id)));
        return true;
      } catch (IOException refused) {
        if (deadline.passed()) {
          throw refused;
        }
        return false;
      }
    }
  }

  /** Sends SIGKILL and SIGTERM, and pauses through the engine's cgroup freezer. */
  private record ContainerControl(ContainerEngine engine) implements ProcessControl {

    private static String container(Life life) {
      return ((ContainerNode.Life) life).container();
    }

    private boolean paused(Life life) throws IOException {
      return Boolean.TRUE.equals(engine.inspect(container(life)).getState().getPaused());
    }

    @Override
    public void signal(Signal signal, Collection<? extends Life> lives)
        throws IOException, InterruptedException {
      Parallel.each(
          lives,
          life -> {
            boolean stop = signal == Signal.STOP;
            if (signal == Signal.KILL || signal == Signal.TERM) {
              end(life, "SIG" + signal);
            } else if (paused(life) != stop) {
              String id = container(life);
              engine.run(
                  client -> stop ? client.pauseContainerCmd(id) : client.unpauseContainerCmd(id));
            }
          });
    }

    @Override
    public boolean killWithoutWaiting(Life life) throws IOException, InterruptedException {
      if (life.pid() == 0) {
        return false;
      }
      for (ProcessState process : life.processes()) {
        var _ = Signal.KILL.to(process.pid());
      }
      var _ = Signal.KILL.to(life.pid());
      return true;
    }

    /** Ignores the refusal for a container that just exited; the caller sees its status. */
    private void end(Life life, String signal) throws IOException {
      try {
        engine.run(client -> client.killContainerCmd(container(life)).withSignal(signal));
      } catch (IOException refused) {
        if (engine.runs(container(life))) {
          throw refused;
        }
      }
    }

    /** Counts as paused only if the kernel and the engine agree. */
    @Override
    public Held look(Life life) throws IOException {
      int threads = ProcessTable.threads(life.processes()).size();
      boolean frozen = Cgroup.frozen(life.pid());
      boolean paused = paused(life);
      String how =
          "frozen (kernel: %s, engine: %s)"
              .formatted(frozen ? "frozen" : "thawed", paused ? "paused" : "not paused");
      return new Held(frozen && paused ? threads : 0, threads, how);
    }
  }
}
