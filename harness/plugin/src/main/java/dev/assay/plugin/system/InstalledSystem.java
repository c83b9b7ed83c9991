package dev.assay.plugin.system;

import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.InstalledServer;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Claims;
import dev.assay.core.system.Clients;
import dev.assay.core.system.Launcher;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.StatusProbe;
import dev.assay.core.system.SystemProvider;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.clients.OwnCalls;
import dev.assay.plugin.clients.WorkloadCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A system with an installed server program and {@link OperationClient}s as clients. */
public abstract class InstalledSystem
    implements SystemProvider,
        Launcher,
        StatusProbe,
        Clients,
        Abilities.Containers,
        Abilities.KnownIssues {
  protected static final String LOOPBACK = "127.0.0.1";

  protected final InstalledServer program;
  private final Set<String> operations;

  /** Its clients support exactly the operations of these workloads. */
  protected InstalledSystem(InstalledServer program, List<String> workloads) {
    this.program = program;
    this.operations = WorkloadCalls.ofBuiltIn(workloads);
  }

  /** Opens a client of a node; {@code address} maps a node to its address. May block. */
  protected abstract OperationClient open(String node, Function<String, String> address)
      throws Exception;

  /** Whether its clients implement {@link OperationClient#SET_UP}. */
  protected boolean needsSetUp() {
    return false;
  }

  /** Writes a node's configuration, and returns the command that starts it on this host. */
  protected abstract List<String> configure(NodePlan plan, String host) throws IOException;

  /** Whether a key is the one with which the harness checks that a node serves. */
  public static boolean isProbe(String key) {
    return key.endsWith("-" + WorkloadCalls.SET_UP);
  }

  /** This server with these claims. */
  protected final ServerDefinition server(Claims claims) {
    return new ServerDefinition(name(), this, this, claims)
        .with(Abilities.Containers.class, this)
        .with(Abilities.Heartbeats.class, new Abilities.Heartbeats())
        .with(Abilities.KnownIssues.class, this);
  }

  @Override
  public final Command command(NodePlan plan) {
    InstalledServer.requireNoImage(plan.settings());
    return commandAt(plan, plan.listenHost());
  }

  @Override
  public final Command commandInImage(NodePlan plan) {
    return commandAt(plan, plan.hosts().getOrDefault(plan.name(), LOOPBACK));
  }

  private Command commandAt(NodePlan plan, String host) {
    try {
      return new Command(configure(plan, host), Map.of());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Optional<Image> image(Map<String, String> settings) {
    return program.image(settings);
  }

  @Override
  public final String version(Map<String, String> settings) {
    return program.version(settings);
  }

  @Override
  public final String missing(Map<String, String> settings) {
    return program.missing(settings);
  }

  @Override
  public final Cluster.NodeStatus status(NodePlan plan) {
    return statusOf(LOOPBACK, plan.clientPort());
  }

  @Override
  public final Set<String> operations() {
    return operations;
  }

  @Override
  public final Map<String, String> unsupportedWorkloads() {
    Map<String, String> unsupported = WorkloadCalls.unsupported(operations);
    unsupported.put("register-local", "the system guarantees no order for plain reads");
    return unsupported;
  }

  @Override
  public final Client.Factory clients(
      Workload workload, Function<String, String> address, String scope, long timeoutMillis) {
    return (process, node) ->
        new OwnCalls(
            () -> "",
            () -> open(node, address),
            WorkloadCalls.of(workload.name(), scope, process),
            needsSetUp() ? new OwnCalls.SetUp(scope, workload.name()) : null);
  }
}
