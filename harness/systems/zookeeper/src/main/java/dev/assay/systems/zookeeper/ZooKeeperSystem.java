package dev.assay.systems.zookeeper;

import dev.assay.checker.history.Events;
import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.machine.Machine;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.spi.Violation;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Claims;
import dev.assay.core.system.Launcher;
import dev.assay.core.system.NodePorts;
import dev.assay.core.system.SecureSetting;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.StatusProbe;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.SystemProvider;
import dev.assay.systems.zookeeper.client.Ensemble;
import dev.assay.systems.zookeeper.client.Reconfig;
import dev.assay.systems.zookeeper.client.ServerJvm;
import dev.assay.systems.zookeeper.client.ZooCfgWriter;
import dev.assay.systems.zookeeper.client.ZooKeeperClients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** ZooKeeper's released server, one JVM for each node. */
public final class ZooKeeperSystem
    implements SystemProvider, Launcher, StatusProbe, Abilities.Containers, Abilities.KnownIssues {
  /**
   * A server reports only its last zxid, whose upper half is the epoch. A new leader sets it a
   * moment after it begins to serve, and a snapshot or a reload may lower it.
   */
  private static final ClaimedInvariants INVARIANTS =
      new ClaimedInvariants("epoch", "zxid", List.of(), List.of(), Map.of(), "zxid", true);

  private static final String EPOCH_FILE = "data/version-2/currentEpoch";
  private static final String MAIN = "org.apache.zookeeper.server.quorum.QuorumPeerMain";
  private static final String VERSION_LINE = "Zookeeper version: ";
  private static final String QUORUM = "quorum";
  private static final String ELECTION = "election";
  private static final String LOOPBACK = "127.0.0.1";

  private static final long RECOVERY_MILLIS = 20_000;

  /** Usually one second, but over five if the leader fails soon after another node restarts. */
  private static final long FAILOVER_MILLIS = 20_000;

  /** The reference server's timeouts, and a wide range of session timeouts. */
  private static final Map<String, String> USUAL =
      Map.of(
          "tickTime", "200",
          "initLimit", "15",
          "syncLimit", "5",
          "minSessionTimeout", "400",
          "maxSessionTimeout", "60000",
          "maxClientCnxns", "0",
          "autopurge.purgeInterval", "0");

  private static final List<String> LOGGING =
      List.of(
          "-Dorg.slf4j.simpleLogger.defaultLogLevel=warn",
          "-Dorg.slf4j.simpleLogger.showDateTime=true",
          "-Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss.SSS");

  /** The JDK modules that the server and its libraries need, according to jdeps. */
  private static final List<String> MODULES =
      List.of(
          "java.base",
          "java.logging",
          "java.management",
          "java.naming",
          "java.security.jgss",
          "java.security.sasl",
          "java.xml",
          "jdk.jfr",
          "jdk.unsupported");

  private final ServerJars supplied;
  private final Ensemble ensemble = new Ensemble();

  /** The started nodes as {@code reconfig} takes them: it refuses a line without a client port. */
  private final Map<String, String> lines = new ConcurrentHashMap<>();

  /** For {@link java.util.ServiceLoader}. */
  public ZooKeeperSystem() {
    this(ServerJars.ofThisJvm());
  }

  private ZooKeeperSystem(ServerJars supplied) {
    this.supplied = supplied;
  }

  @Override
  public ZooKeeperSystem withServerJars(List<Path> jars) {
    return new ZooKeeperSystem(new ServerJars(jars));
  }

  @Override
  public Map<String, String> usualSettings() {
    return USUAL;
  }

  @Override
  public String name() {
    return "zookeeper";
  }

  @Override
  public Map<String, String> stockSettings() {
    return ZooCfgWriter.STOCK_SETTINGS;
  }

  @Override
  public Map<String, String> settingsFor(List<String> faults) {
    return Reconfig.settingsFor(faults);
  }

  @Override
  public SystemDefinition define(Map<String, String> settings) {
    var _ = ServerJvm.options(settings);
    ensemble.configure(settings, /* sasl= */ true);
    long failover = Math.max(FAILOVER_MILLIS, ZooCfgWriter.failoverMillis(settings));
    ServerDefinition server =
        new ServerDefinition(name(), this, this, new Claims(RECOVERY_MILLIS, failover))
            .with(Abilities.Containers.class, this)
            .with(Abilities.Heartbeats.class, new Abilities.Heartbeats())
            .with(Abilities.UntestedSecurity.class, ZooCfgWriter::isUntestedSecurity)
            .with(Abilities.KnownIssues.class, this)
            .with(
                Abilities.SharedLogin.class,
                Abilities.SharedLogin.when(SecureSetting.isOn(settings)))
            .with(ClaimedInvariants.class, INVARIANTS)
            .with(Abilities.Tunable.class, new ZooKeeperTuning())
            .withActions(ZooKeeperActions.all(ensemble))
            .with(LeaseClaims.class, LeaseClaims.OF_SESSIONS)
            .with(Abilities.VirtualTime.class, new Abilities.VirtualTime(false))
            .with(Abilities.Upgrade.class, new Abilities.Upgrade(Map.of(), VERSION_LINE));
    boolean old = version(settings).matches("3\\.[0-5]\\..*");
    return new SystemDefinition(
        new Reconfig(node -> lines.getOrDefault(node.name(), "")).offeredBy(server, settings),
        new ZooKeeperClients(ensemble, !old));
  }

  /**
   * A server announces the election address on which it listens, and a peer with a higher id calls
   * back there. Only a gateway leads that call through the proxy.
   */
  @Override
  public NodePorts ports() {
    return new NodePorts(List.of(QUORUM, ELECTION), NodePorts.Reach.BY_GATEWAY);
  }

  @Override
  public String knownCause(Violation violation) {
    if (violation.of("linearizable") && missesLaterEpoch(violation)) {
      return "The sync request is not a quorum operation (ZOOKEEPER-1675): a leader that does not"
          + " yet know that it was deposed answers from its own data, so a read after a sync may be"
          + " stale.";
    }
    if (violation.of("ephemerals")
        && violation.showsOnly("survives")
        && violation.leaderChanged()
        && violation.after("pause", "pause-leader")) {
      return "A leader that wakes up from a pause may report a session as expired before it learns"
          + " that it was deposed. The session's znodes remain until the new leader expires it.";
    }
    if (!violation.of("survives", "recovers")) {
      return "";
    }
    List<String> causes = new ArrayList<>();
    boolean gap = violation.logged().test("Committed proposal cached out of order");
    if (violation.after("power-loss") && (gap || violation.logged().test("No snapshot found"))) {
      causes.add(
          "A node does not fsync the snapshot that it writes when it begins to serve, so after a"
              + " power loss it may fail to start with \"No snapshot found, but there are log"
              + " entries\" (see ZOOKEEPER-3056). If it was killed before the power loss, its log"
              + " may instead have a gap, which it reports as \"Committed proposal cached out of"
              + " order\".");
    }
    if (violation.after("disk-readonly")
        && violation.logged().test("is older than the last zxid")) {
      causes.add(
          "A node that could not write an epoch to a read-only disk may fail to start with \"The"
              + " current epoch is older than the last zxid\".");
    }
    if (gap && violation.after("disk-error", "disk-full", "disk-readonly")) {
      causes.add(
          "A failed write may leave a gap in the log, which ZooKeeper reports as \"Committed"
              + " proposal cached out of order\".");
    }
    return String.join(" ", causes);
  }

  /** A deposed leader has all writes of its own epoch, which is the upper half of their zxids. */
  private static boolean missesLaterEpoch(Violation violation) {
    OptionalLong newest =
        violation.guarantee().evidence().stream()
            .flatMap(line -> Stream.ofNullable(line.hint()))
            .flatMap(hint -> Stream.ofNullable(hint.number()))
            .mapToLong(zxid -> zxid >>> Integer.SIZE)
            .max();
    return violation.oldLeaders().stream()
        .anyMatch(leader ->
            newest.isEmpty()
                || !(Events.fields(leader).get("epoch") instanceof Long epoch)
                || newest.getAsLong() > epoch);
  }

  @Override
  public Command command(NodePlan plan) {
    ServerJars jars = supplied.or(plan.settings());
    return command(plan, jars, System.getProperty("java.home"), jars.classPath());
  }

  @Override
  public String version(Map<String, String> settings) {
    return supplied.or(settings).version().orElse("");
  }

  /** Releases before 3.4.6 bind their peer ports without an address. */
  @Override
  public boolean listensOnAllInterfaces(Map<String, String> settings) {
    return version(settings).matches("3\\.([0-3]\\.\\d+|4\\.[0-5])(\\D.*)?");
  }

  @Override
  public Optional<Image> image(Map<String, String> settings) {
    return Optional.of(Image.ofJava("assay-zookeeper", MODULES, supplied.or(settings).all()));
  }

  @Override
  public Command commandInImage(NodePlan plan) {
    return command(plan, supplied.or(plan.settings()), Image.JAVA, Image.LIBRARY + "/*");
  }

  private Command command(NodePlan plan, ServerJars jars, String java, String classPath) {
    lines.put(
        plan.name(),
        address(plan, plan.name()) + ";" + host(plan, plan.name()) + ":" + plan.clientPort());

    if (jars.version().orElse("").startsWith("3.4.")) {
      ensemble.lackCreate2();
    }
    // ZooKeeper keeps the members only in its configuration files, which it rewrites.
    Path rewritten = plan.folder().resolve("zoo.cfg");
    boolean keeps =
        Reconfig.isEnabled(plan.settings())
            && Files.exists(plan.folder().resolve(EPOCH_FILE))
            && Files.exists(rewritten);
    Path configuration = keeps ? rewritten : ZooCfgWriter.write(plan.folder(), configuration(plan));
    writeId(plan);
    List<String> words = new ArrayList<>();
    words.add(Path.of(java, "bin", "java").toString());
    words.addAll(ServerJvm.options(plan.settings()));
    boolean archived = Machine.current().isVirtual() && jars.equals(supplied);
    words.addAll(archived ? jars.archiveOptions() : List.of());
    if (plan.gateway() != 0) {
      words.add("-DsocksProxyHost=" + LOOPBACK);
      words.add("-DsocksProxyPort=" + plan.gateway());
      // By default, Java connects to loopback addresses directly.
      words.add("-DsocksNonProxyHosts=");
    }
    words.addAll(LOGGING);
    words.addAll(login(plan));
    words.addAll(jars.logging(plan.folder()));
    words.addAll(List.of("-cp", classPath, MAIN, configuration.toString()));
    return new Command(words, Map.of());
  }

  private static void writeId(NodePlan plan) {
    try {
      Files.createDirectories(data(plan));
      Path id = data(plan).resolve("myid");
      if (id.toFile().length() == 0) {
        // Synced, so that a server can be started by hand on the data of a power loss.
        Files.writeString(
            id, plan.number() + "\n", StandardOpenOption.CREATE, StandardOpenOption.DSYNC);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The JVM's option that names the clients' account, if they need one. */
  private static List<String> login(NodePlan plan) {
    if (!SecureSetting.isOn(plan.settings())) {
      return List.of();
    }
    String account =
        "Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_%s=\"%s\"; };\n"
            .formatted(SecureSetting.USER, SecureSetting.PASSWORD);
    return List.of(
        // That mode allows only Kerberos.
        "-Dzookeeper.fips-mode=false",
        "-Djava.security.auth.login.config=" + SecureSetting.write(plan, "jaas.conf", account));
  }

  private static Path data(NodePlan plan) {
    return plan.folder().resolve("data");
  }

  /** User settings override defaults; cluster-owned keys throw {@link IllegalArgumentException}. */
  static Map<String, String> configuration(NodePlan plan) {
    Map<String, String> keys = new LinkedHashMap<>();
    keys.put("dataDir", data(plan).toString());
    keys.put("clientPortAddress", host(plan, plan.name()));
    keys.put("clientPort", Integer.toString(plan.clientPort()));
    keys.put("standaloneEnabled", "false");
    keys.putAll(
        Reconfig.isEnabled(plan.settings())
            ? Reconfig.superuser()
            : Map.of(Reconfig.ENABLED, "false"));
    keys.put("admin.enableServer", "false");
    keys.put("4lw.commands.whitelist", "srvr,ruok,mntr," + ZooKeeperActions.WORDS);
    plan.numbers().forEach((node, number) -> keys.put("server." + number, address(plan, node)));
    if (SecureSetting.isOn(plan.settings())) {
      ZooCfgWriter.secure(plan, keys);
      keys.put("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
      keys.put("authProvider.sasl", "org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
      keys.put("sessionRequireClientSASLAuth", "true");
    }
    Map<String, String> settings = new TreeMap<>(plan.settings());
    settings.remove(ServerJars.SETTING);
    return ZooCfgWriter.merged(keys, USUAL, settings);
  }

  private static String address(NodePlan plan, String node) {
    return address(host(plan, node), plan.peers().getOrDefault(node, plan.listen()));
  }

  private static String host(NodePlan plan, String node) {
    return plan.gateway() == 0 ? plan.hosts().getOrDefault(node, LOOPBACK) : LOOPBACK;
  }

  private static String address(String host, Map<String, Integer> ports) {
    return host + ":" + ZooCfgWriter.port(ports, QUORUM) + ":" + ZooCfgWriter.port(ports, ELECTION);
  }

  /**
   * The {@code srvr} status, except for the epoch: its zxid is that of the last change, which in an
   * idle ensemble may predate the current leader.
   */
  @Override
  public NodeStatus status(NodePlan plan) {
    NodeStatus status = ensemble.status(LOOPBACK, plan.clientPort());
    long epoch = status.serves() ? epoch(plan, status.epoch()) : status.epoch();
    return new NodeStatus(
        status.reachable(), status.mode(), epoch, status.detail(), status.state());
  }

  @Override
  public List<String> statusFiles() {
    return List.of(EPOCH_FILE);
  }

  /** The node's current epoch, from ZooKeeper's {@code currentEpoch} file. */
  static long epoch(NodePlan plan, long otherwise) {
    Path file = plan.folder().resolve(EPOCH_FILE);
    try {
      return Long.parseLong(Files.readString(file).strip());
    } catch (IOException | NumberFormatException _) {
      return otherwise;
    }
  }

  /** Omits the epoch, since {@code srvr} may report that of the last change. */
  @Override
  public NodeStatus statusOf(String host, int port) {
    NodeStatus status = ensemble.status(host, port);
    return new NodeStatus(status.reachable(), status.mode(), -1, status.detail(), status.state());
  }
}
