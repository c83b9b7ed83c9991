package dev.assay.plugin;

import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.MaintenanceAction;
import dev.assay.core.spi.SystemUnderTest;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Adapts a user's own server to a system under test. */
public final class OwnSystem implements SystemUnderTest {

  private static final String LOOPBACK = "127.0.0.1";
  private static final long READY_MILLIS = 1_000;
  private static final long MEMBERS_MILLIS = 5_000;

  private final OwnServer server;
  private final @Nullable Duration lease;
  private final String name;

  /** Throws {@link IllegalArgumentException} if the server's name is not valid. */
  public OwnSystem(OwnServer server) {
    this(server, null);
  }

  /** The same with a {@code lease} that overrides the server's, unless it is null. */
  public OwnSystem(OwnServer server, @Nullable Duration lease) {
    this.server = server;
    this.lease = lease;
    this.name = server.name();
    if (!name.matches("[a-z0-9-]{1,40}")) {
      throw new IllegalArgumentException(
          "a system name may contain only lower-case letters, digits and dashes, not " + name);
    }
  }

  /** The system for an already running cluster, given only a client's command line. */
  public static OwnSystem ofClient(String command) {
    return ofPrograms("", command);
  }

  /** The system of two command lines; {@code server} is empty if the nodes already run. */
  public static OwnSystem ofPrograms(String server, String client) {
    return new OwnSystem(new ProgramServer(server, client));
  }

