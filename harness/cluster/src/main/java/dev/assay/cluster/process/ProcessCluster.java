package dev.assay.cluster.process;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.bounds.WatchedNode;
import dev.assay.cluster.client.ClientFaults;
import dev.assay.cluster.client.PrivateNetworks;
import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.fault.DeadConnections;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.fault.FaultyNode.Life;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.cluster.fault.NodeHealth;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.cluster.fault.ProcessControl;
import dev.assay.cluster.linux.Ceiling;
import dev.assay.cluster.linux.Cgroup;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.linux.Signal;
import dev.assay.cluster.linux.TemporaryFolders;
import dev.assay.cluster.node.NodeDevices;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.node.StartedCluster;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.cluster.resource.NodeCgroups;
import dev.assay.cluster.resource.ResourceLimiter;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.run.Arguments;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster whose nodes are local processes. Each has a folder {@code nodes/<name>} in the run's
 * folder, with its {@code server.log}, and keeps its ports for the whole run.
 */
public final class ProcessCluster extends StartedCluster<NodeProcess> {
  private static final Logger LOG = LoggerFactory.getLogger(ProcessCluster.class);

  private static final Duration TERM_LIMIT = Duration.ofSeconds(3);
  private static final Duration KILL_LIMIT = Duration.ofSeconds(3);

  private final Wiring wiring;
  private final RunRecord run;
  private final NodeDevices devices;
  private final NodeCgroups groups;
  private final Map<String, Ceiling> ceilings = new ConcurrentHashMap<>();
  private Signal stopSignal = Signal.TERM;

  private ProcessCluster(Topology topology, Wiring wiring, RunRecord run, Set<ActionKind> planned)
      throws IOException, InterruptedException {
    super(topology, wiring.proxy());
    this.wiring = wiring;
    this.run = run;
    this.devices =
        NodeDevices.open(planned, wiring.nodes(), run.mark(), wiring.owner().uid(), false);
    this.groups = groups(planned);
    for (PlannedNode node : wiring.nodes()) {
      nodes.put(
          node.name(),
          new NodeProcess(node, node.first(planned), devices, groups, wiring, run, this::tell));
    }
    Optional<ResourceLimiter> limiter = groups.used() ? Optional.of(groups) : Optional.empty();
    NodeFaults processes = new NodeFaults(nodes, new SignalControl());
    wiring.majority().ifPresent(processes::majorityIf);
    List<FaultFamily> families = nodeFaults(processes, devices, limiter);
    families.add(wiring.linkFaults(nodes, name -> NodeHealth.status(node(name))));
    dispatcher.add(families);
    // A private network limits what a program can reach, so only a fault of its link justifies one.
    Optional<PrivateNetworks> networks =
        wiring.privateNetworks().filter(_ -> !Collections.disjoint(planned, ClientFaults.OF_LINKS));
    hostClients(
        new ClientFaults.Hosting(topology.clientsFollowLeader(), networks, Optional.of(run)));
  }

  private NodeCgroups groups(Set<ActionKind> planned) throws IOException {
    try {
      List<String> names = wiring.nodes().stream().map(PlannedNode::name).toList();
      return NodeCgroups.open(planned, names, run.mark());
    } catch (IOException e) {
      devices.disks().close();
      throw e;
    }
  }

  /**
   * Lays out a cluster, creating the run's folder if necessary. Starts nothing yet.
   *
   * @param planned the action kinds that the run will request
   * @param firstPort the first of the nodes' own ports; empty for any free ones
   * @throws EnvironmentException if a program is missing or a port is taken
   * @throws IOException if the folder cannot be written
   */
  public static ProcessCluster open(
      Topology topology, Path runFolder, Set<ActionKind> planned, OptionalInt firstPort)
      throws IOException {
    Path folder = Files.createDirectories(runFolder.toAbsolutePath().normalize());
    RunRecord run = RunRecord.open(folder);
    try {
      Arguments.refuse(!topology.others().isEmpty(), "groups of nodes need --cluster namespace");
      return open(topology, folder, planned, run, ProxyWiring.of(topology.main(), firstPort));
    } catch (IOException | RuntimeException e) {
      run.close();
      throw e;
    }
  }

