package dev.assay.systems.etcd;

import dev.assay.checker.invariant.ClaimedInvariants;
import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.Padding;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.InstalledServer;
import dev.assay.core.spi.RunningCluster;
import dev.assay.core.spi.SettingNumber;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.Image;
import dev.assay.core.spi.SystemUnderTest.Membership;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.spi.Violation;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.Claims;
import dev.assay.core.system.Clients;
import dev.assay.core.system.Launcher;
import dev.assay.core.system.NodePorts;
import dev.assay.core.system.SecureSetting;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.StatusProbe;
import dev.assay.core.system.SystemDefinition;
import dev.assay.core.system.SystemProvider;
import dev.assay.plugin.clients.OperationClients;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The released etcd server. Each member advertises one address, which the others reach through
 * {@code HTTP_PROXY}, so that every link can be cut.
 */
public final class EtcdSystem
    implements SystemProvider,
        Launcher,
        StatusProbe,
        Clients.Sessions,
        Abilities.Containers,
        Abilities.KnownIssues {
  private static final String PEER = "peer";
  private static final String LOOPBACK = "127.0.0.1";
  private static final long RECOVERY_MILLIS = 20_000;

  /** Measured: one to two seconds. The rest is margin for a busy machine. */
  private static final long FAILOVER_MILLIS = 5_000;

  /** Failover may take this many election timeouts. */
  private static final long ELECTIONS = 10;

  private static final InstalledServer PROGRAM = new InstalledServer("etcd", "etcd-server");

  private static final String UNSUPPORTED = "ETCD_UNSUPPORTED_ARCH";

  /** A flag name, such as {@code snapshot-count} or {@code enable-v2}. */
  private static final Pattern FLAG = Pattern.compile("[a-z][a-z0-9-]*");

  /** etcd ignores its certificates while its URLs begin with {@code http}. */
  private static final String SECURITY =
      "(peer-)?(client-)?(cert-.*|key-file|crl-file|(trusted-)?ca-file|auto-tls)|tls-.*"
          + "|cipher-suites|self-signed-cert-validity|.*-san-verification|auth-token.*|bcrypt-cost";

  private static final Pattern VERSION = Pattern.compile("etcd Version: *(\\S+)");

  /** The other systems' timeouts; snapshots frequent enough to occur in a short run. */
  private static final Map<String, String> USUAL =
      Map.of(
          "heartbeat-interval", "50",
          "election-timeout", "500",
          "snapshot-count", "1000",
          "logger", "zap",
          "log-outputs", "stderr");

  private volatile Connector connector = Connector.of(Map.of());
  private volatile MemberStatus status = new MemberStatus(connector, false);

  /** Whether the server may be one that only speaks etcd's protocol. */
  private volatile boolean foreign;

  @Override
  public Map<String, String> usualSettings() {
    return USUAL;
  }

  @Override
  public String name() {
    return "etcd";
  }

  @Override
  public NodePorts ports() {
    return new NodePorts(List.of(PEER), NodePorts.Reach.BY_GATEWAY);
  }

  @Override
  public SystemDefinition define(Map<String, String> settings) {
    long election = SettingNumber.highest(settings, "election-timeout", 500);
    long failover = Math.max(FAILOVER_MILLIS, ELECTIONS * election);
    // etcd also raises a lease to 1.5 election timeouts, and a new leader adds another.
    Claims claims = new Claims(Math.max(RECOVERY_MILLIS, failover), failover);
    connector = Connector.of(settings);
    status = new MemberStatus(connector, false);
    Accounts accounts = new Accounts(connector, claims.recoveryMillis());
    return new SystemDefinition(
        new ServerDefinition(name(), this, this, claims)
            .with(Abilities.Containers.class, this)
            .with(Abilities.Heartbeats.class, new Abilities.Heartbeats())
            .with(
                Abilities.UntestedSecurity.class,
                (key, given) -> !SecureSetting.isOn(given) && key.matches(SECURITY))
            .with(Abilities.KnownIssues.class, this)
            .with(Abilities.Bootstrap.class, SecureSetting.isOn(settings) ? accounts : null)
            .with(ClaimedInvariants.class, MemberStatus.INVARIANTS)
            .withActions(new EtcdActions(() -> connector).all())
            .with(LeaseClaims.class, LeaseClaims.OF_SESSIONS)
            .with(Abilities.VirtualTime.class, new Abilities.VirtualTime(true))
            .with(Abilities.Tunable.class, new EtcdTuning(() -> localVersion(settings)))
            .with(Membership.class, new Members(connector)),
        this);
  }

  /** Empty for an image, whose program is not the local one. */
  private String localVersion(Map<String, String> settings) {
    return settings.containsKey(InstalledServer.IMAGE) ? "" : version(settings);
  }

  @Override
  public String missing(Map<String, String> settings) {
    return PROGRAM.missing(settings);
  }

  @Override
  public String version(Map<String, String> settings) {
    return version(PROGRAM.versionText(settings, willing(System.getProperty("os.arch"))));
  }

  /**
   * The environment that etcd 3.4 needs on untested processors; later versions ignore it. {@code
   * processor} is Java's name for the architecture.
   */
  static Map<String, String> willing(String processor) {
    return switch (processor) {
      case "amd64", "x86_64" -> Map.of();
      case "aarch64" -> Map.of(UNSUPPORTED, "arm64");
      default -> Map.of(UNSUPPORTED, processor);
    };
  }

  /** Parses {@code etcd Version: 3.4.23}. */
  static String version(String output) {
    Matcher version = VERSION.matcher(output);
    return version.find() ? version.group(1) : "";
  }

  @Override
  public Map<String, String> unsupportedWorkloads() {
    return Map.of(
        "replicas",
        "the workload compares ZooKeeper's znode metadata, which etcd does not keep in full",
        "access",
        "the workload needs ZooKeeper's per-znode ACLs, which etcd does not have");
  }

  @Override
  public String knownCause(Violation violation) {
    boolean applies =
        violation.of("linearizable")
            && violation.after("pause", "pause-leader")
            && violation.mayBeReadFromOldLeader();
    return applies ? StaleReads.known(violation.version()) : "";
  }

  @Override
  public SystemDefinition attach(SystemDefinition system, RunningCluster cluster)
      throws IOException {
    connector = new Connector(cluster.security(), cluster::host);
    status = new MemberStatus(connector, true);
    foreign = true;
    if (cluster.external() && !cluster.security().none()) {
      status.require(cluster);
      Accounts.requireAccess(connector, cluster);
    }
    return system;
  }

  @Override
  public Optional<Image> image(Map<String, String> settings) {
    return PROGRAM.image(settings);
  }

  @Override
  public Command command(NodePlan plan) {
    InstalledServer.requireNoImage(plan.settings());
    return commandInImage(plan);
  }

  /** In its own network namespace a node has its own address and needs no gateway. */
  @Override
  public Command commandInImage(NodePlan plan) {
    Map<String, String> flags = ownFlags(plan);
    Map<String, String> settings = new TreeMap<>(plan.settings());
    settings
        .keySet()
        .removeAll(Set.of(InstalledServer.PROGRAM, InstalledServer.IMAGE, SecureSetting.KEY));
    for (String name : settings.keySet()) {
      String cannot = "cannot set etcd's flag --" + name + ": ";
      Arguments.refuse(flags.containsKey(name), cannot + "Assay sets it");
      Arguments.refuse(!FLAG.matcher(name).matches(), cannot + "it is not a valid flag name");
      Arguments.refuse(name.equals("config-file"), cannot + "etcd would ignore all other flags");
    }
    flags.putAll(new TreeMap<>(USUAL));
    if (SecureSetting.isOn(plan.settings())) {
      // The usual cost would take a tenth of a second for each login.
      flags.put("bcrypt-cost", "4");
    }
    flags.putAll(settings);
    List<String> words = new ArrayList<>();
    words.add(PROGRAM.word(plan.settings()));
    flags.forEach((flag, value) -> words.add("--" + flag + "=" + value));
    Map<String, String> environment = new TreeMap<>(willing(System.getProperty("os.arch")));
    if (plan.gateway() != 0) {
      String gateway = "socks5://" + LOOPBACK + ":" + plan.gateway();
      Stream.of("HTTP_PROXY", "http_proxy", "HTTPS_PROXY", "https_proxy")
          .forEach(name -> environment.put(name, gateway));
      environment.putAll(Map.of("NO_PROXY", "", "no_proxy", ""));
    }
    return new Command(words, environment);
  }

  /** The flags that the user cannot set. */
  private static Map<String, String> ownFlags(NodePlan plan) {
    Map<String, String> flags = new LinkedHashMap<>();
    String own = plan.gateway() == 0 ? host(plan, plan.name()) : LOOPBACK;
    String clients = url(plan, own, plan.clientPort());
    int port = peerPort(plan, plan.name());
    flags.put("name", plan.name());
    flags.put("data-dir", plan.folder().resolve("data").toString());
    flags.put("listen-client-urls", clients);
    flags.put("advertise-client-urls", clients);
    flags.put("listen-peer-urls", url(plan, own, port));
    flags.put("initial-advertise-peer-urls", url(plan, host(plan, plan.name()), port));
    flags.put("initial-cluster", members(plan));
    flags.put("initial-cluster-state", Members.initialState(plan));
    if (SecureSetting.isOn(plan.settings())) {
      String identity = SecureSetting.identity(plan).toString();
      String authority = SecureSetting.authority(plan).toString();
      for (String side : List.of("", "peer-")) {
        flags.put(side + "cert-file", identity);
        flags.put(side + "key-file", identity);
        flags.put(side + "trusted-ca-file", authority);
        flags.put(side + "client-cert-auth", "true");
      }
    }
    return flags;
  }

  private static String members(NodePlan plan) {
    return plan.numbers().keySet().stream()
        .map(node -> node + "=" + peerUrl(plan, node))
        .collect(Collectors.joining(","));
  }

  /** The peer URL that a member advertises. */
  static String peerUrl(NodePlan plan, String node) {
    return url(plan, host(plan, node), peerPort(plan, node));
  }

  private static int peerPort(NodePlan plan, String node) {
    return plan.peers().getOrDefault(node, plan.listen()).getOrDefault(PEER, 0);
  }

  private static String host(NodePlan plan, String node) {
    return plan.hosts().getOrDefault(node, LOOPBACK);
  }

  private static String url(NodePlan plan, String host, int port) {
    return (SecureSetting.isOn(plan.settings()) ? "https://" : "http://") + host + ":" + port;
  }

  /** A member accepts clients only once it has found the cluster's leader. */
  @Override
  public boolean answersAlone() {
    return false;
  }

  @Override
  public NodeStatus status(NodePlan plan) {
    return statusOf(LOOPBACK, plan.clientPort());
  }

  @Override
  public NodeStatus statusOf(String host, int port) {
    return status.ask(host, port);
  }

  @Override
  public Coordination.Factory sessions(Function<String, String> address, long timeoutMillis) {
    return sessionsIn("/", address, timeoutMillis);
  }

  /** The sessions write and watch only keys in the folder, so a role needs no other permission. */
  @Override
  public Coordination.Factory sessionsIn(
      String folder, Function<String, String> address, long timeoutMillis) {
    Function<String, MemberConnection> clients = connections(address);
    return node -> new EtcdSession(clients, node, folder, timeoutMillis);
  }

  @Override
  public int largestValue(Map<String, String> settings) {
    return Padding.unlessLimited(settings, "max-request-bytes", "quota-backend-bytes");
  }

  @Override
  public Set<String> operations() {
    return RevisionClient.OPERATIONS;
  }

  @Override
  public Set<String> specialWorkloads() {
    return Set.of(LockClient.WORKLOAD);
  }

  @Override
  public dev.assay.core.spi.Client.Factory clients(
      Workload workload, Function<String, String> address, String scope, long timeoutMillis) {
    if (RevisionClient.OPERATIONS.containsAll(workload.needs()) && !workload.needs().isEmpty()) {
      return OperationClients.of(
          workload,
          scope,
          node -> new RevisionClient(() -> connector.raw(node, address.apply(node)), foreign));
    }
    if (workload.name().equals(LockClient.WORKLOAD)) {
      Function<String, MemberConnection> members = connections(address);
      String folder = Clients.TreeWorkload.folder(scope);
      return (process, node) -> new LockClient(() -> members.apply(node), folder, process);
    }
    return Clients.Sessions.super.clients(workload, address, scope, timeoutMillis);
  }

  private Function<String, MemberConnection> connections(Function<String, String> address) {
    return node -> connector.forSession(node, address.apply(node));
  }

  /** The etcd versions whose reads may be stale after a leader pause (etcd issue 20418). */
  static final class StaleReads {
    /** Does not match inside a longer dotted number, such as an IP address. */
    private static final Pattern VERSION =
        Pattern.compile(
            "(?<![\\d.])(\\d{1,6})\\.(\\d{1,6})\\.(\\d{1,6})(?![\\d.]*\\d)"
                + "(-(?:alpha|beta|rc|pre))?");

    private static final Pattern UPGRADED = Pattern.compile(", upgraded to ");

    /** By minor version: the first affected patch release and the first fixed one. */
    private static final Map<Integer, List<Integer>> AFFECTED =
        Map.of(4, List.of(20, 42), 5, List.of(0, 28), 6, List.of(0, 9));

    private static final String KNOWN =
        "Versions 3.4.20 to 3.4.41, 3.5.0 to 3.5.27 and 3.6.0 to 3.6.8 may answer a linearizable"
            + " read with stale data when a leader is paused (etcd issue 20418)";

    private StaleReads() {}

    /** Describes the bug; empty if no recorded version has it. An unparsable one may have it. */
    static String known(String versions) {
      boolean unread = false;
      for (String each : UPGRADED.split(versions, -1)) {
        Matcher version = VERSION.matcher(each);
        if (!version.find()) {
          unread = true;
        } else if (affected(version)) {
          return KNOWN + ".";
        }
      }
      return unread ? KNOWN + ". Assay could not determine this run's version." : "";
    }

    /** A pre-release of the fixed version counts as affected. */
    private static boolean affected(Matcher version) {
      int minor = Integer.parseInt(version.group(2));
      int patch = Integer.parseInt(version.group(3));
      boolean early = version.group(4) != null;
      if (!version.group(1).equals("3")) {
        return false;
      }
      List<Integer> range = AFFECTED.get(minor);
      if (range == null) {
        return minor == 7 && patch == 0 && early;
      }
      int fixed = range.getLast();
      return patch >= range.getFirst() && (patch < fixed || (early && patch == fixed));
    }
  }
}
