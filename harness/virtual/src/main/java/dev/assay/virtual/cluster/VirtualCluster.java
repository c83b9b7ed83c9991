package dev.assay.virtual.cluster;

import dev.assay.checker.history.Overrun;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.bounds.WatchedNode;
import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.disk.DirectDisk;
import dev.assay.cluster.disk.NodeDisks;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.fault.FaultyNode.Life;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.cluster.fault.ProcessControl;
import dev.assay.cluster.linux.Signal;
import dev.assay.cluster.node.NodeDevices;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.node.StartedCluster;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.Seed;
import dev.assay.core.run.Timing;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.Container;
import dev.assay.core.system.Topology;
import dev.assay.virtual.kernel.EventTrace;
import dev.assay.virtual.kernel.Fingerprint;
import dev.assay.virtual.kernel.Gaps;
import dev.assay.virtual.kernel.Guest;
import dev.assay.virtual.kernel.Kernel;
import dev.assay.virtual.linux.RootFolder;
import dev.assay.virtual.net.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster whose nodes, clients and network run on virtual time, in an order that a seed fixes.
 */
public final class VirtualCluster extends StartedCluster<VirtualNode> {
  private static final Logger LOG = LoggerFactory.getLogger(VirtualCluster.class);

  /** The first of the loopback ports that lead to the nodes: for clients, and past all faults. */
  private static final int CLIENT_PORTS = 20_000;

  private static final int STATUS_PORTS = 21_000;

  private final VirtualMachine machine;
  private final RootFolder root;
  private final Kernel kernel;
  private final NodeDisks disks;
  private final ClientSites sites;
  private Optional<Services> services = Optional.empty();
  private final Map<String, DirectDisk> direct = new TreeMap<>();

  /**
   * What a run needs besides its topology.
   *
   * @param planned the kinds of action that it will request
   * @param startDate the guests' wall clock at time 0
   * @param named the texts in which the user may have named files that the programs need
   */
  public record Setting(
      Path runFolder,
      Set<ActionKind> planned,
      Seed seed,
      Instant startDate,
      Timing timing,
      Map<String, String> environment,
      List<String> named,
      Optional<Path> description,
      NodeJvms jvms,
      Fingerprint fingerprint) {}

  /** Must be created, used and closed on the machine's driver. Starts no node. */
  public VirtualCluster(Topology topology, VirtualMachine machine, Setting setting)
      throws IOException {
    super(topology, null);
    this.machine = machine;
    Path parent = setting.runFolder.toAbsolutePath().normalize().resolve("nodes");
    List<PlannedNode> planned =
        PlannedNode.addressed(topology, parent, at -> Layout.SUBNET + (Layout.FIRST_HOST + at));
    Layout layout = new Layout(parent, setting.environment, setting.description, setting.jvms);
    Map<String, GuestImage> images = images(planned, parent);
    List<String> guests =
        Stream.concat(planned.stream().map(PlannedNode::name), images.keySet().stream())
            .distinct()
            .toList();
    this.root = layout.root(guests, images, setting.named);
    this.kernel =
        new Kernel(
            machine.timeline,
            machine.fibers,
            root,
            setting.fingerprint,
            setting.seed.fork("kernel"),
            machine.began(),
            setting.startDate,
            setting.timing);
    this.disks =
        NodeDisks.direct(setting.planned, planned.stream().map(PlannedNode::plan).toList(), direct);
    try {
      Guest helpers = addGuests(planned, guests, images, layout, setting);
      this.sites =
          new ClientSites(
              helpers, kernel.network, name -> node(name).address(), setting.seed.fork("clients"));
    } catch (IOException e) {
      close();
      throw new EnvironmentException(Support.forbidden(e), e);
    }
    addFaults();
  }

