package dev.assay.cluster.node;

import dev.assay.checker.history.Events;
import dev.assay.checker.history.Overrun;
import dev.assay.cluster.Capabilities;
import dev.assay.cluster.Deadline;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.assertion.AssertionFile;
import dev.assay.cluster.bounds.MemoryKills;
import dev.assay.cluster.bounds.WatchedNode;
import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.disk.NodeDisks;
import dev.assay.cluster.disk.WipeAndRollbackFaults;
import dev.assay.cluster.fault.FaultDispatcher;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.fault.FirstStart;
import dev.assay.cluster.fault.MembershipFaults;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.cluster.fault.NodeHealth;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.cluster.fault.UpgradeFaults;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.resource.ResourceFaults;
import dev.assay.cluster.resource.ResourceLimiter;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.LossLimit;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.MaintenanceAction;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Bounds;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A cluster whose nodes, of type {@code N}, the harness starts, kills and restarts. Each has a
 * folder {@code nodes/<name>} in the run's folder, with its {@code server.log}.
 */
public abstract class StartedCluster<N extends FaultyNode> extends RealCluster {
  private static final Logger LOG = LoggerFactory.getLogger(StartedCluster.class);
  private static final int KILLED = 128 + 9;
  private static final Duration REPORT_LIMIT = Duration.ofSeconds(5);

  /** The nodes by name; filled by the subclass's constructor. */
  protected final Map<String, N> nodes = new LinkedHashMap<>();

  private final Topology topology;
  private final List<String> mainNodes;
  private final VoterList voters;

  /** Null if the faults of the nodes are injected elsewhere. */
  private volatile @Nullable FirstStart firstStart;

  private volatile Predicate<String> leaving = _ -> false;

  private final MemoryKills memoryKills = new MemoryKills();
  private volatile List<String> localNodes = List.of();
  private volatile boolean lacksMemory;

  /** By node, the starts that the listener has been told of, less the exits. */
  private final Map<String, Integer> unended = new ConcurrentHashMap<>();

  @SuppressWarnings("this-escape") // Actions look their nodes up only after the start.
  protected StartedCluster(Topology topology, @Nullable LinkProxy proxy) {
    super(topology.main().server(), proxy);
    this.topology = topology;
    this.mainNodes = List.copyOf(topology.nodes(topology.main()));
    this.voters = new VoterList(mainNodes, topology.main().server().nonVoters());
    offer(topology.main().server().actions(), this::member);
    for (var group : topology.groups()) {
      group.server().ability(Abilities.AfterStart.class).ifPresent(it -> it.listen(super::tell));
    }
  }

  private MaintenanceAction.Member member(String name) {
    NodePlan plan = node(name).statusPlan();
    return new MaintenanceAction.Member(name, "127.0.0.1", plan.clientPort(), Optional.of(plan));
  }

  /** The faults that processes and containers have in common. */
  protected final List<FaultFamily> nodeFaults(
      NodeFaults processes, NodeDevices devices, Optional<ResourceLimiter> limiter) {
    processes.countOnly(this::votes);
    firstStart = new FirstStart(processes, dispatcher);
    List<FaultFamily> families = new ArrayList<>(List.of(processes));
    families.addAll(devices.disks().faults(processes));
    families.addAll(devices.clocks().faults(processes));
    limiter.ifPresent(limits -> families.add(new ResourceFaults(processes, limits)));
    if (topology.groups().stream().anyMatch(group -> !group.server().lostDisks().isEmpty())) {
      families.add(devices.disks().dataFaults(processes));
    }
    if (topology.groups().stream().anyMatch(group -> !NodeVersions.of(group).older().isEmpty())) {
      families.add(new UpgradeFaults(processes));
    }
    if (nodes.values().stream()
        .anyMatch(node -> node.server().ability(Membership.class).isPresent())) {
      var changes = new MembershipFaults(processes, dispatcher::calm);
      families.add(changes);
      leaving = changes::isLeaving;
    }
    return families;
  }

  /** The faults of {@link #nodeFaults} on this machine. Each reason may be empty. */
  protected static Capabilities ofNodes(String noDisks, String noCgroups) {
    return Capabilities.of(Set.of(ActionKind.KILL, ActionKind.STOP, ActionKind.PAUSE), "")
        .and(Capabilities.of(Set.of(ActionKind.MEMBERSHIP, ActionKind.UPGRADE), ""))
        .and(Capabilities.of(WipeAndRollbackFaults.KINDS, ""))
        .and(
            Capabilities.of(
                Set.of(ActionKind.HOLD_THREAD, ActionKind.LATE_REQUEST),
                "it needs --cluster virtual"))
        .and(Capabilities.of(NodeDisks.actions(), noDisks))
        .and(Capabilities.of(NodeClocks.actions(), NodeClocks.lack()))
        .and(Capabilities.of(ResourceFaults.KINDS, noCgroups));
  }

