package dev.assay.plugin.description;

import dev.assay.checker.txn.Consistency;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.Arguments;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.InstalledServer;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.plugin.OwnSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The system that a description defines. {@link #configured} returns one run's instance. */
public final class DescribedSystem implements SystemUnderTest {
  /** The file in a run's folder that lists the calls of hooks. */
  public static final String HOOKS_LOG = "hooks.log";

  private static final Pattern VERSION = Pattern.compile("\\d+\\.\\d+[\\w.+-]*");
  private static final Duration INIT_PAUSE = Duration.ofMillis(500);

  private final Description description;
  private final @Nullable SystemUnderTest protocol;
  private final Map<String, String> settings;
  private final NodeHooks hooks;
  private final NodeProbes probes;
  private final Map<String, NodePlan> nodes = new ConcurrentHashMap<>();
  private final Map<String, String> namesByAddress = new ConcurrentHashMap<>();
  private final Map<Path, String> written = new ConcurrentHashMap<>();
  private final Map<Map<String, String>, String> versions = new ConcurrentHashMap<>();

  /** Takes the built-in system that {@link Description#protocol} names, if it names one. */
  public DescribedSystem(Description description, @Nullable SystemUnderTest protocol) {
    this(description, protocol, Map.of());
  }

  private DescribedSystem(
      Description description, @Nullable SystemUnderTest protocol, Map<String, String> settings) {
    this.description = description;
    this.protocol = protocol;
    this.settings = Map.copyOf(settings);
    this.hooks = new NodeHooks(description);
    this.probes = new NodeProbes(description.port, hooks, protocol, program(_ -> ""));
  }

  @Override
  public String name() {
    return description.name;
  }

  @Override
  public SystemUnderTest configured(Map<String, String> given) {
    given.forEach(
        (key, value) -> description.placeholders.check(key.replaceFirst("^older\\.", ""), value));
    return new DescribedSystem(description, protocol, given);
  }

  @Override
  public String version(Map<String, String> given) {
    return hooks.has("version")
        ? versions.computeIfAbsent(Map.copyOf(given), this::askVersion)
        : "";
  }

  private String askVersion(Map<String, String> given) {
    Hook hook = hooks.hook("version");
    try {
      Hook.Result said = hook.run(description.placeholders.global(given), hook.timeout());
      Arguments.refuse(said.status() != 0, name() + ": " + said.text());
      Matcher number = VERSION.matcher(said.output());
      return number.find()
          ? number.group().replaceFirst("\\.jar$", "")
          : "%.60s".formatted(said.output().strip().lines().findFirst().orElse(""));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "";
    }
  }

  @Override
  public String missing(Map<String, String> given) {
    return description.programs.stream()
        .filter(program -> find(program).isEmpty())
        .map(program -> name() + " needs the program " + program + ", which is not on the PATH")
        .findFirst()
        .orElse("");
  }

  private static Optional<Path> find(String program) {
    return new InstalledServer(program, "").find(Map.of());
  }

  /** Nodes choose their own ports; the name only indicates that they have links. */
  @Override
  public List<String> peerPorts() {
    return List.of("peer");
  }

  @Override
  public OptionalInt clientPort() {
    return OptionalInt.of(description.port);
  }

  @Override
  public Command command(NodePlan plan) {
    return start(plan, List.of("sh", "-c", description.command.orElseThrow()));
  }

  @Override
  public Optional<Image> image(Map<String, String> given) {
    if (description.image.isPresent() || description.programs.isEmpty()) {
      return description.image.map(
          image -> Image.existing(image.fill(description.placeholders.global(given))));
    }
    List<Path> programs = new ArrayList<>(List.of(Path.of("/bin/sh")));
    programs.addAll(programs());
    Image built = new Image("assay-" + name(), false, List.of(), List.of(), programs, List.of());
    return missing(given).isEmpty() ? Optional.of(built) : Optional.empty();
  }

  @Override
  public List<Path> programs() {
    return description.programs.stream().flatMap(program -> find(program).stream()).toList();
  }

  @Override
  public Optional<Path> scriptFolder() {
    return description.hasCommand() && description.arguments.isEmpty()
        ? Optional.of(description.placeholders.here())
        : Optional.empty();
  }

  @Override
  public Command commandInImage(NodePlan plan) {
    if (scriptFolder().isEmpty()) {
      Map<String, String> values = hooks.values(plan);
      return start(plan, description.arguments.stream().map(word -> word.fill(values)).toList());
    }
    Command command = start(plan, List.of("/bin/sh", "-c", description.command.orElseThrow()));
    Map<String, String> environment = new TreeMap<>(command.environment());
    if (description.image.isEmpty()) {
      // A built image has the programs where this machine has them.
      environment.putIfAbsent("PATH", System.getenv("PATH") + ":/usr/sbin");
    }
    return new Command(command.words(), environment);
  }

  private Command start(NodePlan plan, List<String> words) {
    Map<String, String> values = hooks.values(plan);
    try {
      Files.createDirectories(plan.folder().resolve("data"));
      for (Map.Entry<String, Template> file : description.files.entrySet()) {
        write(plan.folder().resolve(file.getKey()), file.getValue().fill(values));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Map<String, String> environment = Placeholders.environment(values);
    description.environment.forEach((name, value) -> environment.put(name, value.fill(values)));
    return new Command(words, environment);
  }

  /** Some servers keep state in their configuration, which a restart must not discard. */
  private void write(Path file, String text) throws IOException {
    if (!text.equals(written.get(file)) || !Files.exists(file)) {
      Files.createDirectories(file.resolveSibling(""));
      Files.deleteIfExists(file);
      Files.writeString(file, text, StandardOpenOption.CREATE, StandardOpenOption.SYNC);
      written.put(file, text);
    }
  }

  @Override
  public long initMillis() {
    return (hooks.has("init") ? hooks.hook("init").timeout().toMillis() : 0)
        + (protocol == null ? 0 : recoveryMillis());
  }

  @Override
  public void initialize(List<NodePlan> plans, BooleanSupplier allRun)
      throws IOException, InterruptedException {
    Map<String, InetSocketAddress> addresses = new TreeMap<>();
    for (NodePlan plan : plans) {
      nodes.put(plan.name(), plan);
      String host = plan.hosts().getOrDefault(plan.name(), "127.0.0.1");
      namesByAddress.put(host + ":" + description.port, plan.name());
      addresses.put(plan.name(), InetSocketAddress.createUnresolved(host, description.port));
    }
    NodePlan first = plans.getFirst();
    if (hooks.has("init")) {
      Attempt init = left -> NodeHooks.succeeded(first, hooks.call("init", first, left));
      repeat(init, hooks.hook("init").timeout(), allRun);
    }
    SystemUnderTest builtIn = protocol;
    if (builtIn != null) {
      // Redis finds its master and NATS its number of replicas, as on a running cluster.
      RunningCluster cluster = new RunningCluster(addresses, ClientSecurity.NONE, false);
      repeat(_ -> builtIn.attached(cluster), description.claims.recovery(), allRun);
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
        String error = String.valueOf(e.getMessage());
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
  public NodeStatus status(NodePlan plan) {
    return probes.status(plan);
  }

  @Override
  public boolean saysWhoLeads() {
    return probes.knowsLeader();
  }

  /** An unknown server may open its port only when it has found a majority. */
  @Override
  public boolean answersAlone() {
    return false;
  }

  @Override
  public long recoveryMillis() {
    return description.claims.recovery().toMillis();
  }

  @Override
  public long failoverMillis(Map<String, String> given) {
    return description.claims.failover().toMillis();
  }

  @Override
  public boolean keepsData() {
    return description.claims.keepsData();
  }

  @Override
  public String consistency() {
    String usual =
        protocol == null ? Consistency.STRICT_SERIALIZABLE.word() : protocol.consistency();
    return usual.isEmpty() ? "" : description.claims.transactions().orElse(usual);
  }

  @Override
  public Map<String, String> unsupportedWorkloads() {
    if (protocol == null) {
      program(_ -> "").requireStartable();
    }
    Map<String, String> unsupported = new TreeMap<>(speaker(_ -> "").unsupportedWorkloads());
    String why = "the description sets claims.registers to " + description.claims.registers();
    if (!description.claims.registers().equals("linearizable")) {
      unsupported.put("register", why);
    }
    if (description.claims.registers().equals("none")) {
      unsupported.put("register-local", why);
    }
    return unsupported;
  }

  @Override
  public Map<String, String> unsupportedActions() {
    Map<String, String> unsupported = new OwnSystem(program(_ -> "")).unsupportedActions();
    if (membership().isPresent()) {
      unsupported.remove(ActionKind.MEMBERSHIP.word());
    }
    return unsupported;
  }

  @Override
  public DurableFiles durableFiles(List<String> names) {
    return new OwnSystem(program(_ -> "")).durableFiles(names);
  }

  @Override
  public Optional<Membership> membership() {
    return hooks.has("members") ? Optional.of(hooks) : Optional.empty();
  }

  @Override
  public boolean followsLeader() {
    return description.followsLeader;
  }

  @Override
  public Optional<Client.Factory> clients(
      String workload, Function<String, String> address, String scope, long timeoutMillis) {
    return speaker(address)
        .clients(workload, protocol == null ? node -> node : address, scope, timeoutMillis);
  }

  @Override
  public Coordination.Factory sessions(Function<String, String> address, long timeoutMillis) {
    return speaker(address).sessions(address, timeoutMillis);
  }

  /** The system whose clients are used. */
  private SystemUnderTest speaker(Function<String, String> proxy) {
    return protocol == null ? new OwnSystem(program(proxy)) : protocol;
  }

  private ClientProgram program(Function<String, String> proxy) {
    return new ClientProgram(
        description,
        settings,
        node -> clientValues(node, proxy),
        address -> namesByAddress.getOrDefault(address, address));
  }

  private Map<String, String> clientValues(String node, Function<String, String> proxy) {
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
