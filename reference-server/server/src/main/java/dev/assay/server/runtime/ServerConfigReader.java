package dev.assay.server.runtime;

import dev.assay.server.broadcast.BroadcastKind;
import dev.assay.server.broadcast.Configuration;
import dev.assay.server.bug.SeededBug;
import dev.assay.server.node.ClientLimits;
import dev.assay.server.node.Flags;
import dev.assay.server.node.ServerSettings;
import dev.assay.server.tree.StateMachine;
import dev.assay.server.wire.ClientCodec;
import dev.assay.server.wire.FourLetterWord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds a {@link ServerConfig} from settings; a later setting replaces an earlier one. */
final class ServerConfigReader {
  private static final String SERVER = "server.";
  private static final int HOUR_MILLIS = 3_600_000;
  static final int MANY = 1_000_000_000;

  /** The most pending requests per client in the node; the sockets admit far fewer. */
  private static final int PENDING = 10_000;

  private static final String OWN =
      """
      tickTime initLimit syncLimit dataDir clientPort clientPortAddress secureClientPort \
      minSessionTimeout maxSessionTimeout jute.maxbuffer dataLogDir \
      secureClientPortAddress maxClientCnxns maxCnxns maxClients peerType quorumListenOnAllIPs \
      quorumListen electionListen snapCount snapSizeLimitInKb txnLogSizeLimitInKb \
      4lw.commands.whitelist readonlymode.enabled admin.enableServer admin.serverPort \
      admin.serverAddress metricsProvider.httpPort metricsProvider.httpHost \
      nio.sessionlessCnxnTimeout myid featureLevel bug broadcast sslQuorum portUnification \
      treeSizeLimitInKb keepPeerAddresses \
      client.portUnification\
      """;

  /** The keys that have an effect, besides {@code server.N}. */
  static final Set<String> KNOWN =
      Stream.concat(
              Flags.NAMES.stream(),
              Stream.of((OWN + Tls.KEYS + Tls.KEYS.replace("ssl.", "ssl.quorum.")).split(" ")))
          .collect(Collectors.toUnmodifiableSet());

  private final Settings settings;
  private final Map<Integer, ServerLine> servers = new TreeMap<>();
  private final List<String> warnings = new ArrayList<>();

  private ServerConfigReader(List<Setting> all) {
    settings = new Settings(all);
    all.forEach(this::look);
    if (settings.has("enforce.auth.schemes") && !settings.has("enforce.auth.enabled")) {
      warnings.add("enforce.auth.schemes has no effect without enforce.auth.enabled=true");
    }
  }

  static ServerConfig read(List<Setting> settings) {
    return new ServerConfigReader(settings).config();
  }

  private void look(Setting setting) {
    String key = setting.key();
    if (key.startsWith(SERVER)) {
      String number = key.substring(SERVER.length());
      ServerLine line =
          setting.parsed(text -> ServerLine.parse(text, settings.host("clientPortAddress")));
      servers.put(new Setting(setting.origin(), key, number).number(0, MANY), line);
    } else if (key.startsWith("group") || key.startsWith("weight")) {
      throw setting.wrong("groups and weights are not supported: every server has one vote");
    } else if (key.startsWith(Settings.PROVIDER)) {
      boolean enforced = settings.flag("enforce.auth.enabled", false);
      SecurityKeys.checkProvider(setting, enforced).ifPresent(warnings::add);
    } else if (!KNOWN.contains(key) && !key.equals("version") && !key.equals(ZooCfgParser.FILE)) {
      // An option may override the file, and the admin port's keys matter only if it is open.
      if (!key.startsWith("admin.") || !admin().isEmpty()) {
        SecurityKeys.checkUnsupported(settings.find(key).orElseThrow());
      }
      warnings.add(KeysWithoutEffect.warning(setting));
    }
  }

  private ServerConfig config() {
    Path data =
        settings
            .find("dataDir")
            .map(Setting::path)
            .orElseThrow(() -> StartFailure.usage("dataDir is missing: set it, or pass --data"));
    int node = node(data);
    Optional<ServerLine> own = Optional.ofNullable(servers.get(node));
    Optional<Address> secure = secureClient(own);
    Optional<Tls> clientTls = tls("ssl.", secure.isPresent(), "client.portUnification");
    boolean plain = settings.has("clientPort") || own.flatMap(ServerLine::client).isPresent();
    // With a TLS port and no clientPort, there is no plain port.
    Address client = secure.filter(_ -> !plain).orElseGet(() -> client(own));
    boolean readOnlyMode = settings.flag("readonlymode.enabled", false);
    ServerConfig.Limits limits = limits();
    return new ServerConfig(
        node,
        data,
        settings.find("dataLogDir").map(Setting::path).orElse(data),
        client,
        secure,
        admin(),
        peers(),
        listen("quorumListen", own.map(ServerLine::peer).map(Peer::quorum)),
        listen("electionListen", own.map(ServerLine::peer).map(Peer::election)),
        limits,
        FourLetterWord.allowed(
            settings.find("4lw.commands.whitelist").map(Setting::value), readOnlyMode),
        readOnlyMode,
        clientTls,
        tls("ssl.quorum.", settings.flag("sslQuorum", false), "portUnification"),
        settings.parsed(BroadcastKind.KEY, BroadcastKind::of).orElse(BroadcastKind.ZAB),
        core(limits, clientTls.isPresent()),
        warnings,
        unlikeZooKeeper(client),
        settings.find(ZooCfgParser.FILE).map(Setting::path),
        settings.flag("keepPeerAddresses", false));
  }