  /**
   * Lays out a cluster with a network namespace per node. Call it inside a new or reset {@link
   * Sandbox}. {@code mark} is that of the {@link RunRecord} that the harness keeps outside. Each
   * node gets its own version of the {@code temporary} folders.
   */
  public static ProcessCluster bridged(
      Topology topology,
      Path runFolder,
      Set<ActionKind> planned,
      String mark,
      Sandbox.Owner owner,
      List<Path> temporary)
      throws IOException {
    Wiring.Factory bridge =
        parent -> new BridgeWiring(topology, parent, owner, new TemporaryFolders(temporary, mark));
    return open(
        topology,
        runFolder.toAbsolutePath().normalize(),
        planned,
        RunRecord.keptOutside(mark),
        bridge);
  }

  /**
   * Lays out one node of a cluster whose other nodes are on other machines. The plan's folder is
   * {@code nodes/<name>} in a run's folder; {@code majority} tests whether most of its group runs.
   */
  public static ProcessCluster onHost(
      ServerDefinition server,
      SystemUnderTest.NodePlan plan,
      Set<ActionKind> planned,
      Deadline.Condition majority)
      throws IOException {
    Path folder = plan.folder().resolve("../..").normalize();
    NodeGroup group = new NodeGroup(server.name(), server, 1, plan.settings(), false);
    var node = new PlannedNode(group, plan.withSettings(NodeVersions.of(group).present()));
    Wiring.Factory alone = _ -> new HostWiring(LinkProxy.open(List.of()), List.of(node), majority);
    return open(
        new Topology(group, List.of(), false), folder, planned, RunRecord.open(folder), alone);
  }

  /** The cgroup in which a node starts, if a resource fault is planned. */
  public Optional<Cgroup> cgroup(String name) {
    return groups.find(name);
  }

  /** A node, for a caller that starts it by itself. */
  public FaultyNode faultyNode(String name) {
    return node(name);
  }

