package dev.assay.server.runtime;

import com.sun.net.httpserver.HttpServer;
import dev.assay.server.broadcast.AtomicBroadcast.Status;
import dev.assay.server.broadcast.BroadcastKind;
import dev.assay.server.client.ClientReply;
import dev.assay.server.env.Disk;
import dev.assay.server.env.Env;
import dev.assay.server.env.Event;
import dev.assay.server.log.MemoryBudget;
import dev.assay.server.node.Node;
import dev.assay.server.node.ServerNode;
import dev.assay.server.paxos.Paxos;
import dev.assay.server.replication.ReplicationSettings;
import dev.assay.server.runtime.Hello.Purpose;
import dev.assay.server.zab.Zab;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** One running server: its node, its loop, its files and its sockets. */
public final class ServerProcess implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ServerProcess.class);
  private static final RareLog COMPLAINTS = new RareLog(LOG);
  private static final Duration ANSWER_DEADLINE = Duration.ofSeconds(10);

  /** Far above the bytes in flight to a follower; requests forwarded to a leader may be more. */
  private static final long MIN_UNSENT_BYTES = 64 << 20;

  private static final Duration CLOSE_DEADLINE = Duration.ofSeconds(30);

  /** The trace events that operators should see. The others grow with client traffic. */
  private static final Set<String> RARE =
      Set.of("malformed-message", "restored", "rolled-back", "torn-tail", "truncated");

  private final DataDirectory data;
  private final DynamicConfigFile dynamicFile;

  /** The peers whose addresses no reconfiguration changes. */
  private final Map<Integer, Peer> keptPeers;

  private final Network network;
  private final NodeLoop loop;
  private final FileDisk disk;
  private final FileDisk snapshotDisk;
  private final PeerLinks links;
  private final Datagrams datagrams;
  private final ClientChannels clients;
  private final Node node;
  private final Standing standing;
  private final Monitor monitor;
  private final List<HttpServer> adminPorts = new ArrayList<>();
  private final List<Predicate<Status>> waiting = new ArrayList<>();
  private final CompletableFuture<Optional<String>> ended = new CompletableFuture<>();
  private volatile @Nullable String haltReason;
  private int clientPort;
  private int secureClientPort;
  private long lastSync;

  private ServerProcess(
      ServerConfig config,
      DataDirectory data,
      Consumer<String> observer,
      Function<Env, Node> factory) {
    this.data = data;
    dynamicFile = new DynamicConfigFile(config);
    keptPeers = config.keepsPeerAddresses() ? config.peers() : Map.of();
    loop = new NodeLoop("node-" + config.node(), new LoopListener());
    network = new Network(loop);
    long backlogLimit = Runtime.getRuntime().maxMemory() / 4;
    disk = disk("disk", data.folders().log(), backlogLimit);
    snapshotDisk = disk("snapshots", data.folders().snapshots(), backlogLimit);
    long maxUnsent = Math.max(MIN_UNSENT_BYTES, backlogLimit);
    links = new PeerLinks(peers(config, Purpose.LINK, Peer::quorum), maxUnsent, this::deliver);
    datagrams = new Datagrams(peers(config, Purpose.DATAGRAMS, Peer::election));
    clients = new ClientChannels(config.limits(), network, this::deliver, this::answerWord);
    node = factory.apply(new Machine());
    standing = new Standing(links, datagrams, observer);
    monitor = new Monitor(config, data.folders(), loop, node, clients, standing);
  }

  private FileDisk disk(String name, Path folder, long backlogLimit) {
    return new FileDisk(
        name,
        folder,
        data.folders(),
        () -> ++lastSync,
        loop::atEndOfTurn,
        event -> loop.post(new Delivery(this, event)),
        backlogLimit);
  }

  /** Not a lambda, since the fast compiler's code calls into the JVM to allocate one. */
  private record Delivery(ServerProcess to, Event event) implements Runnable {
    @Override
    public void run() {
      to.deliver(event);
    }
  }

  /** Starts a server without an observer. */
  public static ServerProcess start(ServerConfig config) {
    return start(config, _ -> {});
  }

  /**
   * Starts a server; {@link #awaitServing} waits until it serves.
   *
   * @param observer receives a status line on each change, and reminders of why the node still does
   *     not serve; called on the node's thread
   * @throws StartFailure if the data directory or a port is unavailable
   */
  public static ServerProcess start(ServerConfig config, Consumer<String> observer) {
    return start(config, observer, env -> core(env, config));
  }

  static ServerProcess start(
      ServerConfig config, Consumer<String> observer, Function<Env, Node> factory) {
    DataDirectory data = new DataDirectory(config.dataDirectory(), config.logDirectory());
    ServerProcess process = new ServerProcess(config, data, observer, factory);
    try {
      process.loop.post(process.node::start);
      process.listen(config);
    } catch (StartFailure e) {
      process.close();
      throw e;
    }
    process.loop.start();
    return process;
  }

  private static Node core(Env env, ServerConfig config) {
    ServerConfig.Limits limits = config.limits();
    ReplicationSettings zab =
        new ReplicationSettings(
            config.node(),
            config.peers().isEmpty() ? List.of(config.node()) : config.members(false),
            config.members(true),
            limits.tickMillis(),
            limits.initTicks(),
            limits.syncTicks(),
            limits.snapshotEvery(),
            1024L * limits.logKilobytes(),
            MemoryBudget.of(Runtime.getRuntime().maxMemory(), 1024L * limits.snapshotKilobytes()),
            config.core().bugs());
    return new ServerNode(
        env,
        config.core(),
        config.readOnlyMode(),
        application ->
            config.broadcast() == BroadcastKind.PAXOS
                ? Paxos.of(env, zab, application)
                : Zab.of(env, zab, application));
  }

  public int clientPort() {
    return clientPort;
  }

  /** The TLS client port; 0 for none. */
  int secureClientPort() {
    return secureClientPort;
  }

  List<Integer> adminPorts() {
    return adminPorts.stream().map(each -> each.getAddress().getPort()).toList();
  }

  /** The node's status; throws {@link IllegalStateException} if the node does not answer. */
  public Status status() {
    return await(_ -> true, ANSWER_DEADLINE)
        .orElseThrow(() -> new IllegalStateException("the node is not responding"));
  }

  /** Waits until the node serves clients; empty on timeout. */
  public Optional<Status> awaitServing(Duration deadline) {
    return await(status -> !status.mode().equals("looking"), deadline);
  }

  /** Waits for a mode and an epoch; empty on timeout. */
  public Optional<Status> await(Predicate<Status> wanted, Duration deadline) {
    CompletableFuture<Optional<Status>> answer = new CompletableFuture<>();
    loop.post(() -> {
      waiting.add(
          now -> answer.isDone() || (wanted.test(now) && answer.complete(Optional.of(now))));
      answer(node.status());
    });
    return answer
        .completeOnTimeout(Optional.empty(), deadline.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  /**
   * Completes when the server has stopped and released its resources: empty after {@link #close},
   * otherwise with the failure.
   */
  public CompletableFuture<Optional<String>> ended() {
    return ended.copy();
  }

  /** Stops the server. To other nodes and clients this looks like a process crash. */
  @Override
  public void close() {
    loop.stop();
    try {
      ended.get(CLOSE_DEADLINE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      LOG.error("the node did not stop within {} s", CLOSE_DEADLINE.toSeconds());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private PeerNetwork peers(ServerConfig config, Purpose purpose, Function<Peer, Address> address) {
    Map<Integer, Address> others = new HashMap<>();
    config.peers().forEach((number, peer) -> others.put(number, address.apply(peer)));
    others.remove(config.node());
    return new PeerNetwork(purpose, config.node(), others, config.peerTls(), network);
  }

  private void listen(ServerConfig config) {
    Peer own = config.peers().get(config.node());
    if (own != null) {
      links.listen(config.quorumListen().orElse(own.quorum()));
      datagrams.listen(config.electionListen().orElse(own.election()), this::deliver);
    }
    if (config.secureClient().isPresent()) {
      Optional<Tls> exclusive = config.clientTls().map(Tls::exclusive);
      secureClientPort = clients.listen(config.secureClient().get(), exclusive);
    }
    boolean plain = !config.secureClient().equals(Optional.of(config.client()));
    Optional<Tls> unified = config.clientTls().filter(Tls::unified);
    clientPort = plain ? clients.listen(config.client(), unified) : secureClientPort;
    config.admin().forEach(address -> adminPorts.add(new AdminPort(monitor).open(address)));
  }

  private void deliver(Event event) {
    node.on(event);
  }

  private void answerWord(ClientHandler.Asked word, Consumer<String> answer) {
    monitor.answer(word, answer);
  }

  private void answer(Status now) {
    waiting.removeIf(each -> each.test(now));
  }

  /** The node's real environment. */
  private final class Machine implements Env {
    private final SecureRandom random = new SecureRandom();

    @Override
    public long nanos() {
      return SystemClock.nanos();
    }

    @Override
    public long wallMillis() {
      return SystemClock.wallMillis();
    }

    @Override
    public long random() {
      return random.nextLong();
    }

    @Override
    public Disk disk() {
      return disk;
    }

    @Override
    public Disk snapshotDisk() {
      return snapshotDisk;
    }

    @Override
    public long connect(int peer) {
      return links.connect(peer);
    }

    @Override
    public void send(long link, byte[] message) {
      links.send(link, message);
    }

    @Override
    public void closeLink(long link) {
      links.close(link);
    }

    @Override
    public void datagram(int peer, byte[] message) {
      datagrams.send(peer, message);
    }

    @Override
    public void peers(SortedMap<Integer, String> lines) {
      Map<Integer, Peer> peers = new HashMap<>(keptPeers);
      lines.forEach(
          (id, line) -> peers.putIfAbsent(id, ServerLine.parse(line, Optional.empty()).peer()));
      links.update(peers);
      datagrams.update(peers);
    }

    @Override
    public void reconfigured(long version, SortedMap<Integer, String> lines) {
      dynamicFile.update(version, lines);
    }

    @Override
    public long timer(long delayNanos) {
      return loop.timer(delayNanos);
    }

    @Override
    public void cancelTimer(long token) {
      loop.cancelTimer(token);
    }

    @Override
    public void reply(long connection, ClientReply reply) {
      clients.reply(connection, reply);
    }

    @Override
    public long unsentBytes(long connection) {
      return clients.unsentBytes(connection);
    }

    @Override
    public void closeClient(long connection) {
      clients.close(connection);
    }

    @Override
    public void halt(String reason) {
      haltReason = reason;
      loop.stop();
    }

    @Override
    public void trace(String moment, long value) {
      switch (moment) {
        case "tree-full" ->
            LOG.warn(
                "the tree has reached its limit of {} MB, so requests that grow it are rejected:"
                    + " delete znodes, or raise --heap or treeSizeLimitInKb on all servers",
                value >> 20);
        case "slow-reader-closed" ->
            COMPLAINTS.warn("closing a client", "it is not reading responses, and memory is low");
        case "conflicting-history" ->
            LOG.warn(
                "ignoring server {}: its data belongs to another ensemble or has diverged from this"
                    + " server's data",
                value);
        default -> {}
      }
      LOG.atLevel(RARE.contains(moment) ? Level.INFO : Level.DEBUG)
          .log("{} 0x{}", moment, Long.toHexString(value));
    }
  }

  private final class LoopListener implements NodeLoop.Listener {

    @Override
    public void timerFired(long token) {
      deliver(new Event.TimerFired(token));
    }

    @Override
    public void afterEach() {
      Status now = node.status();
      if (standing.changed(now)) {
        answer(now);
      }
    }

    @Override
    public void ended(@Nullable Throwable crash) {
      if (crash != null) {
        LOG.error("the node failed", crash);
        haltReason = "internal server error: " + crash;
      }
      adminPorts.forEach(each -> each.stop(0));
      network.close();
      disk.close();
      snapshotDisk.close();
      dynamicFile.close();
      data.close();
      ended.complete(Optional.ofNullable(haltReason));
    }
  }
}
