package dev.assay.plugin.system;

import dev.assay.checker.judge.WorkloadCheckers;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.MaintenanceAction;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Claims;
import dev.assay.core.system.Clients;
import dev.assay.core.system.Launcher;
import dev.assay.core.system.NodePorts;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.StatusProbe;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.SystemProvider;
import dev.assay.plugin.Node;
import dev.assay.plugin.OwnClient;
import dev.assay.plugin.OwnServer;
import dev.assay.plugin.clients.ClientJvm;
import dev.assay.plugin.clients.OperationClients;
import dev.assay.plugin.clients.WorkloadCalls;
import dev.assay.plugin.program.BoundedCalls;
import dev.assay.plugin.system.ServerCalls.Query;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Adapts a user's {@link OwnServer}. Its methods may hang, so queries have a timeout. */
public final class OwnSystem implements Launcher, StatusProbe, Clients, Abilities.Containers {
  private static final String LOOPBACK = "127.0.0.1";
  private static final long READY_MILLIS = 1_000;
  private static final long MEMBERS_MILLIS = 5_000;

  private final OwnServer server;

  /** Null if the server is not from a jar, and so cannot run on virtual time. */
  private final @Nullable ClientJvm jvm;

  private record Provider(OwnServer server, @Nullable Path jar, @Nullable Duration lease)
      implements SystemProvider {
    Provider {
      Arguments.refuse(
          !server.name().matches("[a-z0-9-]{1,40}"),
          "a system name may contain only lower-case letters, digits and dashes, not "
              + server.name());
    }

    @Override
    public String name() {
      return server.name();
    }

    @Override
    public SystemDefinition define(Map<String, String> settings) {
      return new OwnSystem(server, jar).definition(lease == null ? server.lease() : lease);
    }
  }

  private OwnSystem(OwnServer server, @Nullable Path jar) {
    this.server = server;
    this.jvm = jar == null ? null : jvm(jar, server.getClass());
  }

  private static ClientJvm jvm(Path jar, Class<?> server) {
    List<String> arguments = List.of(jar.toString(), server.getName());
    return new ClientJvm(new ClientJvm.Program(ServerCalls.class, List.of(), arguments, Map.of()));
  }

  /** The server of a plugin. Throws {@link IllegalArgumentException} if its name is not valid. */
  public static SystemProvider ofPlugin(OwnServer server, Path jar) {
    return new Provider(server, jar.toAbsolutePath().normalize(), null);
  }

  /** The same for the server of a Java test, whose {@code lease} overrides the server's. */
  public static SystemProvider ofTest(OwnServer server, @Nullable Duration lease) {
    return new Provider(server, null, lease);
  }

  private SystemDefinition definition(Duration lease) {
    Claims claims =
        new Claims(
            server.recovery().toMillis(),
            Math.max(0, server.failover().toMillis()),
            server.keepsData(),
            server.consistency(),
            true);
    List<MaintenanceAction> actions = new ArrayList<>();
    new TreeMap<>(server.maintenanceActions())
        .forEach((name, own) -> actions.add(action(name, own)));
    return new SystemDefinition(
        new ServerDefinition(server.name(), this, this, claims)
            .with(Abilities.Containers.class, this)
            .with(Abilities.CheckedFiles.class, Abilities.CheckedFiles.matching(server.logFiles()))
            .with(Abilities.Upgrade.class, new Abilities.Upgrade(server.olderVersion(), ""))
            .with(Abilities.VirtualTime.class, jvm == null ? null : new Abilities.VirtualTime(true))
            .with(LeaseClaims.class, leaseClaims(lease.toMillis()))
            .with(Membership.class, server.members().isPresent() ? new Members() : null)
            .withActions(actions),
        this);
  }

  private LeaseClaims leaseClaims(long millis) {
    boolean wall = server.leaseUsesWallClock();
    boolean ofClient = server.subjectIsClient();
    Arguments.refuse(
        millis <= 0 && (wall || ofClient),
        server.name() + " has claims on leases, but does not state how long a lease lasts");
    long notice = server.lossNoticedWithin().map(Duration::toMillis).orElse(LeaseClaims.NEVER);
    return new LeaseClaims(millis, notice, wall, ofClient, false);
  }

  @Override
  public NodePorts ports() {
    return new NodePorts(server.peerPorts(), NodePorts.Reach.BY_PORT);
  }

  @Override
  public boolean inheritsEnvironment() {
    return true;
  }

