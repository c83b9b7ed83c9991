package dev.assay.plugin.system;

import dev.assay.core.run.ErrorText;
import dev.assay.core.spi.Client;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Clients;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.StatusProbe;
import dev.assay.core.system.SystemDefinition;
import dev.assay.plugin.OwnClient;
import dev.assay.plugin.clients.ClientHost;
import dev.assay.plugin.clients.ClientJvm;
import java.io.File;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The clients and status queries of a {@link ProtocolSystem} for nodes that the harness starts. On
 * virtual time they run in a {@link ClientJvm}, which has an instance of the same system.
 */
public final class HostedProtocol implements Clients, StatusProbe {
  /** The options are variables, because the paths in those are translated for hosted programs. */
  private static final String OPTION = "ASSAY_OPTION_";

  private final ProtocolSystem system;
  private final ClientJvm jvm;

  private HostedProtocol(ProtocolSystem system, Map<String, String> options) {
    Map<String, String> environment = new TreeMap<>();
    options.forEach((key, value) -> environment.put(OPTION + key, value));
    List<String> arguments = List.of(system.getClass().getName());
    this.system = system;
    this.jvm =
        new ClientJvm(new ClientJvm.Program(Inside.class, jars(system), arguments, environment));
  }

  /** Defines the system with these options, so that it works on virtual time too. */
  public static SystemDefinition define(ProtocolSystem system, Map<String, String> options) {
    ServerDefinition own = system.define(options).server();
    HostedProtocol hosted = new HostedProtocol(system, options);
    return new SystemDefinition(
        new ServerDefinition(
                own.name(), own.launcher(), hosted, own.claims(), own.abilities(), own.excluded())
            .with(Abilities.VirtualTime.class, new Abilities.VirtualTime(true)),
        hosted);
  }

  private static List<Path> jars(ProtocolSystem system) {
    return system.getClass().getClassLoader() instanceof URLClassLoader own
        ? Stream.of(own.getURLs()).map(ClientJvm::path).toList()
        : Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
            .filter(entry -> !entry.isEmpty())
            .map(Path::of)
            .filter(Files::exists)
            .toList();
  }

  /** Notes the nodes' own addresses, without contacting them. */
  public void locate(RunningCluster cluster) {
    system.locate(cluster);
  }

  @Override
  public Client.Factory clients(
      Workload workload, Function<String, String> address, String scope, long timeoutMillis) {
    if (!ClientJvm.isNeeded()) {
      return system.clients(workload, address, scope, timeoutMillis);
    }
    return (process, node) ->
        ProtocolSystem.calls(
            workload,
            scope,
            process,
            () -> jvm.open(node, address.apply(node), system.addresses()));
  }

  @Override
  public NodeStatus status(NodePlan plan) {
    if (!ClientJvm.isNeeded()) {
      return system.status(plan);
    }
    try {
      Object answer = jvm.query("status", plan.name(), plan.clientPort(), plan.hosts());
      List<?> fields = (List<?>) Objects.requireNonNull(answer);
      return new NodeStatus(
          (Boolean) fields.get(0),
          (String) fields.get(1),
          (Long) fields.get(2),
          (String) fields.get(3),
          texts(fields.get(4)));
    } catch (IOException e) {
      return new NodeStatus(false, "", -1, ErrorText.of(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new NodeStatus(false, "", -1, "interrupted");
    }
  }

  private static Map<String, String> texts(Object map) {
    Map<String, String> texts = new TreeMap<>();
    ((Map<?, ?>) map).forEach((key, value) -> texts.put((String) key, (String) value));
    return texts;
  }

  @Override
  public boolean reportsLeader() {
    return system.reportsLeader();
  }

  @Override
  public int largestValue(Map<String, String> settings) {
    return system.largestValue(settings);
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
  public boolean followsLeader() {
    return system.followsLeader();
  }

  /** The part that runs in the JVM. */
  record Inside(ProtocolSystem system) implements ClientHost.Code {
    /** Takes the name of the system's class. */
    static void main(String[] arguments) throws Exception {
      ClientHost.serve(() -> of(arguments[0]), Executors.newCachedThreadPool());
    }

    private static Inside of(String name) throws ReflectiveOperationException {
      Map<String, String> options = new TreeMap<>();
      System.getenv()
          .forEach((variable, value) -> {
            if (variable.startsWith(OPTION)) {
              options.put(variable.substring(OPTION.length()), value);
            }
          });
      ProtocolSystem system =
          Class.forName(name).asSubclass(ProtocolSystem.class).getConstructor().newInstance();
      var _ = system.define(options);
      return new Inside(system);
    }

    @Override
    public Object query(String name, List<?> arguments) {
      NodePlan plan =
          new NodePlan(
              (String) arguments.get(0),
              0,
              Path.of(""),
              ((Long) arguments.get(1)).intValue(),
              Map.of(),
              Map.of(),
              Map.of(),
              texts(arguments.get(2)),
              0,
              Map.of(),
              Map.of());
      NodeStatus now = system.status(plan);
      return List.of(now.reachable(), now.mode(), now.epoch(), now.detail(), now.state());
    }

    @Override
    public OwnClient open(List<?> arguments) throws Exception {
      system.locate(texts(arguments.get(2)));
      return system.open((String) arguments.get(0), (String) arguments.get(1));
    }
  }
}