  /** Tests a client command with a read, write and cas; returns a one-line problem, or empty. */
  public static String tryClient(String command, String address)
      throws IOException, InterruptedException {
    return ClientSelfTest.of(address, ProgramServer.words(command), ClientSelfTest.MILLIS);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String version(Map<String, String> settings) {
    return server.version();
  }

  @Override
  public boolean keepsData() {
    return server.keepsData();
  }

  @Override
  public List<String> peerPorts() {
    return server.peerPorts();
  }

  @Override
  public long recoveryMillis() {
    return server.recovery().toMillis();
  }

  @Override
  public long leaseMillis() {
    return (lease == null ? server.lease() : lease).toMillis();
  }

  @Override
  public long lossNoticedWithinMillis() {
    return server.lossNoticedWithin().map(Duration::toMillis).orElse(LeaseClaims.NEVER);
  }

  @Override
  public boolean leaseUsesWallClock() {
    return server.leaseUsesWallClock();
  }

  @Override
  public boolean subjectIsClient() {
    return server.subjectIsClient();
  }

  @Override
  public boolean clientsArePrograms() {
    return server instanceof ProgramServer;
  }

  @Override
  public long failoverMillis(Map<String, String> settings) {
    return Math.max(0, server.failover().toMillis());
  }

  @Override
  public Command command(NodePlan plan) {
    return said(() -> server.command(node(plan)));
  }

  @Override
  public Optional<Image> image(Map<String, String> settings) {
    return server.image(settings);
  }

  @Override
  public Command commandInImage(NodePlan plan) {
    return said(() -> server.commandInImage(node(plan)));
  }

  private static Node node(NodePlan plan) {
    return new Node(
        plan.name(),
        plan.number(),
        plan.hosts().getOrDefault(plan.name(), LOOPBACK),
        plan.clientPort(),
        plan.folder(),
        plan.listen(),
        plan.peers(),
        plan.hosts(),
        plan.settings());
  }

  private Command said(Callable<List<String>> words) {
    try {
      return new Command(words.call(), Map.of());
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(name + " failed to build its command: " + ErrorText.of(e), e);
    }
  }

  /** Such a server reports no version, so the running program proves an upgrade. */
  @Override
  public Map<String, String> olderVersion() {
    return server.olderVersion();
  }

  @Override
  public Map<String, String> unsupportedActions() {
    Map<String, String> unsupported = new TreeMap<>(SystemUnderTest.super.unsupportedActions());
    if (!server.olderVersion().isEmpty()) {
      unsupported.remove(ActionKind.UPGRADE.word());
    }
    if (server.members().isPresent()) {
      unsupported.remove(ActionKind.MEMBERSHIP.word());
    }
    if (!server.logFiles().isEmpty()) {
      unsupported.remove(ActionKind.BIT_FLIP.word());
      unsupported.remove(ActionKind.TRUNCATE.word());
    }
    return unsupported;
  }

  @Override
  public boolean saysWhoLeads() {
    return server.leadership().isPresent();
  }

  @Override
  public String consistency() {
    return server.consistency();
  }

  @Override
  public DurableFiles durableFiles(List<String> names) {
    PathMatcher log = FileSystems.getDefault().getPathMatcher("glob:" + server.logFiles());
    return new DurableFiles(
        names.stream().filter(file -> log.matches(Path.of(file))).toList(), List.of());
  }

  @Override
  public Optional<Membership> membership() {
    return server.members().map(BoundedMembers::new);
  }

  @Override
  public List<MaintenanceAction> maintenanceActions() {
    return new TreeMap<>(server.maintenanceActions())
        .entrySet().stream().map(each -> action(each.getKey(), each.getValue())).toList();
  }

  private static MaintenanceAction action(String name, OwnServer.Action own) {
    return new MaintenanceAction(
        name,
        own.needsLeader(),
        MaintenanceAction.USUAL_TIMEOUT,
        request -> {
          own.perform(request.node().address(), request.other().name(), request.choice());
          return "";
        });
  }

  private record BoundedMembers(OwnServer.Members own) implements Membership {
    @Override
    public List<String> members(NodePlan asked) throws IOException, InterruptedException {
      return BoundedCalls.call(() -> own.list(address(asked)), MEMBERS_MILLIS);
    }

    @Override
    public void leave(NodePlan member, NodePlan asked) throws IOException, InterruptedException {
      var _ =
          BoundedCalls.call(
              () -> {
                own.leave(address(asked), member.name());
                return true;
              },
              MEMBERS_MILLIS);
    }

    @Override
    public void join(NodePlan member, NodePlan asked) throws IOException, InterruptedException {
      var _ =
          BoundedCalls.call(
              () -> {
                own.join(address(asked), member.name());
                return true;
              },
              MEMBERS_MILLIS);
    }

    @Override
    public boolean joinsAfterStart() {
      return own.joinsAfterStart();
    }

    private static String address(NodePlan node) {
      return LOOPBACK + ":" + node.clientPort();
    }
  }

  @Override
  public NodeStatus status(NodePlan plan) {
    return statusOf(LOOPBACK, plan.clientPort());
  }

  @Override
  public NodeStatus statusOf(String host, int port) {
    String address = (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    String wrong = notReady(server, address);
    if (!wrong.isEmpty()) {
      return new NodeStatus(false, "", -1, wrong);
    }
    return server
        .leadership()
        .map(asked -> role(asked, address))
        .orElse(new NodeStatus(true, "serving", -1, "ready"));
  }

  private static NodeStatus role(OwnServer.Leadership asked, String address) {
    try {
      boolean leads = BoundedCalls.call(() -> asked.leads(address), READY_MILLIS);
      return new NodeStatus(true, leads ? "leader" : "follower", -1, "ready");
    } catch (IOException e) {
      return new NodeStatus(true, "", -1, "the leader query failed: " + e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new NodeStatus(false, "", -1, "interrupted");
    }
  }

  /** Why a node is not ready, or the empty string. */
  private static String notReady(OwnServer server, String address) {
    try {
      return BoundedCalls.call(() -> server.ready(address), READY_MILLIS) ? "" : "not ready";
    } catch (IOException e) {
      return "not ready: " + e.getMessage();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "not ready: interrupted";
    }
  }

  @Override
  public int largestValue() {
    return server.largestValue();
  }

  @Override
  public Set<String> operations() {
    return server.operations();
  }

  @Override
  public Map<String, String> unsupportedWorkloads() {
    Set<String> declared = new TreeSet<>(server.workloads());
    Map<String, String> unsupported = WorkloadCalls.unsupported(server.operations());
    for (String workload : WorkloadCheckers.names()) {
      if (!declared.contains(workload)) {
        unsupported.putIfAbsent(workload, "the system does not declare this workload");
      }
    }
    return unsupported;
  }

  @Override
  public Optional<Client.Factory> clients(
      String workload, Function<String, String> address, String scope, long timeoutMillis) {
    Set<String> declared = server.operations();
    OwnCalls.SetUp setUp =
        declared.contains(OperationClient.SET_UP) ? new OwnCalls.SetUp(scope, workload) : null;
    return Optional.of((process, node) -> {
      String at = address.apply(node);
      return new OwnCalls(
          () -> notReady(server, at),
          () -> server.open(at),
          WorkloadCalls.of(workload, scope, process, declared::contains),
          setUp);
    });
  }

  @Override
  public Coordination.Factory sessions(Function<String, String> address, long timeoutMillis) {
    throw new UnsupportedOperationException(name + " has no sessions");
  }
}