  private static ProcessCluster open(
      Topology topology,
      Path folder,
      Set<ActionKind> planned,
      RunRecord run,
      Wiring.Factory factory)
      throws IOException {
    String missing = topology.missing();
    EnvironmentException.refuse(!missing.isEmpty(), missing);
    EnvironmentException.refuse(
        !Program.isThere("setsid"),
        "the program setsid is missing (install the package util-linux)");
    try {
      Wiring wiring = factory.open(folder.resolve("nodes"));
      try {
        return new ProcessCluster(topology, wiring, run, planned);
      } catch (IOException e) {
        wiring.close();
        throw e;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while the cluster was being set up");
    }
  }

  @Override
  protected Optional<WatchedNode.Local> local(NodeProcess node) {
    List<Path> folders = new ArrayList<>(List.of(node.statusPlan().folder()));
    folders.addAll(new TemporaryFolders(TemporaryFolders.ofMachine(), run.mark()).of(node.name()));
    // On a host, packet rules recognise the node by the cgroup that it is in.
    Optional<Ceiling> ceiling =
        wiring instanceof HostWiring
            ? Optional.empty()
            : WatchedNode.ceiling(run.mark(), node.name(), Bounds.of(node.server()), groups.used());
    ceiling.ifPresent(created -> ceilings.put(node.name(), created));
    return Optional.of(new WatchedNode.Local(node, node.marks(), folders, ceiling));
  }

  @Override
  protected void startAll(List<FaultyNode> group) throws IOException, InterruptedException {
    for (FaultyNode node : group) {
      var _ = node.start();
    }
    Signal.prepare();
  }

  /** The supported action kinds, and the reasons for the unsupported ones. */
  public static Capabilities capabilities() {
    return ofNodes(NodeDisk.lack(false), groupsLack())
        .and(Capabilities.of(LinkFaults.KINDS, ""))
        .and(Capabilities.of(DeadConnections.KINDS, ""))
        .and(ClientFaults.capabilities())
        .and(
            Capabilities.of(
                Set.of(ActionKind.DATAGRAMS), "the proxy carries no UDP; use --cluster namespace"));
  }

  /** The same for processes whose links have packet rules, which support these actions. */
  public static Capabilities capabilities(Capabilities rules) {
    return capabilities().and(rules).without(rules.lacking());
  }

  private static String groupsLack() {
    try {
      return Cgroup.lackToCreate();
    } catch (IOException e) {
      return "cannot read the cgroups: " + e.getMessage();
    }
  }

  @Override
  public boolean reachesPeers() {
    return wiring.reachesPeers();
  }

  @Override
  public void skipShutdown() {
    stopSignal = Signal.KILL;
  }

  @Override
  public void close() {
    dispatcher.close();
    releaseClients();
    devices.clocks().close();
    nodes.values().forEach(NodeProcess::retire);
    try {
      stopAll();
    } catch (IOException e) {
      LOG.warn("cannot stop the nodes cleanly: {}", e.toString());
    } catch (InterruptedException _) {
      // An interrupt speeds the shutdown up but does not skip it.
      processes()
          .forEach(left -> ProcessHandle.of(left.pid()).ifPresent(ProcessHandle::destroyForcibly));
      Thread.currentThread().interrupt();
    } finally {
      stopWatching();
      ceilings.values().forEach(Ceiling::close);
      wiring.close();
    }
    // A sandbox's pids mean other processes in the machine's /dev/shm; its nodes have their own.
    if (!(wiring instanceof BridgeWiring)) {
      NodeClocks.removeLeftovers(run.children());
    }
    if (processes().isEmpty()) {
      devices.disks().close();
      groups.close();
      run.close();
    }
  }

  private void stopAll() throws IOException, InterruptedException {
    nodes.values().stream()
        .flatMap(node -> node.running().stream())
        .forEach(server -> server.provoked().set(true));
    SignalControl.send(stopSignal, this::processes);
    SignalControl.send(Signal.CONT, this::processes);
    if (!Deadline.in(TERM_LIMIT).poll(() -> processes().isEmpty())) {
      SignalControl.send(Signal.KILL, this::processes);
      var _ = Deadline.in(KILL_LIMIT).poll(() -> processes().isEmpty());
    }
  }

  /** The live processes of all nodes. */
  public List<ProcessState> processes() {
    return nodes.values().stream().flatMap(node -> node.processes().stream()).toList();
  }

  /** SIGKILL, SIGTERM, SIGSTOP and SIGCONT to all process groups of a node. */
  static final class SignalControl implements ProcessControl {
    /** A server that creates process groups faster than this does so on purpose. */
    private static final int MOST_ROUNDS = 10;

    @Override
    public void signal(Signal signal, Collection<? extends Life> lives)
        throws IOException, InterruptedException {
      if (Signal.direct() && signal != Signal.TERM) {
        // Takes effect before the scan of /proc. A kill only stops the server for now, because the
        // scan finds some processes by their parent.
        var _ = (signal == Signal.KILL ? Signal.STOP : signal).toGroups(startedGroups(lives));
      }
      send(signal, () -> lives.stream().flatMap(life -> life.processes().stream()).toList());
    }

    private static List<Long> startedGroups(Collection<? extends Life> lives) {
      List<Long> groups = new ArrayList<>();
      for (Life life : lives) {
        if (life instanceof ServerLifetime server && server.started().isAlive()) {
          groups.add(server.started().pid());
        }
      }
      return groups;
    }

    /** Signals these processes' groups at once, then any groups created meanwhile. */
    static void send(Signal signal, Supplier<List<ProcessState>> processes)
        throws IOException, InterruptedException {
      Set<Long> reached = new TreeSet<>();
      for (int round = 0; round < MOST_ROUNDS; round++) {
        Set<Long> groups = new TreeSet<>();
        processes.get().forEach(process -> groups.add(process.group()));
        groups.removeAll(reached);
        if (groups.isEmpty()) {
          return;
        }
        var _ = signal.toGroups(groups);
        reached.addAll(groups);
      }
    }

    @Override
    public Held look(Life life) {
      List<ProcessState> threads = ProcessTable.threads(life.processes());
      return new Held(
          threads.stream().filter(ProcessState::stopped).count(),
          threads.size(),
          "stopped (state T)");
    }
  }
}