  @Override
  public final List<String> nodes() {
    return mainNodes;
  }

  @Override
  public final List<String> voters() {
    return voters.voters();
  }

  @Override
  public final boolean learnsVoters() {
    return true;
  }

  @Override
  public final Optional<LossLimit> lossLimit(String node) {
    return node(node).server().lossLimit();
  }

  /** Whether a node counts toward the majority of its group. */
  protected final boolean votes(String node) {
    return !mainNodes.contains(node) || voters().contains(node);
  }

  @Override
  public final Map<String, List<String>> otherGroups() {
    Map<String, List<String>> groups = new LinkedHashMap<>();
    topology.others().forEach(group -> groups.put(group.name(), topology.nodes(group)));
    return groups;
  }

  protected final N node(String name) {
    return Arguments.found(nodes.get(name), "no such node: " + name);
  }

  @Override
  protected final Supplier<NodeStatus> question(String node) {
    N asked = node(node);
    followMemory(asked);
    return () ->
        leaving.test(node)
            ? new NodeStatus(false, "", -1, "it is being removed from the cluster")
            : noted(node, NodeHealth.status(asked));
  }

  private NodeStatus noted(String node, NodeStatus status) {
    voters.note(node, status);
    return status;
  }

  @Override
  protected List<WatchedNode> watched() {
    List<WatchedNode> watched =
        nodes.values().stream()
            .map(node ->
                new WatchedNode(
                    node.name(), Bounds.of(node.server()), addresses(node), local(node)))
            .toList();
    localNodes =
        watched.stream().filter(it -> it.local().isPresent()).map(WatchedNode::name).toList();
    return watched;
  }

  @Override
  protected final List<AssertionFile> assertionFiles() {
    return nodes.values().stream().flatMap(node -> node.assertions().stream()).toList();
  }

  /** A node's last assertions precede its exit, and so does a lack of memory that caused it. */
  @Override
  protected void tell(NodeEvent event) {
    boolean began = event.kind().equals(Events.STARTED);
    if (began || event.kind().equals(Events.DIED)) {
      node(event.node())
          .server()
          .ability(Abilities.AfterStart.class)
          .ifPresent(step -> step.processChanged(event.node(), began));
    }
    if (event.kind().equals(Events.STARTED)) {
      memoryKills.started(event.node());
      unended.merge(event.node(), 1, Integer::sum);
    }
    if (event.kind().equals(Overrun.EVENT) && memoryKills.struckBesideHarness()) {
      // Virtual time notices the kill itself, but not its cause.
      lackMemory(node(event.node()));
    }
    if (!event.kind().equals(Events.DIED)) {
      super.tell(event);
      return;
    }
    N node = node(event.node());
    node.assertions().ifPresent(AssertionFile::read);
    if (memoryKills.struckBesideHarness() || (!event.provoked() && isMemoryVictim(node))) {
      lackMemory(node);
    }
    super.tell(
        lacksMemory
            ? new NodeEvent(event.node(), Events.DIED, true, event.detail(), event.exit())
            : event);
    unended.merge(event.node(), -1, Integer::sum);
  }

  private boolean isMemoryVictim(N node) {
    return node.latest().filter(life -> life.exit().orElse(KILLED) == KILLED).isPresent()
        && ((isLocal(node) && memoryKills.struck(node.name())) || node.ranOutOfMemory());
  }

  private void followMemory(N node) {
    if (isLocal(node)) {
      node.running().ifPresent(life -> memoryKills.follow(node.name(), life.pid()));
    }
    if (memoryKills.struckBesideHarness()) {
      lackMemory(node);
    }
  }

  /** Whether the node's pids are those of this machine. */
  private boolean isLocal(N node) {
    return localNodes.contains(node.name());
  }

  private void lackMemory(N node) {
    if (exceededBound()) {
      // That explains the kill better, and has ended the run already.
      return;
    }
    synchronized (memoryKills) {
      if (!lacksMemory) {
        super.tell(new NodeEvent(node.name(), Overrun.EVENT, false, MemoryKills.REASON));
        lacksMemory = true;
      }
    }
  }

