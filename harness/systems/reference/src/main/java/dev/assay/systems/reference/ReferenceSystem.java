package dev.assay.systems.reference;

import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.JvmFlags;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.DurableFiles;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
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
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The reference server, one JVM for each node, as a local process or in a container. */
public final class ReferenceSystem
    implements SystemProvider, Launcher, StatusProbe, Abilities.Containers {
  /** The number of znodes stands in for a digest, which would cost a pass over all data. */
  private static final ClaimedInvariants INVARIANTS =
      new ClaimedInvariants(
          "epoch", "", List.of("zxid"), List.of("epoch"), Map.of("zxid", "znodes"), "zxid", true);

  private static final String MAIN = "dev.assay.server.runtime.Main";

  /** The training run for the AOT cache, which halves a server's startup time. */
  private static final String REHEARSAL = "dev.assay.server.runtime.ImageTraining";

  private static final String CLASSES = "/opt/assay/server.aot";
  private static final String LEVEL = "assay.featureLevel=";

  private static final String VERSION_LINE = "Feature level: ";
  static final String QUORUM = "quorum";
  static final String ELECTION = "election";
  private static final String LOOPBACK = "127.0.0.1";
  private static final Pattern SEGMENT = Pattern.compile("state/log\\.(\\d{10})");
  private static final Pattern SNAPSHOT = Pattern.compile("state/snapshot\\.[0-9a-f]{16}");
  private static final long RECOVERY_MILLIS = 20_000;

  /**
   * Leader and followers time out after one second of silence. Snapshot and log limits are small
   * enough that a run takes snapshots and fills log segments.
   */
  private static final Map<String, String> SMALL =
      Map.of(
          "tickTime", "200",
          "initLimit", "15",
          "syncLimit", "5",
          "snapCount", "1000",
          "4lw.commands.whitelist", "ruok,envi",
          "txnLogSizeLimitInKb", "32");

  /** The JDK modules that the server and its libraries need, according to jdeps. */
  private static final List<String> MODULES =
      List.of(
          "java.base",
          "java.logging",
          "java.management",
          "java.naming",
          "java.xml",
          "jdk.httpserver",
          "jdk.jfr",
          "jdk.unsupported");

  private final String classPath;
  private final Ensemble ensemble = new Ensemble();

  private final @Nullable RingLayout ring;

  /** For {@link java.util.ServiceLoader}; starts the server on this JVM's class path. */
  public ReferenceSystem() {
    this(System.getProperty("java.class.path", ""), null);
  }

  private ReferenceSystem(String classPath, @Nullable RingLayout ring) {
    this.classPath = classPath;
    this.ring = ring;
  }

  @Override
  public ReferenceSystem withServerJars(List<Path> jars) {
    List<String> entries = jars.stream().map(Path::toString).toList();
    return new ReferenceSystem(String.join(File.pathSeparator, entries), ring);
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
    String ensembles = settings.get(RingLayout.ENSEMBLES);
    RingLayout layout = ensembles == null ? null : new RingLayout(Integer.parseInt(ensembles));
    ReferenceSystem system = new ReferenceSystem(classPath, layout);
    boolean secure = SecureSetting.isOn(settings);
    Arguments.refuse(secure && layout != null, "a ring's routers have no TLS: omit --set secure");
    system.ensemble.configure(settings, /* sasl= */ false);
    long routers = layout == null ? 0 : RingLayout.ROUTER_MILLIS;
    Claims claims = new Claims(RECOVERY_MILLIS, ZooCfgWriter.failoverMillis(settings) + routers);
    var upgrade = new Abilities.Upgrade(Map.of("featureLevel", "1"), VERSION_LINE);
    ServerDefinition server =
        new ServerDefinition(name(), system, system, claims)
            .with(Abilities.Containers.class, system)
            .with(Abilities.Heartbeats.class, new Abilities.Heartbeats())
            .with(Abilities.UntestedSecurity.class, ZooCfgWriter::isUntestedSecurity)
            .with(ClaimedInvariants.class, system.ring == null ? INVARIANTS : null)
            .with(LeaseClaims.class, LeaseClaims.OF_SESSIONS)
            .with(Abilities.VirtualTime.class, new Abilities.VirtualTime(false))
            .with(Abilities.Tunable.class, () -> Map.of("snapCount", List.of("10", "50", "1000")))
            .with(Abilities.SharedLogin.class, Abilities.SharedLogin.when(secure))
            .with(Abilities.CheckedFiles.class, ReferenceSystem::durableFiles)
            .with(Abilities.Upgrade.class, upgrade);
    return new SystemDefinition(
        layout == null
            ? new Reconfig(node -> peer(node, node.name())).offeredBy(server, settings)
            : server.without("the ensembles of a ring have fixed members", ActionKind.MEMBERSHIP),
        new ZooKeeperClients(system.ensemble, true));
  }

  @Override
  public Map<String, String> usualSettings() {
    return SMALL;
  }

  @Override
  public String name() {
    return "reference";
  }

  /** The server is built together with this module. */
  @Override
  public String version(Map<String, String> settings) {
    String version = ReferenceSystem.class.getPackage().getImplementationVersion();
    return version == null ? "development" : version;
  }

  @Override
  public NodePorts ports() {
    return new NodePorts(
        ring == null ? List.of(QUORUM, ELECTION) : ring.ports(), NodePorts.Reach.BY_PORT);
  }

  /** The segments that recovery reads, and the newest snapshot. */
  static DurableFiles durableFiles(List<String> names) {
    List<String> log = new ArrayList<>();
    List<String> snapshot = List.of();
    long before = -1;
    for (String name : names.stream().sorted().toList()) {
      Matcher segment = SEGMENT.matcher(name);
      if (segment.matches()) {
        long number = Long.parseLong(segment.group(1));
        if (number != before + 1) {
          log.clear();
        }
        before = number;
        log.add(name);
      } else if (SNAPSHOT.matcher(name).matches()) {
        snapshot = List.of(name);
      }
    }
    // The server keeps its sealed segments open, so its writes do not show that they are finished.
    int sealed = Math.max(0, log.size() - 1);
    List<String> finished = new ArrayList<>(log.subList(0, sealed));
    finished.addAll(snapshot);
    return new DurableFiles(log.subList(sealed, log.size()), finished);
  }

  @Override
  public Command command(NodePlan plan) {
    // Benchmarks set the heap, and ZooKeeper must then run with the same JVM options.
    boolean ownHeap = !plan.settings().getOrDefault(ServerJvm.HEAP, "").isEmpty();
    List<String> options = ownHeap ? List.of() : aotCacheOptions(classPath);
    return command(plan, System.getProperty("java.home"), options, classPath);
  }

  /**
   * The launcher's options for its AOT cache beside the jars' folder. Empty if the cache is missing
   * or older than a jar, since the JVM would not notice and would run the old classes.
   */
  static List<String> aotCacheOptions(String classPath) {
    List<File> jars = Stream.of(classPath.split(File.pathSeparator, -1)).map(File::new).toList();
    File classes = jars.getFirst().toPath().resolve("../../server.aot").normalize().toFile();
    return classes.isFile()
            && jars.stream().allMatch(jar -> jar.lastModified() <= classes.lastModified())
        ? withCache("-XX:AOTCache=" + classes, "trained")
        : List.of();
  }

  /** The option that names an AOT cache, the flags that every cache needs, and further groups. */
  private static List<String> withCache(String option, String... groups) {
    List<String> flags = JvmFlags.of("portable");
    flags.add(option);
    flags.addAll(JvmFlags.of(groups));
    return flags;
  }

  /** Uses jars only; class folders occur only in tests that start local processes. */
  @Override
  public Optional<Image> image(Map<String, String> settings) {
    Image image = imageOfJars();
    List<String> rehearsal = new ArrayList<>();
    rehearsal.add(java(Image.JAVA));
    rehearsal.addAll(ServerJvm.options(Map.of()));
    rehearsal.addAll(withCache("-XX:AOTCacheOutput=" + CLASSES, "training"));
    rehearsal.addAll(List.of("-cp", image.classPath(), REHEARSAL, "/tmp/rehearsal"));
    return Optional.of(image.rehearsed(rehearsal));
  }

  private Image imageOfJars() {
    List<Path> jars =
        Stream.of(classPath.split(File.pathSeparator, -1))
            .filter(entry -> entry.endsWith(".jar"))
            .map(Path::of)
            .sorted(Comparator.comparing(Path::getFileName))
            .toList();
    return Image.ofJava("assay-reference", MODULES, jars);
  }

  @Override
  public Command commandInImage(NodePlan plan) {
    List<String> fast = withCache("-XX:AOTCache=" + CLASSES);
    return command(plan, Image.JAVA, fast, imageOfJars().classPath());
  }

  private static String java(String home) {
    return Path.of(home, "bin", "java").toString();
  }

  private Command command(NodePlan plan, String home, List<String> options, String classPath) {
    List<String> words = new ArrayList<>();
    words.add(java(home));
    words.addAll(ServerJvm.options(plan.settings()));
    words.addAll(options);
    words.addAll(List.of("-cp", classPath));
    words.addAll(
        ring == null
            ? List.of(MAIN, ZooCfgWriter.write(plan.folder(), configuration(plan)).toString())
            : ring.program(plan));
    return new Command(words, Map.of());
  }

  /** User settings override defaults; cluster-owned keys throw {@link IllegalArgumentException}. */
  static Map<String, String> configuration(NodePlan plan) {
    Map<String, String> keys = new LinkedHashMap<>();
    keys.put("myid", Integer.toString(plan.number()));
    keys.put("dataDir", plan.folder().resolve("data").toString());
    keys.put("clientPortAddress", host(plan, plan.name()));
    keys.put("clientPort", Integer.toString(plan.clientPort()));
    keys.put("quorumListen", address(plan, plan.name(), ZooCfgWriter.port(plan.listen(), QUORUM)));
    keys.put(
        "electionListen", address(plan, plan.name(), ZooCfgWriter.port(plan.listen(), ELECTION)));
    plan.numbers().forEach((node, number) -> keys.put("server." + number, peer(plan, node)));
    if (Reconfig.isEnabled(plan.settings())) {
      keys.putAll(Reconfig.superuser());
      // Between local processes, each node reaches the others at proxy ports of its own.
      keys.put("keepPeerAddresses", "true");
    }
    if (SecureSetting.isOn(plan.settings())) {
      ZooCfgWriter.secure(plan, keys);
      keys.put("enforce.auth.enabled", "true");
      keys.put("enforce.auth.schemes", "digest");
    }
    return ZooCfgWriter.merged(keys, SMALL, plan.settings());
  }

  private static String peer(NodePlan plan, String node) {
    Map<String, Integer> ports = plan.peers().getOrDefault(node, plan.listen());
    return address(plan, node, ZooCfgWriter.port(ports, QUORUM))
        + ":"
        + ZooCfgWriter.port(ports, ELECTION);
  }

  static String address(NodePlan plan, String node, int port) {
    return host(plan, node) + ":" + port;
  }

  static String host(NodePlan plan, String node) {
    return Arguments.found(
        plan.hosts().get(node), "no address for " + node + " among " + plan.hosts());
  }

  /** Without a quorum only {@code envi} reports the feature level, which proves an upgrade. */
  @Override
  public NodeStatus status(NodePlan plan) {
    NodeStatus status = ensemble.status(LOOPBACK, plan.clientPort());
    if (ring != null
        || !status.mode().equals("looking")
        || status.detail().contains(VERSION_LINE)) {
      return status;
    }
    try {
      String level =
          ensemble
              .send(LOOPBACK, plan.clientPort(), "envi")
              .lines()
              .filter(line -> line.startsWith(LEVEL))
              .map(line -> "\n" + VERSION_LINE + line.substring(LEVEL.length()))
              .findFirst()
              .orElse("");
      return new NodeStatus(true, status.mode(), status.epoch(), status.detail() + level);
    } catch (IOException _) {
      return status;
    }
  }

  @Override
  public NodeStatus statusOf(String host, int port) {
    return ensemble.status(host, port);
  }
}