  private ServerSettings core(ServerConfig.Limits limits, boolean clientTls) {
    int tick = limits.tickMillis();
    int newest = StateMachine.FEATURE_LEVEL;
    long heap = Runtime.getRuntime().maxMemory();
    long replyBytes = Math.max(heap / 16, 2L * limits.frameBytes());
    long treeBytes =
        1024L
            * settings.number(
                "treeSizeLimitInKb", (int) (heap * 2 / 5 / 1024), 1, Integer.MAX_VALUE);
    try {
      return new ServerSettings(
          tick,
          settings.numberOrDefault("minSessionTimeout", 2 * tick, 1, Integer.MAX_VALUE),
          settings.numberOrDefault("maxSessionTimeout", 20 * tick, 1, Integer.MAX_VALUE),
          new ClientLimits(limits.clientConnections(), PENDING, heap / 8, replyBytes, treeBytes),
          settings.number("featureLevel", newest, 1, newest),
          settings.parsed("bug", ServerConfigReader::bugs).orElse(Set.of()),
          Flags.of(name -> flag(name, clientTls)),
          members());
    } catch (IllegalArgumentException e) {
      throw StartFailure.usage(String.valueOf(e.getMessage()));
    }
  }

  private Configuration members() {
    SortedMap<Integer, String> lines = new TreeMap<>();
    servers.forEach((number, server) -> lines.put(number, server.text()));
    return new Configuration(0, 0, lines);
  }

  /** A validated flag; a typo in a switch must not turn it off. TLS brings the scheme x509. */
  private String flag(String name, boolean clientTls) {
    String text = settings.text(name).orElse("");
    return switch (name) {
      case Settings.PROVIDER -> clientTls ? text + "," + SecurityKeys.X509 : text;
      case "znode.container.checkIntervalMs" ->
          text.isEmpty() ? "" : "" + settings.number(name, 0, 0, Integer.MAX_VALUE);
      case "enforce.auth.enabled",
          "sessionRequireClientSASLAuth",
          "enforceQuota",
          "DigestAuthenticationProvider.enabled" ->
          settings.find(name).map(setting -> "" + setting.flag()).orElse("");
      default -> text;
    };
  }

  /** Empty unless a port uses TLS: exclusively ({@code on}), or through port unification. */
  private Optional<Tls> tls(String prefix, boolean on, String unification) {
    boolean unified = settings.flag(unification, false);
    if (!on && !unified && settings.has(prefix + "keyStore.location")) {
      String key = prefix.equals("ssl.") ? "secureClientPort" : "sslQuorum=true";
      warnings.add(
          "%skeyStore.location has no effect without %s, so TLS is off".formatted(prefix, key));
    }
    return on || unified ? Optional.of(Tls.of(settings, prefix, on, unified)) : Optional.empty();
  }

  /** The TLS port is on the plain port's host, unless it has a host of its own. */
  private Optional<Address> secureClient(Optional<ServerLine> own) {
    Optional<Address> line = own.flatMap(ServerLine::secureClient);
    Optional<String> given = settings.host("secureClientPortAddress");
    boolean none = line.isEmpty() && settings.find("secureClientPort").isEmpty();
    if (none && given.isPresent()) {
      throw settings.find("secureClientPortAddress").orElseThrow().wrong("set secureClientPort");
    }
    String host = given.or(() -> line.map(Address::host)).orElseGet(() -> clientHost(own));
    int port = line.map(Address::port).orElse(0);
    port = settings.number("secureClientPort", port, 0, Address.MAX_PORT);
    return none ? Optional.empty() : Optional.of(new Address(host, port));
  }

  private String clientHost(Optional<ServerLine> own) {
    return settings
        .host("clientPortAddress")
        .or(() -> own.flatMap(ServerLine::client).map(Address::host))
        .orElse(Address.LOOPBACK);
  }

  private Map<Integer, Peer> peers() {
    Map<Integer, Peer> peers = new HashMap<>();
    servers.forEach((number, server) -> peers.put(number, server.peer()));
    if (!peers.isEmpty() && peers.values().stream().allMatch(Peer::observer)) {
      throw StartFailure.usage("all servers are observers: at least one must be a participant");
    }
    return peers;
  }