  private Set<String> addresses(N node) {
    NodePlan plan = node.statusPlan();
    Set<String> addresses = new TreeSet<>(Set.of("127.0.0.1:" + plan.clientPort()));
    node.server()
        .launcher()
        .ports()
        .client()
        .ifPresent(port -> addresses.add(plan.hosts().get(plan.name()) + ":" + port));
    if (proxy().hasClientPort(node.name())) {
      addresses.add(address(node.name()));
    }
    return addresses;
  }

  /** The part of a node that runs on this machine. */
  protected abstract Optional<WatchedNode.Local> local(N node);

  @Override
  public final void start(Consumer<String> done) {
    dispatcher.execute(() -> done.accept(startFirst()), () -> done.accept(FaultDispatcher.CLOSED));
  }

  @Override
  public final void resume(List<String> names, Consumer<String> done) {
    dispatcher.execute(
        () -> done.accept(attempt(() -> restart(names))),
        () -> done.accept(FaultDispatcher.CLOSED));
  }

  private String startFirst() {
    Optional.ofNullable(firstStart).ifPresent(first -> first.starting(true));
    String problem = attempt(this::startGroups);
    Optional.ofNullable(firstStart).ifPresent(first -> first.starting(false));
    return problem;
  }

  @Override
  protected final void beforeInjection(FaultAction action) {
    Optional.ofNullable(firstStart).ifPresent(first -> first.injecting(action));
  }

  /** Returns the problem, or the empty string. */
  private interface Start {
    String run() throws IOException, InterruptedException;
  }

  private String startGroups() throws IOException, InterruptedException {
    for (List<String> names :
        Stream.concat(otherGroups().values().stream(), Stream.of(nodes())).toList()) {
      List<FaultyNode> group = names.stream().<FaultyNode>map(this::node).toList();
      startAll(group);
      FirstStart first = firstStart;
      String problem = first == null ? NodeHealth.awaitStart(group) : first.await(group);
      if (!problem.isEmpty()) {
        awaitExitEvents(names);
        return problem;
      }
    }
    return "";
  }

  /** A failed start ends the run, so an exit that is reported later would not be judged. */
  private void awaitExitEvents(List<String> names) throws IOException, InterruptedException {
    var _ =
        Deadline.in(REPORT_LIMIT)
            .poll(() -> names.stream().allMatch(it -> runs(it) || unended.getOrDefault(it, 0) < 1));
  }

  private String restart(List<String> names) throws IOException, InterruptedException {
    NodeHealth.prepareRestart(nodes().stream().map(this::node).toList());
    startAll(
        names.stream()
            .<FaultyNode>map(this::node)
            .filter(node -> node.latest().isEmpty())
            .toList());
    var bootstrap = topology.main().server().ability(Abilities.Bootstrap.class);
    if (bootstrap.isPresent()) {
      bootstrap
          .get()
          .reconnect(
              nodes().stream().map(name -> node(name).statusPlan()).toList(),
              () -> names.stream().allMatch(this::runs));
    }
    return "";
  }

  private String attempt(Start start) {
    try {
      return start.run();
    } catch (IOException e) {
      return ErrorText.message(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "interrupted";
    } catch (RuntimeException e) {
      LOG.error("cannot start the system under test", e);
      return ErrorText.message(e);
    } finally {
      var _ = exceededBound();
    }
  }

  @Override
  public final boolean runs(String node) {
    return node(node).runs();
  }

  /** The moment is a node's name, {@code " log:"}, and the words of a {@link LogTrigger}. */
  @Override
  public final void awaitMoment(String moment, long nanos, Consumer<String> done) {
    String[] parts = moment.split(" log:", 2);
    LogTrigger trigger = parts.length < 2 ? null : new LogTrigger(node(parts[0]), parts[1]);
    dispatcher.execute(
        () -> done.accept(trigger != null && trigger.await(nanos) ? parts[0] : ""),
        () -> done.accept(""));
  }

  @Override
  public final String logEnd(String node) {
    return NodeHealth.logEnd(node(node));
  }

  @Override
  public final boolean clientsFollowLeader() {
    return topology.clientsFollowLeader();
  }

  /** Starts the processes of a group. */
  protected void startAll(List<FaultyNode> group) throws IOException, InterruptedException {
    Parallel.each(group, FaultyNode::start);
  }
}
