package dev.assay.plugin.system;

import dev.assay.core.spi.Client;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.Claims;
import dev.assay.core.system.Clients;
import dev.assay.core.system.Launcher;
import dev.assay.core.system.NodePorts;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.StatusProbe;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.SystemProvider;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.OwnClient;
import dev.assay.plugin.clients.OwnCalls;
import dev.assay.plugin.clients.WorkloadCalls;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Function;

/**
 * Clients for servers that a description starts, or that run already. The system's settings are the
 * client's options.
 */
public abstract class ProtocolSystem implements SystemProvider, Launcher, StatusProbe, Clients {
  /** The setting that holds {@code client.follows}, if the description has it. */
  public static final String FOLLOWS = "follows";

  /** The option that names a file with the password. */
  public static final String PASSWORD_FILE = "password-file";

  private final Set<String> operations;
  private volatile Map<String, String> addresses = Map.of();

  /** Its clients support exactly the operations of these workloads, and the set-up. */
  protected ProtocolSystem(String... workloads) {
    operations = WorkloadCalls.ofBuiltIn(List.of(workloads));
  }

  /** Creates a client of a node, which it reaches through the fault proxy at {@code address}. */
  protected abstract OperationClient open(String node, String address) throws Exception;

  /** The nodes' own addresses, by name. */
  protected final Map<String, String> addresses() {
    return addresses;
  }

  /** {@code transactions} is the default of that claim, or empty if there are none. */
  protected final SystemDefinition definition(String transactions) {
    Claims claims = new Claims(30_000, 0, true, transactions, true);
    return new SystemDefinition(new ServerDefinition(name(), this, this, claims), this);
  }

  @Override
  public final SystemDefinition attach(SystemDefinition system, RunningCluster cluster)
      throws IOException {
    locate(cluster);
    logIn(cluster);
    return system;
  }

  /** Notes the nodes' own addresses, without contacting them. */
  public final void locate(RunningCluster cluster) {
    Map<String, String> all = new TreeMap<>();
    cluster.nodes().forEach((node, at) -> all.put(node, address(at.getHostString(), at.getPort())));
    locate(all);
  }

  final void locate(Map<String, String> all) {
    addresses = all;
  }

  /** Adopts the credentials of {@code --connect}, and throws as {@link #attach} does. */
  protected void logIn(RunningCluster cluster) throws IOException {
    var _ = Clients.super.attach(definition(""), cluster);
  }

  protected static String address(String host, int port) {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }

  @Override
  public final String missing(Map<String, String> settings) {
    return name()
        + " is only a client protocol: start the server with --file"
        + " (docs/reference/description.md)";
  }

  @Override
  public final NodePorts ports() {
    return new NodePorts(List.of("peer"), NodePorts.Reach.BY_PORT);
  }

  @Override
  public final Command command(NodePlan plan) {
    throw new IllegalArgumentException(missing(plan.settings()));
  }

  @Override
  public final Set<String> operations() {
    return operations;
  }

  @Override
  public Map<String, String> unsupportedWorkloads() {
    return WorkloadCalls.unsupported(operations);
  }

  @Override
  public final Client.Factory clients(
      Workload workload, Function<String, String> address, String scope, long timeoutMillis) {
    return (process, node) ->
        calls(workload, scope, process, () -> open(node, address.apply(node))).onPlatformThread();
  }

  static OwnCalls calls(Workload workload, String scope, int process, Callable<OwnClient> opener) {
    return new OwnCalls(
        () -> "",
        opener,
        WorkloadCalls.of(workload.name(), scope, process),
        new OwnCalls.SetUp(scope, workload.name()));
  }
}
