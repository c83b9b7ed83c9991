package dev.assay.plugin.description;

import dev.assay.checker.txn.Consistency;
import dev.assay.core.fault.ClientSite;
import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.spi.Workload;
import dev.assay.core.steer.HoldsLeases;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Clients;
import dev.assay.core.system.SystemDefinition;
import dev.assay.plugin.ProgramClient;
import dev.assay.plugin.clients.OperationClients;
import dev.assay.plugin.clients.WorkloadCalls;
import dev.assay.plugin.system.HostedProtocol;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Bootstraps the cluster of a description, and connects the clients to it. Serves one run. */
final class DescribedClients implements Clients, Abilities.Bootstrap {
  private static final Duration INIT_PAUSE = Duration.ofMillis(500);

  /** A built-in client cannot know the limits of a server that a description starts. */
  private static final int PROTOCOL_VALUE_BYTES = 1_024;

  private final Description description;
  private final @Nullable SystemDefinition protocol;
  private final ClientSecurity security;
  private final NodeHooks hooks;
  private final StartHook started;
  private final ClientProgram program;
  private final Map<String, NodePlan> nodes = new ConcurrentHashMap<>();
  private final Map<String, String> namesByAddress = new ConcurrentHashMap<>();

  DescribedClients(
      Description description,
      @Nullable SystemDefinition protocol,
      ClientSecurity security,
      ClientProgram program,
      NodeHooks hooks,
      StartHook started) {
    this.security = security;
    this.started = started;
    this.description = description;
    this.protocol = protocol;
    this.program = program;
    this.hooks = hooks;
  }

  @Override
  public long initMillis() {
    return (hooks.has("init") ? hooks.hook("init").timeout().toMillis() : 0)
        + (hooks.has(StartHook.NAME) ? description.claims.recovery().toMillis() : 0)
        + (protocol == null ? 0 : description.claims.recovery().toMillis());
  }

  @Override
  public void initialize(List<NodePlan> plans, BooleanSupplier allRun)
      throws IOException, InterruptedException {
    hooks.secret.restore(plans.getFirst());
    if (hooks.has("init")) {
      repeat(left -> init(plans, left), hooks.hook("init").timeout(), allRun);
    }
    started.initialised();
    // A node may serve only once the others are prepared too.
    repeat(_ -> prepare(plans), description.claims.recovery(), allRun);
    reconnect(plans, allRun);
  }

  private void init(List<NodePlan> plans, Duration limit) throws IOException, InterruptedException {
    NodePlan first = plans.getFirst();
    Hook.Result result = hooks.call("init", first, limit);
    if (result.status() != 0) {
      // This records that the nodes wait: a fault may have cost the secret.
      var _ = unprepared(plans);
    }
    String output = NodeHooks.succeeded(first, result);
    if (description.hasSecret()) {
      hooks.secret.keep(first, output);
    }
  }

  private void prepare(List<NodePlan> plans) throws IOException, InterruptedException {
    List<String> waiting = unprepared(plans);
    if (!waiting.isEmpty()) {
      throw new IOException(waiting.getFirst());
    }
  }

  /** Sets the hook {@code started} off, and says why each node is not yet prepared. */
  private List<String> unprepared(List<NodePlan> plans) throws InterruptedException {
    List<String> waiting = new ArrayList<>();
    for (NodePlan plan : plans) {
      started.pending(plan).ifPresent(status -> waiting.add(plan.name() + ": " + status.detail()));
    }
    return waiting;
  }

  @Override
  public void reconnect(List<NodePlan> plans, BooleanSupplier allRun)
      throws IOException, InterruptedException {
    hooks.secret.restore(plans.getFirst());
    started.initialised();
    Map<String, InetSocketAddress> addresses = new TreeMap<>();
    for (NodePlan plan : plans) {
      nodes.put(plan.name(), plan);
      String host = plan.hosts().getOrDefault(plan.name(), "127.0.0.1");
      namesByAddress.put(host + ":" + description.port, plan.name());
      addresses.put(plan.name(), InetSocketAddress.createUnresolved(host, description.port));
    }
    SystemDefinition builtIn = protocol;
    RunningCluster cluster = new RunningCluster(addresses, security);
    if (builtIn != null && builtIn.clients() instanceof HostedProtocol clients) {
      // A server that is starting may not have its accounts yet.
      clients.locate(cluster);
    } else if (builtIn != null) {
      // Redis finds its master and NATS its number of replicas, as on a running cluster.
      try {
        Attempt attach =
            _ -> {
              var _ = unprepared(plans);
              builtIn.clients().attach(builtIn, cluster);
            };
        repeat(attach, description.claims.recovery(), allRun);
      } catch (IOException e) {
        throw new IOException(
            "protocol: %s cannot use the nodes: %s".formatted(builtIn.name(), e.getMessage()), e);
      }
    }
  }

