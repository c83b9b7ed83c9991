package dev.assay.server.runtime;

import dev.assay.server.broadcast.AtomicBroadcast.Followers;
import dev.assay.server.broadcast.AtomicBroadcast.Status;
import dev.assay.server.broadcast.Configuration;
import dev.assay.server.node.Node;
import dev.assay.server.node.Reconfiguration;
import dev.assay.server.runtime.ClientHandler.Asked;
import dev.assay.server.runtime.ClientView.Traffic;
import dev.assay.server.tree.Session;
import dev.assay.server.tree.State;
import dev.assay.server.tree.StateMachine;
import dev.assay.server.wire.FourLetterWord;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports on a running server through ZooKeeper's four-letter words and through metrics. Each
 * caller waits on its own thread for the node's loop to answer.
 */
record Monitor(
    ServerConfig config,
    DataDirectory.Folders folders,
    NodeLoop loop,
    Node node,
    ClientChannels clients,
    Standing standing) {
  private static final long ANSWER_SECONDS = 10;
  private static final String NOT_SERVING =
      "This ZooKeeper instance is not currently serving requests\n";

  /** The protocol's version in the form that monitors parse; the build's timestamp is fixed. */
  private static final String VERSION = "3.9.5-assay, built on 2026-01-01 00:00 UTC";

  private static final String ENVIRONMENT =
      "java.version java.vendor java.home java.class.path java.library.path java.io.tmpdir os.name"
          + " os.arch os.version user.name user.home user.dir";

  /** Can be read and set, but has no effect. */
  private static final AtomicLong TRACE_MASK = new AtomicLong(306);

  /**
   * A sample of the node: {@code millis} is how long it has had this status, and {@code line} gives
   * the leader and since when it leads, or why the node does not serve.
   */
  record Seen(Status status, State state, long millis, String line) {
    boolean serving() {
      return !status.mode().equals("looking");
    }
  }

  /** Throws {@link CompletionException} when the node does not answer. */
  Seen look() {
    return ask(() -> new Seen(node.status(), node.state(), standing.millis(), standing.line()));
  }

  private <T> T ask(Supplier<T> question) {
    return CompletableFuture.supplyAsync(question, loop::post)
        .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS)
        .join();
  }

  /** The metrics that ZooKeeper has too, under its names. */
  Map<String, Number> metrics(Seen seen) {
    Map<String, Number> metrics = ask(this::traffic);
    metrics.put("uptime", ManagementFactory.getRuntimeMXBean().getUptime());
    metrics.put("znode_count", seen.state().nodes());
    metrics.put("watch_count", ask(node::watched).values().stream().mapToInt(Set::size).sum());
    Collection<Session> sessions = seen.state().sessions().values();
    metrics.put(
        "ephemerals_count", sessions.stream().mapToInt(each -> each.ephemerals().size()).sum());
    metrics.put("approximate_data_size", seen.state().bytes());
    metrics.put("global_sessions", sessions.size());
    metrics.put("open_file_descriptor_count", files(new File("/proc/self/fd"), "").count());
    descriptorLimit().forEach(limit -> metrics.put("max_file_descriptor_count", limit));
    if (!config.peers().isEmpty()) {
      metrics.put("quorum_size", members(seen).voters().size());
    }
    if (seen.status().mode().equals("leader")) {
      Followers followers = ask(node::followers);
      long voters = followers.synced().stream().filter(members(seen).voters()::contains).count();
      metrics.put("learners", followers.linked());
      metrics.put("synced_followers", voters);
      metrics.put("synced_observers", followers.synced().size() - voters);
      metrics.put("pending_syncs", followers.pendingSyncs());
      metrics.put("leader_uptime", seen.millis());
    }
    return metrics;
  }

  /** The limit of open files, as Linux reports it; empty on other systems. */
  private static Stream<Long> descriptorLimit() {
    try {
      return Files.readAllLines(Path.of("/proc/self/limits")).stream()
          .filter(line -> line.matches("Max open files +\\d+ .*"))
          .map(line -> Long.valueOf(line.split(" +", -1)[3]));
    } catch (IOException _) {
      return Stream.empty();
    }
  }

  private Map<String, Number> traffic() {
    Traffic all = clients.traffic;
    Collection<ClientView> open = clients.views();
    boolean none = all.millis.getCount() == 0;
    Map<String, Number> metrics = new LinkedHashMap<>();
    metrics.put("min_latency", none ? 0 : all.millis.getMin());
    metrics.put("avg_latency", Math.round(1e3 * all.millis.getAverage()) / 1e3);
    metrics.put("max_latency", none ? 0 : all.millis.getMax());
    metrics.put("packets_received", all.received);
    metrics.put("packets_sent", all.sent);
    metrics.put("num_alive_connections", open.size());
    metrics.put("outstanding_requests", open.stream().mapToInt(ClientView::unanswered).sum());
    return metrics;
  }

  /** Answers a four-letter word, possibly asynchronously. */
  void answer(Asked asked, Consumer<String> answer) {
    if (config.words().contains(asked.word())) {
      Thread.ofVirtual().start(() -> answer.accept(answer(asked)));
    } else {
      answer.accept(
          asked.word().letters() + " is not executed because it is not in the whitelist.\n");
    }
  }

  private String answer(Asked asked) {
    try {
      return switch (asked.word()) {
        case RUOK -> "imok";
        case ENVI -> environment();
        case GTMK -> TRACE_MASK.toString();
        case STMK -> {
          TRACE_MASK.set(asked.argument());
          yield TRACE_MASK.toString();
        }
        case DUMP, WCHC, WCHP, WCHS -> {
          // Answers that grow with the state are built one at a time.
          synchronized (this) {
            yield answer(asked.word(), look());
          }
        }
        default -> answer(asked.word(), look());
      };
    } catch (CompletionException late) {
      return "the node is not responding\n";
    }
  }

  private String answer(FourLetterWord word, Seen seen) {
    String own =
        "Epoch: %d%nFeature level: %d%n"
            .formatted(seen.status().epoch(), config.core().featureLevel());
    if (!seen.serving()) {
      // No line "Mode": zkServer.sh status and readiness probes take that for success.
      return word == FourLetterWord.ISRO ? "null" : NOT_SERVING;
    }
    return switch (word) {
      case ISRO -> seen.status().mode().equals("read-only") ? "ro" : "rw";
      case SRVR -> standing(seen, "") + own;
      case STAT -> standing(seen, "\nClients:\n" + lines(true)) + own;
      case CONS -> lines(false) + "\n";
      case HASH ->
          "%x: %d%n".formatted(seen.status().position(), StateMachine.digest(seen.state()));
      case CONF -> configuration(seen);
      case DIRS -> "datadir_size: %d%nlogdir_size: %d%n".formatted(bytes("snapshot"), bytes("log"));
      case MNTR ->
          "zk_version\t%s%nzk_server_state\t%s%n".formatted(VERSION, seen.status().mode())
              + lines(metrics(seen), "zk_%s\t%s%n");
      case DUMP -> sessions(seen.state().sessions().values());
      case WCHS, WCHC, WCHP -> watches(word, ask(node::watched));
      case CRST ->
          ask(() -> {
            clients.views().forEach(client -> client.own.reset());
            return "Connection stats reset.\n";
          });
      case SRST ->
          ask(() -> {
            clients.traffic.reset();
            return "Server stats reset.\n";
          });
      case RUOK, ENVI, GTMK, STMK -> throw new IllegalArgumentException("needs no node: " + word);
    };
  }

  /** One line per entry; {@code form} takes the name and the value. */
  static String lines(Map<String, ?> values, String form) {
    return values.entrySet().stream()
        .map(each -> form.formatted(each.getKey(), each.getValue()))
        .collect(Collectors.joining());
  }

  private String lines(boolean brief) {
    return ask(
        () -> clients.views().stream().map(each -> each.line(brief)).collect(Collectors.joining()));
  }

  private String standing(Seen seen, String connections) {
    Map<String, Number> metrics = ask(this::traffic);
    return Stream.of(
            "Zookeeper version: " + VERSION + connections,
            "Latency min/avg/max: "
                + metrics.values().stream()
                    .limit(3)
                    .map(String::valueOf)
                    .collect(Collectors.joining("/")),
            "Received: " + metrics.get("packets_received"),
            "Sent: " + metrics.get("packets_sent"),
            "Connections: " + metrics.get("num_alive_connections"),
            "Outstanding: " + metrics.get("outstanding_requests"),
            "Zxid: 0x" + Long.toHexString(seen.status().position()),
            "Mode: " + seen.status().mode(),
            "Node count: " + seen.state().nodes())
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private Configuration members(Seen seen) {
    return new Reconfiguration(config.core()).members(seen.state());
  }

  private String configuration(Seen seen) {
    ServerConfig.Limits limits = config.limits();
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("clientPort", config.client().port());
    lines.put("secureClientPort", config.secureClient().map(Address::port).orElse(-1));
    lines.put("dataDir", config.dataDirectory().toAbsolutePath());
    lines.put("dataDirSize", bytes("snapshot"));
    lines.put("dataLogDir", folders.log().toAbsolutePath().resolve("..").normalize());
    lines.put("dataLogSize", bytes("log"));
    lines.put("tickTime", limits.tickMillis());
    int perHost = limits.connectionsPerHost();
    lines.put("maxClientCnxns", perHost == ServerConfigReader.MANY ? 0 : perHost);
    lines.put("minSessionTimeout", config.core().minTimeoutMillis());
    lines.put("maxSessionTimeout", config.core().maxTimeoutMillis());
    lines.put("serverId", config.node());
    lines.put("initLimit", limits.initTicks());
    lines.put("syncLimit", limits.syncTicks());
    String members = new Reconfiguration(config.core()).shown(seen.state()).text();
    return lines(lines, "%s=%s%n") + (members.isEmpty() ? "" : "membership: \n" + members + "\n");
  }

  private String environment() {
    Map<String, Object> lines = new LinkedHashMap<>();
    lines.put("zookeeper.version", VERSION);
    lines.put("assay.featureLevel", config.core().featureLevel());
    lines.put("assay.ensembleIdentity", node.state().lineage().identity());
    for (String name : ENVIRONMENT.split(" ", -1)) {
      lines.put(name, System.getProperty(name, "<NA>"));
    }
    lines.put("os.memory.free", (Runtime.getRuntime().freeMemory() >> 20) + "MB");
    lines.put("os.memory.max", (Runtime.getRuntime().maxMemory() >> 20) + "MB");
    return "Environment:\n" + lines(lines, "%s=%s%n");
  }

  private static String sessions(Collection<Session> sessions) {
    StringBuilder text = new StringBuilder("SessionTracker dump:\n");
    text.append("Global Sessions(%d):%n".formatted(sessions.size()));
    sessions.forEach(
        each -> text.append("0x%x\t%dms%n".formatted(each.id(), each.timeoutMillis())));
    List<Session> owners = sessions.stream().filter(each -> !each.ephemerals().isEmpty()).toList();
    text.append("ephemeral nodes dump:\nSessions with Ephemerals (%d):%n".formatted(owners.size()));
    for (Session owner : owners) {
      text.append("0x%x:%n\t%s%n".formatted(owner.id(), String.join("\n\t", owner.ephemerals())));
    }
    return text.toString();
  }

  private static String watches(FourLetterWord word, SortedMap<Long, SortedSet<String>> watched) {
    Map<String, Set<String>> byFirst = new TreeMap<>();
    watched.forEach((session, paths) -> {
      for (String path : paths) {
        String watcher = "0x" + Long.toHexString(session);
        boolean byPath = word != FourLetterWord.WCHC;
        byFirst
            .computeIfAbsent(byPath ? path : watcher, _ -> new TreeSet<>())
            .add(byPath ? watcher : path);
      }
    });
    if (word == FourLetterWord.WCHS) {
      return "%d connections watching %d paths%nTotal watches:%d%n"
          .formatted(
              watched.size(), byFirst.size(), watched.values().stream().mapToInt(Set::size).sum());
    }
    return byFirst.entrySet().stream()
        .map(each -> each.getKey() + "\n\t" + String.join("\n\t", each.getValue()) + "\n")
        .collect(Collectors.joining("", "", "\n"));
  }

  /** The size of the log's files, or of the snapshots. */
  private long bytes(String prefix) {
    Path folder = prefix.equals("log") ? folders.log() : folders.snapshots();
    return files(folder.toFile(), prefix).mapToLong(File::length).sum();
  }

  private static Stream<File> files(File folder, String prefix) {
    return Stream.ofNullable(folder.listFiles((_, name) -> name.startsWith(prefix)))
        .flatMap(Stream::of);
  }
}
