package dev.assay.systems.nats;

import dev.assay.checker.history.EntryType;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.machine.Machine;
import dev.assay.core.run.Padding;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.InstalledServer;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.SystemUnderTest.DurableFiles;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.spi.Violation;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Claims;
import dev.assay.core.system.NodePorts;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.SystemDefinition;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.system.InstalledSystem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A cluster of {@code nats-server} with JetStream. */
public final class NatsSystem extends InstalledSystem {
  private static final String ROUTE = "route";
  private static final String SECURITY =
      "(?i)tls(\\..*)?|allow_non_tls|authorization(\\..*)?|no_auth_user|operator|resolver";
  private static final String JETSTREAM = "jetstream.";
  private static final List<String> WORKLOADS =
      List.of("register", "counter", "append", "set", "queue");
  private static final int MOST_REPLICAS = 5;

  private static final String SYNC_INTERVAL = JETSTREAM + "sync_interval";

  private static final String UNSYNCED =
      "JetStream acknowledges a write before it is on disk, and by default syncs every minute"
          + " (every two minutes from version 2.10 on). A power loss can therefore lose"
          + " acknowledged writes or the whole stream. From 2.10 on, the server's setting"
          + " jetstream.sync_interval=always prevents this.";

  /** In the second case, each node lacks messages of its snapshot, and waits for a leader. */
  private static final Pattern LOST_STREAM =
      Pattern.compile("(?i)stream not found|catchup aborted, no leader");

  private static final String SAME_REVISION =
      "Up to version 2.9.20, a cluster checks the expected revision only before it replicates a"
          + " write, so several updates of one revision can all succeed, even without faults"
          + " (nats-server issue 4320).";

  private static final Pattern UP_TO_2_9_20 =
      Pattern.compile("(?<![\\d.])2\\.([0-8]\\.\\d+|9\\.(1?\\d|20))\\b");

  private static final String DIVERGED =
      "Before version 2.10.23, a deposed leader can keep and apply log entries that no majority"
          + " stored. Its replica then has different messages at the same sequence numbers, and"
          + " lacks acknowledged messages (nats-server pull requests 5506 and 5957).";

  private static final Pattern UP_TO_2_10_22 =
      Pattern.compile("(?<![\\d.])2\\.(\\d\\.\\d+|10\\.(1?\\d|2[0-2]))\\b");

  /** One per node; on a running cluster 3, or 1 if the server is not clustered. */
  private volatile int replicas = 3;

  private volatile @Nullable RunningCluster running;

  /** The stream that the workload uses. */
  private volatile String stream = StreamCalls.STREAM;

  public NatsSystem() {
    super(new InstalledServer("nats-server", "nats-server"), WORKLOADS);
  }

  @Override
  public String name() {
    return "nats";
  }

  @Override
  public NodePorts ports() {
    return new NodePorts(List.of(ROUTE), NodePorts.Reach.BY_PORT);
  }

  @Override
  public SystemDefinition define(Map<String, String> settings) {
    // An election begins after 4 to 9 s, which cannot be set, and may need several rounds.
    ServerDefinition server =
        server(new Claims(60_000, 30_000))
            .with(Abilities.CheckedFiles.class, NatsSystem::checkedFiles)
            .withActions(new NatsActions(this::security).all())
            .with(Abilities.UntestedSecurity.class, Abilities.UntestedSecurity.matching(SECURITY))
            .with(Abilities.FaultReports.class, new NatsAssertions())
            .with(Abilities.VirtualTime.class, new Abilities.VirtualTime(true))
            .with(Abilities.LastingDamage.class, new Abilities.LastingDamage());
    String why =
        "it can make fsync fail, but JetStream rarely calls fsync unless you add --set "
            + SYNC_INTERVAL
            + "=always";
    return new SystemDefinition(
        syncsAlways(settings) ? server : server.without(why, ActionKind.DISK_ERROR), this);
  }

  /**
   * The streams' message blocks and Raft's snapshots, which have checksums. Raft's log is left out:
   * no protocol survives a voter that silently loses its tail.
   */
  static DurableFiles checkedFiles(List<String> names) {
    return new DurableFiles(
        List.of(),
        List.of(),
        names.stream()
            .filter(name ->
                name.matches(".*/streams/[^/]+/msgs/\\d+\\.blk|.*/snapshots/snap\\.\\d+\\.\\d+"))
            .sorted()
            .toList());
  }

  private ClientSecurity security() {
    RunningCluster cluster = running;
    return cluster == null ? ClientSecurity.NONE : cluster.security();
  }

  private static boolean syncsAlways(Map<String, String> settings) {
    return settings.getOrDefault(SYNC_INTERVAL, "").replace("\"", "").equalsIgnoreCase("always");
  }

