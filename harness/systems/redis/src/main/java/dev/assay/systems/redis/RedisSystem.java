package dev.assay.systems.redis;

import dev.assay.checker.txn.Consistency;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.Padding;
import dev.assay.core.spi.ClientSecurity;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.InstalledServer;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.spi.Violation;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Claims;
import dev.assay.core.system.NodePorts;
import dev.assay.core.system.SystemDefinition;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.system.InstalledSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisException;

/** Runs {@code redis-server} twice on each node: as a server and as its Sentinel. */
public final class RedisSystem extends InstalledSystem {
  private static final List<String> WORKLOADS =
      List.of(
          "register",
          "set",
          "counter",
          "append",
          "queue",
          "lock-fenced",
          "election",
          "list-append",
          "rw-register");
  private static final String SENTINEL = "sentinel";
  private static final String SECURITY = "(?i)tls-.*|requirepass|master(auth|user)|user|aclfile";
  private static final String WAIT = "wait";
  private static final Path SHELL = Path.of("/bin/sh");
  private static final int STATUS_MILLIS = 500;

  private static final String FAILOVER =
      "WAIT confirms that replicas have received a write, not that the next master is one of them."
          + " A Sentinel may promote another replica, and the old master accepts writes until it is"
          + " demoted; those writes are then discarded.";

  private static final String RESTART =
      "If a master loses unsynced writes in a restart, its replicas discard those writes too.";

  /** The nodes by the hosts that they announce. */
  private final Map<String, String> nodes = new ConcurrentHashMap<>();

  private volatile int awaited;
  private volatile @Nullable RunningRedis running;

  public RedisSystem() {
    super(new InstalledServer("redis-server", "redis-server"), WORKLOADS);
  }

  @Override
  public String name() {
    return "redis";
  }

  @Override
  public NodePorts ports() {
    return new NodePorts(List.of(SENTINEL), NodePorts.Reach.BY_SOURCE);
  }

  /**
   * A Sentinel that was paused does nothing for 30 s. Failover has no bound: clients need the
   * master itself, so a reachable majority may not serve them.
   */
  @Override
  public SystemDefinition define(Map<String, String> settings) {
    Claims claims = new Claims(75_000, 0, true, Consistency.STRICT_SERIALIZABLE.word(), false);
    String why = "redis-server hangs at startup when libfaketime is loaded";
    return new SystemDefinition(
        server(claims)
            .with(Abilities.VirtualTime.class, new Abilities.VirtualTime(true))
            .with(Abilities.UntestedSecurity.class, Abilities.UntestedSecurity.matching(SECURITY))
            .withoutClocks(why),
        this);
  }

  @Override
  public Optional<Image> image(Map<String, String> settings) {
    return program.image(settings, SHELL);
  }

  @Override
  public String knownCause(Violation violation) {
    boolean ofData =
        Consistency.names().contains(violation.guarantee().name())
            || violation.of(
                "linearizable",
                "durable",
                "counter",
                "append",
                "queue",
                "converges",
                "at-least-once",
                "mutual-exclusion",
                "fenced",
                "one-leader");
    if (!ofData || violation.nodes() == 1 || violation.showsInventedData()) {
      return "";
    }
    boolean synced =
        violation.settings().getOrDefault("appendfsync", "always").equals("always")
            && violation.settings().getOrDefault("appendonly", "yes").equals("yes");
    // The settings and the version of a running cluster are not known.
    boolean mayLose = !synced || violation.version().isEmpty();
    String restart = mayLose && violation.afterRestart() ? RESTART : "";
    return ((violation.leaderChanged() ? FAILOVER : "") + " " + restart).strip();
  }

  /** Clients wait for a majority of the endpoints, as they do on nodes that Assay starts. */
  @Override
  public SystemDefinition attach(SystemDefinition system, RunningCluster cluster)
      throws IOException {
    RunningRedis found = new RunningRedis(cluster);
    found.check();
    running = found;
    awaited = cluster.nodes().size() / 2;
    return system;
  }

