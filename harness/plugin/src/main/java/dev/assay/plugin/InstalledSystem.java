package dev.assay.plugin;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.InstalledServer;
import dev.assay.core.spi.SystemUnderTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A system with an installed server program and {@link OperationClient}s as clients. */
public abstract class InstalledSystem implements SystemUnderTest {
  protected static final String LOOPBACK = "127.0.0.1";

  protected final InstalledServer program;
  private final Set<String> operations;

  /** Its clients support exactly the operations of these workloads. */
  protected InstalledSystem(InstalledServer program, List<String> workloads) {
    this.program = program;
    this.operations =
        workloads.stream()
            .flatMap(name -> WorkloadCalls.needs(name).stream())
            .collect(Collectors.toSet());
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

  /** {@link #unsupportedActions} plus the clock faults, with this reason. */
  protected final Map<String, String> withoutClocks(String why) {
    Map<String, String> unsupported = new TreeMap<>(SystemUnderTest.super.unsupportedActions());
    List.of(ActionKind.CLOCK_JUMP, ActionKind.CLOCK_SKEW, ActionKind.CLOCK_DRIFT)
        .forEach(clock -> unsupported.put(clock.word(), why));
    return unsupported;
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
  public final boolean inheritsEnvironment() {
    return false;
  }

  @Override
  public final Cluster.NodeStatus status(NodePlan plan) {
    return statusOf(LOOPBACK, plan.clientPort());
  }

  @Override
  public final Map<String, String> unsupportedWorkloads() {
    Map<String, String> unsupported = WorkloadCalls.unsupported(operations);
    unsupported.put("register-local", "the system guarantees no order for plain reads");
    return unsupported;
  }

  @Override
  public final Optional<Client.Factory> clients(
      String workload, Function<String, String> address, String scope, long timeoutMillis) {
    return Optional.of((process, node) ->
        new OwnCalls(
            () -> "",
            () -> open(node, address),
            WorkloadCalls.of(workload, scope, process),
            needsSetUp() ? new OwnCalls.SetUp(scope, workload) : null));
  }

  @Override
  public final Coordination.Factory sessions(Function<String, String> address, long timeoutMillis) {
    throw new UnsupportedOperationException(name() + " has no sessions");
  }
}