  /** An unparsable version is treated as an old one. */
  @Override
  public String knownCause(Violation violation) {
    if (violation.showsInventedData()) {
      return "";
    }
    String version = violation.version();
    boolean unreadable = !version.matches(".*\\d+\\.\\d+.*");
    boolean old = unreadable || UP_TO_2_9_20.matcher(version).find();
    boolean ofBucket = violation.of("linearizable", "counter", "append");
    boolean ofStream = violation.of("durable", "queue", "converges", "at-least-once");
    List<String> causes = new ArrayList<>();
    if (ofBucket && old && violation.nodes() > 1 && showsRivalUpdates(violation)) {
      causes.add(SAME_REVISION);
    }
    if ((ofBucket || ofStream || (violation.of("recovers") && lostStream(violation)))
        && violation.after("power-loss")
        && !syncsAlways(violation.settings())) {
      causes.add(UNSYNCED);
    }
    if (ofStream
        && violation.leaderChanged()
        && violation.faults().stream().anyMatch(kind -> kind.startsWith("partition"))
        && (unreadable || UP_TO_2_10_22.matcher(version).find())) {
      causes.add(DIVERGED);
    }
    return String.join(" ", causes);
  }

  /** Counters and lists change only by updates of a revision, but a register also has writes. */
  private static boolean showsRivalUpdates(Violation violation) {
    return violation.of("linearizable")
        ? violation.guarantee().evidence().stream()
            .anyMatch(line -> line.f().equals("cas") && line.type() != EntryType.INVOKE)
        : !violation.showsOnly("stale");
  }

  private static boolean lostStream(Violation violation) {
    return Stream.concat(
            Stream.concat(
                Stream.of(violation.guarantee().reason()), violation.guarantee().story().stream()),
            violation.history().stream().flatMap(line -> Stream.ofNullable(line.error())))
        .anyMatch(LOST_STREAM.asPredicate());
  }

  @Override
  public SystemDefinition attach(SystemDefinition system, RunningCluster cluster)
      throws IOException {
    for (Map.Entry<String, InetSocketAddress> node : cluster.nodes().entrySet()) {
      String host = cluster.host(node.getKey());
      try {
        if (!ServerStatus.clustered(host, node.getValue().getPort(), cluster.security())) {
          replicas = 1;
        }
      } catch (IOException e) {
        throw cluster.refused(node.getKey(), e);
      }
    }
    running = cluster;
    return system;
  }

  @Override
  protected List<String> configure(NodePlan plan, String host) throws IOException {
    if (plan.numbers().size() > MOST_REPLICAS) {
      throw new IllegalArgumentException(
          "--nodes must be at most 5, the most replicas that a NATS stream can have");
    }
    replicas = plan.numbers().size();
    StringBuilder text = new StringBuilder(serverLines(plan.name(), host, plan.clientPort()));
    List<String> routes = new ArrayList<>();
    plan.peers()
        .forEach((node, ports) ->
            routes.add("\"nats://" + plan.hosts().get(node) + ":" + ports.get(ROUTE) + "\""));
    if (!routes.isEmpty()) {
      text.append(
          clusterLines(
              host, Objects.requireNonNull(plan.listen().get(ROUTE)), String.join(", ", routes)));
    }
    StringBuilder jetstream =
        new StringBuilder("jetstream {\nstore_dir: data\nmax_file_store: 1G\n");
    program
        .own(
            plan.settings(),
            Set.of("server_name", "listen", "port", "cluster", "jetstream", "jetstream.store_dir"))
        .forEach((key, value) ->
            (key.startsWith(JETSTREAM) ? jetstream : text)
                .append(key.replace(JETSTREAM, "") + ": " + value + "\n"));
    Files.writeString(plan.folder().resolve("nats.conf"), text.append(jetstream).append("}\n"));
    return List.of(program.word(plan.settings()), "-c", "nats.conf");
  }

  @Override
  public NodeStatus statusOf(String host, int port) {
    RunningCluster cluster = running;
    return cluster == null
        ? ServerStatus.ask(host, port)
        : ServerStatus.ask(host, port, cluster.security(), stream);
  }

  @Override
  public int largestValue(Map<String, String> settings) {
    return Padding.unlessLimited(settings, "max_payload", "max_pending", "max_file_store");
  }

  @Override
  protected boolean needsSetUp() {
    return true;
  }

  @Override
  protected OperationClient open(String node, Function<String, String> address)
      throws IOException, InterruptedException {
    RunningCluster cluster = running;
    String host = cluster == null ? "" : cluster.host(node);
    return Machine.current().isVirtual()
        ? new WireClient(address.apply(node), replicas, security(), host)
        : new NatsClient(address.apply(node), replicas, security(), host, used -> stream = used);
  }

  private static String serverLines(String name, String host, int port) {
    return """
    server_name: %s
    listen: "%s:%s"
    accounts {
      APP { jetstream: enabled, users: [{user: app, password: app}] }
      SYS { users: [{user: sys, password: sys}] }
    }
    system_account: SYS
    no_auth_user: app
    """
        .formatted(name, host, port);
  }

  /**
   * Servers gossip each other's addresses, which would bypass the proxy. So each advertises an
   * address on which it does not listen, and only the configured routes connect.
   */
  private static String clusterLines(String host, int port, String routes) {
    return """
    cluster {
      name: assay
      listen: "%s:%s"
      advertise: "127.0.0.2:%<s"
      no_advertise: true
      routes: [%s]
    }
    """
        .formatted(host, port, routes);
  }
}