  private interface Attempt {
    void make(Duration left) throws IOException, InterruptedException;
  }

  /** The last attempt may be cut short by the deadline, so the error before it is reported too. */
  private static void repeat(Attempt attempt, Duration limit, BooleanSupplier allRun)
      throws IOException, InterruptedException {
    long deadline = MonotonicClock.nanos() + limit.toNanos();
    String before = "";
    for (long left = limit.toNanos(); ; left = deadline - MonotonicClock.nanos()) {
      try {
        attempt.make(Duration.ofNanos(Math.max(0, left)));
        return;
      } catch (IOException e) {
        String error = ErrorText.message(e);
        if (deadline - MonotonicClock.nanos() <= INIT_PAUSE.toNanos() || !allRun.getAsBoolean()) {
          String earlier = before.isEmpty() || before.equals(error) ? "" : "; earlier: " + before;
          throw new IOException(
              "%s (tried for up to %d ms%s)".formatted(error, limit.toMillis(), earlier), e);
        }
        before = error;
        MonotonicClock.pause(INIT_PAUSE);
      }
    }
  }

  @Override
  public int largestValue(Map<String, String> given) {
    return protocol == null
        ? program.greeting().largestValue()
        : Math.min(protocol.clients().largestValue(given), PROTOCOL_VALUE_BYTES);
  }

  @Override
  public Set<String> operations() {
    return protocol == null ? program.greeting().operations() : protocol.clients().operations();
  }

  @Override
  public Set<String> specialWorkloads() {
    return protocol == null ? Set.of() : protocol.clients().specialWorkloads();
  }

  @Override
  public Map<String, String> unsupportedWorkloads() {
    // With --client, a program for registers needs no greeting, and may connect at once.
    if (protocol == null && !description.isOfCommands()) {
      program.requireStartable();
    }
    Map<String, String> unsupported =
        new TreeMap<>(
            protocol == null
                ? WorkloadCalls.unsupported(operations())
                : protocol.clients().unsupportedWorkloads());
    String why = "the description sets claims.registers to " + description.claims.registers();
    if (!description.claims.registers().equals("linearizable")) {
      unsupported.put("register", why);
    }
    if (description.claims.registers().equals("none")) {
      unsupported.put("register-local", why);
    }
    if (protocol == null || description.client.isConfigurable()) {
      description
          .claims
          .transactions()
          .or(() -> Optional.ofNullable(protocol).map(own -> own.claims().transactions()))
          .filter(model -> Consistency.of(model).filter(Consistency::keepsTotals).isEmpty())
          .filter(model -> !model.isEmpty())
          .ifPresent(model ->
              unsupported.putIfAbsent(
                  "bank", "claims.transactions is " + model + ", which lets the total change"));
    }
    return unsupported;
  }

  @Override
  public boolean surveysServers() {
    return protocol != null && protocol.clients().surveysServers();
  }

  @Override
  public Set<String> habits() {
    return protocol == null ? program.greeting().habits() : Set.of();
  }

  @Override
  public boolean areSecured() {
    return !security.none();
  }

  @Override
  public boolean arePrograms() {
    return protocol == null;
  }

  @Override
  public boolean followsLeader() {
    return protocol == null
        ? description.client.followsLeader()
        : protocol.clients().followsLeader();
  }

  @Override
  public Client.Factory clients(
      Workload workload, Function<String, String> address, String scope, long timeoutMillis) {
    if (protocol != null) {
      return protocol.clients().clients(workload, address, scope, timeoutMillis);
    }
    // Each site has a factory of its own.
    SharedProgram shared = new SharedProgram();
    return OperationClients.declaring(
        operations(),
        workload.name(),
        scope,
        _ -> "",
        node -> {
          Map<String, String> values = clientValues(node, address);
          boolean sited =
              ClientSite.current().filter(it -> !it.equals(ClientSite.PLAIN)).isPresent();
          ProgramClient client =
              sited && HoldsLeases.shareIn(workload)
                  ? shared.open(() -> program.launch(values))
                  : program.start(values);
          return client.naming(answered -> namesByAddress.getOrDefault(answered, answered));
        });
  }

  private Map<String, String> clientValues(String node, Function<String, String> proxy) {
    if (description.isOfCommands()) {
      return description.placeholders.atAddress(proxy.apply(node));
    }
    Map<String, String> values = hooks.values(Objects.requireNonNull(nodes.get(node)));
    if (!followsLeader()) {
      String address = proxy.apply(node);
      String[] parts = address.split(":", 2);
      values.putAll(
          Map.of("address", address, "addresses", address, "host", parts[0], "port", parts[1]));
    }
    return values;
  }
}