  private void addFaults() {
    NodeFaults processes = new NodeFaults(nodes, new GuestControl());
    dispatcher.add(
        nodeFaults(
            processes, new NodeDevices(disks, NodeClocks.none(), Map.of()), Optional.empty()));
    dispatcher.add(
        List.of(new LinkFaults(new WireLinks(kernel)), new GuestClockFaults(nodes, processes)));
    dispatcher.add(List.of(new ThreadFaults(name -> node(name).guest)));
    dispatcher.add(List.of(new LateRequests(kernel.network, this::isOfStatus), sites));
  }

  private boolean isOfStatus(Address dialled) {
    return nodes.values().stream().anyMatch(node -> statusPort(node.address()) == dialled.port());
  }

  /** By guest: those of the nodes that need one, and then those of the other services. */
  private static Map<String, GuestImage> images(List<PlannedNode> planned, Path parent)
      throws IOException {
    Map<String, Container> containers = new LinkedHashMap<>();
    for (PlannedNode node : planned) {
      node.server().container(node.plan()).ifPresent(it -> containers.put(node.name(), it));
    }
    planned.getFirst().server().ability(Abilities.Deployment.class).stream()
        .flatMap(it -> it.others().stream())
        .forEach(it -> containers.put("service-" + it.service(), it));
    Map<String, GuestImage> images = new LinkedHashMap<>();
    for (Map.Entry<String, Container> each : containers.entrySet()) {
      images.put(each.getKey(), new GuestImage(each.getValue(), each.getKey(), parent));
    }
    return images;
  }

  /** Returns the guest that runs the clients. */
  private Guest addGuests(
      List<PlannedNode> planned,
      List<String> guests,
      Map<String, GuestImage> images,
      Layout layout,
      Setting setting)
      throws IOException {
    kernel.open(Stream.concat(Stream.of(Layout.HELPERS), guests.stream()).toList());
    kernel.onHalt(this::halted);
    direct.forEach((name, disk) -> kernel.mount(RootFolder.NODES + "/" + name + "/data", disk));
    Guest helpers =
        kernel.add(Layout.HELPERS, Layout.ip(1), Bounds.of(planned.getFirst().server()));
    machine.attach(helpers, layout);
    machine.support(
        root.temporary().resolve(Layout.HELPERS).resolve("tmp"),
        reason -> halted(new Kernel.Halt(helpers, reason)));
    var shared = new VirtualNode.Shared(machine, kernel, layout, setting.planned, root, this::tell);
    Services deployed = new Services(shared, setting.runFolder.resolve("services"));
    for (int at = 0; at < guests.size(); at++) {
      String name = guests.get(at);
      PlannedNode plan = planned.get(at < planned.size() ? at : 0);
      Guest guest =
          kernel.add(name, Layout.ip(Layout.FIRST_HOST + at + 1), Bounds.of(plan.server()));
      GuestImage image = images.get(name);
      if (at < planned.size()) {
        VirtualNode node = new VirtualNode(plan, guest, direct.get(name), image, shared);
        nodes.put(name, node);
        helpers.host.forward(clientPort(node.address()), node.address(), FaultAction.CLIENTS);
        helpers.host.forward(statusPort(node.address()), node.address(), Layout.HELPERS);
      }
      if (image != null) {
        image.introduce(guest);
        deployed.add(image, guest, nodes.get(name));
      }
    }
    services = Optional.of(deployed).filter(_ -> planned.getFirst().server().hasSetUp());
    return helpers;
  }

  /** A deployment with a set-up has neither faults during its start, nor crash states. */
  @Override
  protected void startAll(List<FaultyNode> group) throws IOException, InterruptedException {
    if (services.isPresent()) {
      services.get().start();
    } else {
      super.startAll(group);
    }
  }

  /** Passes on a node's name after each write to its log. */
  public void onOutput(Consumer<String> listener) {
    nodes.values().forEach(node -> node.onOutput = listener);
  }

  private void halted(Kernel.Halt halt) {
    String node = nodes.containsKey(halt.guest().name) ? halt.guest().name : nodes().getFirst();
    tell(new NodeEvent(node, Overrun.EVENT, false, halt.reason()));
  }