  /** Server and Sentinel record the master in their files, so these are written only once. */
  @Override
  protected List<String> configure(NodePlan plan, String host) throws IOException {
    Map<String, String> settings =
        program.own(plan.settings(), Set.of("bind", "port", "dir", "replicaof"));
    int majority = plan.numbers().size() / 2 + 1;
    String wait = Objects.requireNonNullElse(settings.remove(WAIT), Integer.toString(majority - 1));
    if (!wait.matches("[0-8]") || Integer.parseInt(wait) > plan.peers().size()) {
      throw new IllegalArgumentException(
          "--set wait must be 0 to " + plan.peers().size() + " (the replica count), not " + wait);
    }
    awaited = Integer.parseInt(wait);
    plan.hosts().forEach((node, announced) -> nodes.put(announced, node));
    if (!Files.exists(plan.folder().resolve("redis.conf"))) {
      String own = Objects.requireNonNull(plan.hosts().get(plan.name()));
      String common = commonLines(host, own);
      Files.createDirectories(plan.folder().resolve("data"));
      Files.writeString(plan.folder().resolve("sentinel.conf"), common + sentinel(plan, majority));
      StringBuilder server = new StringBuilder(common + serverLines(plan.clientPort(), own));
      server.append(plan.number() == 1 ? "" : "replicaof " + server(plan, first(plan)) + "\n");
      settings.forEach((key, value) -> server.append(key + " " + value + "\n"));
      Files.writeString(plan.folder().resolve("redis.conf"), server);
    }
    return List.of(
        SHELL.toString(),
        "-c",
        "\"$0\" sentinel.conf --sentinel & exec \"$0\" redis.conf",
        program.word(plan.settings()));
  }

  /** The initial master. */
  private static String first(NodePlan plan) {
    return Collections.min(plan.numbers().keySet());
  }

  /** Lists all other nodes, which the Sentinel would take ten seconds to discover. */
  private static String sentinel(NodePlan plan, int majority) {
    StringBuilder text =
        new StringBuilder(
            watchLines(
                Objects.requireNonNull(plan.listen().get(SENTINEL)),
                Objects.requireNonNull(plan.hosts().get(plan.name())),
                id(plan, plan.name()),
                server(plan, first(plan)),
                majority));
    plan.numbers().keySet().stream()
        .filter(node -> !node.equals(first(plan)))
        .forEach(node -> text.append("sentinel known-replica assay " + server(plan, node) + "\n"));
    plan.peers()
        .forEach((node, ports) ->
            text.append(
                "sentinel known-sentinel assay %s %s %s\n"
                    .formatted(plan.hosts().get(node), ports.get(SENTINEL), id(plan, node))));
    return text.toString();
  }

  private static String id(NodePlan plan, String node) {
    return String.format(Locale.ROOT, "%040d", plan.numbers().get(node));
  }

  /** In containers all nodes have the same port. */
  private static String server(NodePlan plan, String node) {
    return plan.hosts().get(node)
        + " "
        + plan.peers().getOrDefault(node, Map.of()).getOrDefault("client", plan.clientPort());
  }

  @Override
  public NodeStatus statusOf(String host, int port) {
    RunningRedis outside = running;
    ClientSecurity security = outside == null ? ClientSecurity.NONE : outside.cluster().security();
    try (Jedis server =
        RedisClient.connect(new HostAndPort(host, port), STATUS_MILLIS, security, host)) {
      String info = server.info("replication");
      String mode =
          info.contains("role:master")
              ? "leader"
              : info.contains("master_link_status:up") ? "follower" : "looking";
      return new NodeStatus(true, mode, -1, info.strip().replaceAll("\\s+", " "));
    } catch (JedisException e) {
      return new NodeStatus(false, "", -1, ErrorText.message(e));
    }
  }

  /** Connects to the master that the node currently follows. */
  @Override
  public int largestValue(Map<String, String> settings) {
    return Padding.unlessLimited(settings, "maxmemory", "proto-max-bulk-len", "buffer-limit");
  }

  @Override
  protected OperationClient open(String node, Function<String, String> address) throws IOException {
    RunningRedis outside = running;
    if (outside != null) {
      String master = outside.master(node, address);
      HostAndPort at = HostAndPort.from(address.apply(master));
      return new RedisClient(outside.connect(master, at, RedisClient.MILLIS), awaited, master);
    }
    List<Object> role;
    try (Jedis own = RedisClient.connect(address.apply(node))) {
      role = own.role();
    }
    String master = role.getFirst().equals("master") ? node : nodes.get(role.get(1).toString());
    if (master == null) {
      throw new IOException(node + " is a replica of an unknown master");
    }
    return new RedisClient(RedisClient.connect(address.apply(master)), awaited, master);
  }

  private static String commonLines(String host, String announced) {
    return """
    bind %s
    bind-source-addr %s
    protected-mode no
    set-proc-title no
    """
        .formatted(host, announced);
  }

  /** The most durable settings, so that any loss is due to a failover. */
  private static String serverLines(int port, String announced) {
    return """
    port %s
    replica-announce-ip %s
    dir data
    save ""
    appendonly yes
    appendfsync always
    repl-diskless-sync-delay 0
    """
        .formatted(port, announced);
  }

  private static String watchLines(
      int port, String announced, String id, String master, int quorum) {
    return """
    port %s
    sentinel announce-ip %s
    sentinel myid %s
    sentinel monitor assay %s %s
    sentinel down-after-milliseconds assay 500
    sentinel failover-timeout assay 2000
    """
        .formatted(port, announced, id, master, quorum);
  }
}
