package dev.assay.core.system;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.Arguments;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.spi.Violation;
import dev.assay.core.spi.Workload;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** Translates the public interface {@link SystemUnderTest}, configured with these settings. */
public record SystemAdapter(SystemUnderTest system, Map<String, String> configuration)
    implements SystemProvider,
        Launcher,
        StatusProbe,
        Clients.Sessions,
        Abilities.Containers,
        Abilities.Bootstrap,
        Abilities.KnownIssues {
  public SystemAdapter(SystemUnderTest system) {
    this(system, Map.of());
  }

  @Override
  public SystemDefinition define(Map<String, String> settings) {
    return new SystemAdapter(system.configured(settings), settings).definition();
  }

  @Override
  public SystemDefinition attach(SystemDefinition own, RunningCluster cluster) throws IOException {
    return new SystemAdapter(system.attached(cluster), configuration).definition();
  }

  private LeaseClaims lease() {
    long millis = system.leaseMillis();
    boolean wall = system.leaseUsesWallClock();
    boolean ofClient = system.subjectIsClient();
    Arguments.refuse(
        millis <= 0 && (wall || ofClient),
        name() + " has claims on leases, but does not state how long a lease lasts");
    return new LeaseClaims(millis, system.lossNoticedWithinMillis(), wall, ofClient, false);
  }

  private SystemDefinition definition() {
    long failover = system.failoverMillis(configuration);
    Claims claims =
        new Claims(
            system.recoveryMillis(), failover, system.keepsData(), system.consistency(), true);
    Map<ActionKind, String> excluded = new TreeMap<>();
    system
        .unsupportedActions()
        .forEach((word, why) -> ActionKind.of(word).ifPresent(kind -> excluded.put(kind, why)));
    var upgrade = new Abilities.Upgrade(system.olderVersion(), system.versionLine());
    return new SystemDefinition(
        new ServerDefinition(name(), this, this, claims, Map.of(), excluded)
            .with(Abilities.Containers.class, this)
            .with(Abilities.Bootstrap.class, this)
            .with(Abilities.KnownIssues.class, this)
            .with(Abilities.CheckedFiles.class, system::durableFiles)
            .with(Abilities.Upgrade.class, upgrade)
            .with(LeaseClaims.class, lease())
            .withActions(system.maintenanceActions())
            .with(Membership.class, system.membership().orElse(null)),
        this);
  }

  @Override
  public NodePorts ports() {
    NodePorts.Reach reach =
        system.announcesAddresses()
            ? NodePorts.Reach.BY_GATEWAY
            : system.connectsFromOwnAddress() ? NodePorts.Reach.BY_SOURCE : NodePorts.Reach.BY_PORT;
    return new NodePorts(system.peerPorts(), system.clientPort(), reach);
  }

  @Override
  public Client.Factory clients(
      Workload workload, Function<String, String> address, String scope, long timeoutMillis) {
    return system
        .clients(workload.name(), address, scope, timeoutMillis)
        .orElseGet(() -> Sessions.super.clients(workload, address, scope, timeoutMillis));
  }

  @Override
  public Coordination.Factory sessions(Function<String, String> address, long timeoutMillis) {
    return system.sessions(address, timeoutMillis);
  }

  @Override
  public void initialize(List<NodePlan> nodes, BooleanSupplier allRun)
      throws IOException, InterruptedException {
    system.initialize(nodes, allRun);
  }

  @Override
  public String name() {
    return system.name();
  }

  @Override
  public String knownCause(Violation violation) {
    return system.knownCause(violation);
  }

  @Override
  public Command command(NodePlan plan) {
    return system.command(plan);
  }

  @Override
  public String version(Map<String, String> settings) {
    return system.version(settings);
  }

  @Override
  public String missing(Map<String, String> settings) {
    return system.missing(settings);
  }

  @Override
  public List<Path> programs() {
    return system.programs();
  }

  @Override
  public boolean inheritsEnvironment() {
    return system.inheritsEnvironment();
  }

  @Override
  public NodeStatus status(NodePlan plan) {
    return system.status(plan);
  }

  @Override
  public NodeStatus statusOf(String host, int port) {
    return system.statusOf(host, port);
  }

  @Override
  public List<String> statusFiles() {
    return system.statusFiles();
  }

  @Override
  public boolean reportsLeader() {
    return system.saysWhoLeads();
  }

  @Override
  public boolean answersAlone() {
    return system.answersAlone();
  }

  @Override
  public Optional<Image> image(Map<String, String> settings) {
    return system.image(settings);
  }

  @Override
  public Command commandInImage(NodePlan plan) {
    return system.commandInImage(plan);
  }

  @Override
  public Optional<Path> scriptFolder() {
    return system.scriptFolder();
  }

  @Override
  public long initMillis() {
    return system.initMillis();
  }

  @Override
  public int largestValue(Map<String, String> settings) {
    return system.largestValue();
  }

  @Override
  public Set<String> operations() {
    return system.operations();
  }

  @Override
  public Map<String, String> unsupportedWorkloads() {
    return system.unsupportedWorkloads();
  }

  @Override
  public boolean arePrograms() {
    return system.clientsArePrograms();
  }

  @Override
  public boolean followsLeader() {
    return system.followsLeader();
  }
}