  private static int clientPort(Address node) {
    return CLIENT_PORTS + (node.ip() & 0xff);
  }

  static int statusPort(Address node) {
    return STATUS_PORTS + (node.ip() & 0xff);
  }

  /** The actions that it supports, and the reasons for the others. */
  public static Capabilities capabilities() {
    Set<ActionKind> damage = Set.of(ActionKind.BIT_FLIP, ActionKind.TRUNCATE);
    String noTime = "computation takes no virtual time; use --cluster namespace";
    return ofNodes("", noTime)
        .and(Capabilities.of(WireLinks.KINDS, ""))
        .and(Capabilities.of(GuestClockFaults.KINDS, ""))
        .and(Capabilities.of(ThreadFaults.KINDS, ""))
        .and(Capabilities.of(LateRequests.KINDS, ""))
        .and(Capabilities.of(ClientSites.KINDS, ""))
        .without(
            damage.stream()
                .collect(
                    Collectors.toMap(
                        kind -> kind, _ -> "it needs a mounted disk; use --cluster namespace")));
  }

  /** Sets the size of the core file that a node's crash leaves. */
  public void limitCores(long bytes) {
    kernel.cores.limitTo(bytes);
  }

  public Gaps gaps() {
    return kernel.gaps;
  }

  public EventTrace trace() {
    return kernel.trace;
  }

  /** Draws all further choices of threads, latencies and random bytes from another seed. */
  public void reseed(Seed other) {
    kernel.reseed(other);
  }

  /** At this time, saves the nodes in a folder, tells the user where they are, and ends the run. */
  public void stopAt(long nanos, Path folder, Consumer<String> notice) {
    StoppedNodes saved = new StoppedNodes(folder, root);
    String reason =
        String.format(
            Locale.ROOT, "The replay stopped at %.6f s, as --stop-at asked.", nanos / 1e9);
    kernel.stopAt(
        nanos,
        () -> {
          for (VirtualNode node : nodes.values()) {
            OutputException.unlessWritten(
                folder, () -> saved.save(node.guest, node.data()).forEach(notice));
          }
          tell(new NodeEvent(nodes().getFirst(), Overrun.EVENT, false, reason));
        });
  }

  /** See {@link Kernel#processorNanos}. */
  public long processorNanos() {
    return kernel.processorNanos();
  }

  /** Ends the run if the watchdog has found a reason. Call between the driver's tasks. */
  public void check() {
    kernel.check();
  }

  @Override
  public String address(String node) {
    return "127.0.0.1:" + clientPort(node(node).address());
  }

  @Override
  public ClientSite site(int client) {
    return sites.site(client);
  }

  /** The kernel enforces the bounds. */
  @Override
  protected List<WatchedNode> watched() {
    return List.of();
  }

  @Override
  protected Optional<WatchedNode.Local> local(VirtualNode node) {
    return Optional.empty();
  }

  @Override
  public void close() {
    try (disks;
        kernel;
        machine) {
      dispatcher.close();
    }
    try {
      if (Files.isDirectory(root.temporary())) {
        RunFiles.delete(root.temporary());
      }
    } catch (IOException e) {
      LOG.warn("cannot delete the nodes' temporary files: {}", e.toString());
    }
  }

  /** A pause stops the scheduling of a guest's threads. */
  private static final class GuestControl implements ProcessControl {
    @Override
    public void signal(Signal signal, Collection<? extends Life> lives) {
      for (Life life : lives) {
        VirtualNode.Hosted hosted = (VirtualNode.Hosted) life;
        switch (signal) {
          case STOP, CONT -> hosted.guest().pause(signal == Signal.STOP);
          case TERM -> hosted.job.signal(15);
          case KILL -> hosted.kill();
        }
      }
    }

    @Override
    public Held look(Life life) {
      Guest guest = ((VirtualNode.Hosted) life).guest();
      long held = guest.isPaused() ? guest.stoppedThreads() : 0;
      return new Held(held, guest.threadCount(), "stopped, and not scheduled");
    }
  }
}