  @Override
  public String version(Map<String, String> settings) {
    return server.version();
  }

  @Override
  public Command command(NodePlan plan) {
    return built(() -> server.command(node(plan)));
  }

  @Override
  public Optional<Image> image(Map<String, String> settings) {
    return server.image(settings);
  }

  @Override
  public Command commandInImage(NodePlan plan) {
    return built(() -> server.commandInImage(node(plan)));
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

  private Command built(Callable<List<String>> words) {
    try {
      return new Command(words.call(), Map.of());
    } catch (RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new IllegalStateException(
          server.name() + " failed to build its command: " + ErrorText.of(e), e);
    }
  }

  /** Calls the server where it can reach the nodes. Only the calling thread shows where that is. */
  private @Nullable Object ask(Query query, Object... arguments) throws Exception {
    return jvm != null && ClientJvm.isNeeded()
        ? jvm.query(query.name(), arguments)
        : new ServerCalls(server).query(query.name(), List.of(arguments));
  }

  private boolean holds(Query query, String address) throws IOException, InterruptedException {
    return BoundedCalls.call(() -> Boolean.TRUE.equals(ask(query, address)), READY_MILLIS);
  }

  @Override
  public boolean reportsLeader() {
    return server.leadership().isPresent();
  }

  @Override
  public NodeStatus status(NodePlan plan) {
    return statusOf(LOOPBACK, plan.clientPort());
  }

  @Override
  public NodeStatus statusOf(String host, int port) {
    String address = ProtocolSystem.address(host, port);
    String wrong = notReady(address);
    if (!wrong.isEmpty()) {
      return new NodeStatus(false, "", -1, wrong);
    }
    return reportsLeader() ? role(address) : new NodeStatus(true, "serving", -1, "ready");
  }

  private NodeStatus role(String address) {
    try {
      return new NodeStatus(true, holds(Query.LEADS, address) ? "leader" : "follower", -1, "ready");
    } catch (IOException e) {
      return new NodeStatus(true, "", -1, "the leader query failed: " + e.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new NodeStatus(false, "", -1, "interrupted");
    }
  }

  /** Why a node is not ready, or the empty string. */
  private String notReady(String address) {
    try {
      return holds(Query.READY, address) ? "" : "not ready";
    } catch (IOException e) {
      return "not ready: " + e.getMessage();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "not ready: interrupted";
    }
  }

  private MaintenanceAction action(String name, OwnServer.Action own) {
    return new MaintenanceAction(
        name,
        own.needsLeader(),
        MaintenanceAction.USUAL_TIMEOUT,
        request -> {
          String address = request.node().address();
          var _ = ask(Query.ACTION, address, request.other().name(), request.choice(), name);
          return "";
        });
  }

  private final class Members implements Membership {
    @Override
    public List<String> members(NodePlan asked) throws IOException, InterruptedException {
      Object names =
          BoundedCalls.call(
              () -> Objects.requireNonNull(ask(Query.MEMBERS, address(asked))), MEMBERS_MILLIS);
      return ((List<?>) names).stream().map(String::valueOf).toList();
    }

    @Override
    public void leave(NodePlan member, NodePlan asked) throws IOException, InterruptedException {
      change(Query.LEAVE, member, asked);
    }

    @Override
    public void join(NodePlan member, NodePlan asked) throws IOException, InterruptedException {
      change(Query.JOIN, member, asked);
    }

    @Override
    public boolean joinsAfterStart() {
      return server.members().orElseThrow().joinsAfterStart();
    }

    private void change(Query query, NodePlan member, NodePlan asked)
        throws IOException, InterruptedException {
      var _ =
          BoundedCalls.call(
              () -> Optional.ofNullable(ask(query, address(asked), member.name())), MEMBERS_MILLIS);
    }

    private static String address(NodePlan node) {
      return LOOPBACK + ":" + node.clientPort();
    }
  }

  @Override
  public int largestValue(Map<String, String> settings) {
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
  public Client.Factory clients(
      Workload workload, Function<String, String> address, String scope, long timeoutMillis) {
    return OperationClients.declaring(
        server.operations(),
        workload.name(),
        scope,
        node -> notReady(address.apply(node)),
        node -> open(address.apply(node)));
  }

  private OwnClient open(String address) throws Exception {
    return jvm != null && ClientJvm.isNeeded() ? jvm.open(address) : server.open(address);
  }
}