  private ServerConfig.Limits limits() {
    int usual = ClientCodec.MAX_FRAME_BYTES;
    int buffer = settings.numberOrDefault("jute.maxbuffer", usual, 1, Integer.MAX_VALUE);
    if (buffer > StateMachine.MAX_DATA_BYTES) {
      warnings.add("jute.maxbuffer is too high: this server limits requests to 15 MiB");
    }
    int tick = settings.number("tickTime", 2_000, 2, HOUR_MILLIS);
    int connections = Math.min(MANY, settings.number("maxCnxns", 1_000, -1, Integer.MAX_VALUE));
    return new ServerConfig.Limits(
        tick,
        settings.numberOrDefault("initLimit", 10, 1, MANY),
        settings.numberOrDefault("syncLimit", 5, 1, MANY),
        settings.numberOrDefault("snapCount", 100_000, 2, MANY),
        settings.numberOrDefault("snapSizeLimitInKb", 262_144, 1, MANY),
        settings.numberOrDefault("txnLogSizeLimitInKb", 65_536, 1, MANY),
        settings.numberOrDefault("maxClients", connections > 0 ? connections : MANY, 1, MANY),
        settings.numberOrDefault("maxClientCnxns", MANY, 1, MANY),
        settings.numberOrDefault("nio.sessionlessCnxnTimeout", 10_000, 1, HOUR_MILLIS),
        Math.min(buffer, StateMachine.MAX_DATA_BYTES));
  }

  /** The listen address, if it differs: behind a proxy, or on a node with several addresses. */
  private Optional<Address> listen(String key, Optional<Address> own) {
    boolean everywhere = settings.flag("quorumListenOnAllIPs", false);
    return settings
        .find(key)
        .map(setting -> setting.parsed(Address::parse))
        .or(() -> own.filter(_ -> everywhere).map(at -> new Address("0.0.0.0", at.port())));
  }

  /** The client keys override the server's own {@code server.N} line. */
  private Address client(Optional<ServerLine> own) {
    Optional<Address> line = own.flatMap(ServerLine::client);
    int port =
        settings.number("clientPort", line.map(Address::port).orElse(2181), 0, Address.MAX_PORT);
    line.map(Address::port)
        .filter(other -> other != port)
        .ifPresent(other ->
            warnings.add(
                ("client port %d in this server's server.N line has no effect: clientPort=%d"
                        + " overrides it")
                    .formatted(other, port)));
    return new Address(clientHost(own), port);
  }

  /** The admin addresses; none unless a key gives a port or enables the admin server. */
  private List<Address> admin() {
    Address usual =
        new Address(
            settings.text("admin.serverAddress").orElse(Address.LOOPBACK),
            settings.number("admin.serverPort", 8080, 0, Address.MAX_PORT));
    boolean on = settings.flag("admin.enableServer", settings.find("admin.serverPort").isPresent());
    return Stream.concat(
            Stream.of(usual).filter(_ -> on),
            settings.address("metricsProvider.httpHost", "metricsProvider.httpPort").stream())
        .toList();
  }

  /** One line on the defaults in effect that differ from ZooKeeper's; empty if none do. */
  private String unlikeZooKeeper(Address client) {
    return Stream.of(
            "clientPortAddress (only local clients are accepted)",
            "maxClientCnxns (no limit on connections per host)",
            "maxCnxns (at most 1000 connections in total)",
            "tickTime (2000 ms instead of 3000)")
        .filter(line -> settings.find(line.split(" ", 2)[0]).isEmpty())
        .filter(line -> !line.startsWith("client") || client.host().equals(Address.LOOPBACK))
        .filter(line -> !line.startsWith("maxCnxns") || !settings.has("maxClients"))
        .collect(Collectors.joining("; "));
  }

  private static Set<SeededBug> bugs(String list) {
    return Stream.of(list.split(",", -1))
        .filter(word -> !word.isBlank())
        .map(word -> SeededBug.of(word.strip()))
        .collect(Collectors.toSet());
  }

  private int node(Path data) {
    Optional<Setting> given = settings.find("myid").or(() -> myidFile(data));
    if (servers.size() < 2 && given.isEmpty()) {
      return servers.keySet().stream().findAny().orElse(1);
    }
    Setting setting =
        given.orElseThrow(() ->
            StartFailure.usage(
                "this server's id is unknown: set myid, or write the id to "
                    + data.resolve("myid")));
    int node = setting.number(0, MANY);
    if (!servers.isEmpty() && !servers.containsKey(node)) {
      throw setting.wrong("the configuration has no " + SERVER + node + " line for this id");
    }
    return node;
  }

  private static Optional<Setting> myidFile(Path data) {
    Path file = data.resolve("myid");
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      String first =
          Files.readString(file, StandardCharsets.ISO_8859_1).lines().findFirst().orElse("");
      return Optional.of(new Setting(file.toString(), "myid", first.strip()));
    } catch (IOException e) {
      throw new StartFailure(StartFailure.NO_INPUT, "cannot read " + file + ": " + e);
    }
  }
}
