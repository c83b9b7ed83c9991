package dev.assay.tools.bench;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.process.DirectCluster;
import dev.assay.core.spi.Coordination;
import dev.assay.core.spi.Coordination.Mode;
import dev.assay.core.spi.Coordination.Reply;
import dev.assay.core.spi.Coordination.Request;
import dev.assay.core.system.Clients;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.Stopwatch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Benchmarks a server as operators run it: without the proxy, with its default settings. */
final class DirectBench implements AutoCloseable {
  private static final Map<String, String> SHIPPED =
      Map.of("heap", "1g", "tickTime", "2000", "initLimit", "10", "snapCount", "100000");

  private static final int KILLS = 3;
  private static final long NEW_SESSION_MILLIS = 20;
  private static final int MOST_NEW_SESSIONS = 50;
  private static final int CHILDREN = 1_000;
  private static final int OPEN_CREATES = 500;
  private static final Request WRITE =
      new Request.Create("/served-", new byte[0], Mode.PERSISTENT_SEQUENTIAL);

  private final DirectCluster cluster;
  private final Coordination.Factory sessions;

  private final Clients.Sessions clients;

  DirectBench(SystemDefinition system, int nodes, Path folder, Map<String, String> own)
      throws IOException {
    Map<String, String> settings = new HashMap<>(SHIPPED);
    settings.putAll(own);
    cluster = new DirectCluster(system.server(), nodes, folder, settings);
    clients = (Clients.Sessions) system.clients();
    sessions = clients.sessions(cluster::address, Load.SESSION_MILLIS);
  }

  @Override
  public void close() throws IOException {
    cluster.close();
  }

  /** Measures the time to the first write, each kind of work, and then the failover. */
  List<Reading> ensemble(long millis) throws IOException, InterruptedException {
    List<Reading> all = new ArrayList<>(List.of(new Reading("direct.start", "ms", startAll())));
    all.addAll(rates().withLibrary("direct.", millis));
    if (cluster.nodes().size() > 2) {
      Rounds kills = Rounds.measure(0, KILLS, _ -> List.of(new Reading("", "ms", failover())));
      all.add(new Reading("direct.failover", "ms", kills.figures("").getFirst().value()));
    }
    return all;
  }

  /** Starts the servers, and waits until all serve. */
  Rates started() throws IOException, InterruptedException {
    var _ = startAll();
    return rates();
  }

  private Rates rates() throws IOException, InterruptedException {
    var _ = leader();
    return new Rates(
        clients.sessions(address -> address, Load.SESSION_MILLIS),
        cluster.nodes().stream().map(cluster::address).toList(),
        Optional.of(cluster::processorTime));
  }

  /** Fills the only node, kills it, and starts it again. */
  List<Reading> largeTree(int znodes) throws IOException, InterruptedException {
    String node = cluster.nodes().getFirst();
    var _ = startAll();
    String last = fill(node, znodes);
    Reading memory = new Reading("large.memory", "MB", cluster.residentBytes(node) / 1e6);
    cluster.kill(node);
    Reading restart = new Reading("large.restart", "ms", startAll());
    try (Coordination session = sessions.open(node)) {
      Load.until(
          () -> done(session, new Request.Exists(last)), last + " is missing after a restart");
    }
    return List.of(memory, restart);
  }

  private double startAll() throws IOException, InterruptedException {
    Stopwatch watch = new Stopwatch();
    for (String node : cluster.nodes()) {
      cluster.start(node);
    }
    return firstWrite(watch, List.of(), cluster.nodes());
  }

  private double failover() throws IOException, InterruptedException {
    String leader = leader();
    List<String> others = cluster.nodes().stream().filter(node -> !node.equals(leader)).toList();
    List<Coordination> open = others.stream().map(sessions::open).toList();
    try {
      for (Coordination session : open) {
        Load.until(() -> done(session, WRITE), "a follower is not serving");
      }
      Stopwatch watch = new Stopwatch();
      cluster.kill(leader);
      double millis = firstWrite(watch, open, others);
      cluster.start(leader);
      return millis;
    } finally {
      open.forEach(Coordination::close);
    }
  }

  /** Waits until all nodes serve, and returns the leader. */
  private String leader() throws IOException, InterruptedException {
    Load.until(
        () -> cluster.nodes().stream().allMatch(node -> cluster.status(node).serves()),
        "not all nodes are serving");
    return cluster.nodes().stream()
        .filter(node -> !cluster.status(node).mode().equals("follower"))
        .findFirst()
        .orElseThrow(() -> new IOException("the cluster has no leader"));
  }

  /**
   * Milliseconds until a write is acknowledged on an open or a new session. A client pauses for a
   * second when it loses its connection; new sessions keep that pause out of the measurement.
   */
  private double firstWrite(Stopwatch watch, List<Coordination> open, List<String> nodes)
      throws IOException, InterruptedException {
    BlockingQueue<Long> nanos = new ArrayBlockingQueue<>(1);
    Consumer<Reply> acknowledge =
        reply -> {
          boolean _ = reply instanceof Reply.Done && nanos.offer(watch.nanos());
        };
    ArrayDeque<Coordination> fresh = new ArrayDeque<>();
    Deadline deadline = Deadline.in(Load.PATIENCE);
    open.forEach(session -> session.submit(WRITE, acknowledge));
    try {
      for (int i = 0; !deadline.passed(); i++) {
        Long first = nanos.poll(NEW_SESSION_MILLIS, TimeUnit.MILLISECONDS);
        if (first != null) {
          return first / 1e6;
        }
        if (fresh.size() == MOST_NEW_SESSIONS) {
          fresh.remove().close();
        }
        fresh.add(sessions.open(nodes.get(i % nodes.size())));
        fresh.getLast().submit(WRITE, acknowledge);
      }
      throw new IOException("no write was acknowledged within " + Load.PATIENCE.toSeconds() + " s");
    } finally {
      fresh.forEach(Coordination::close);
    }
  }

  private static boolean done(Coordination session, Request request)
      throws IOException, InterruptedException {
    return Load.await(Load.send(session, request), Load.PATIENCE_MILLIS) instanceof Reply.Done;
  }

  /** Creates znodes, a thousand below each parent, and returns the last path. */
  private String fill(String node, int znodes) throws IOException, InterruptedException {
    String path = "";
    try (Coordination session = sessions.open(node)) {
      var _ = Deadline.in(Load.PATIENCE).poll(() -> done(session, WRITE));
      ArrayDeque<Future<Reply>> open = new ArrayDeque<>();
      for (int i = 0; i < znodes; i++) {
        path = "/f" + i / CHILDREN + (i % CHILDREN == 0 ? "" : "/" + i);
        Request create = new Request.Create(path, new byte[Load.BYTES], Mode.PERSISTENT);
        open.add(Load.send(session, create));
        while (open.size() > (i == znodes - 1 ? 0 : OPEN_CREATES - 1)) {
          if (!(Load.await(open.remove(), Load.PATIENCE_MILLIS) instanceof Reply.Done)) {
            throw new IOException("cannot create " + znodes + " znodes: use a smaller --znodes");
          }
        }
      }
    }
    return path;
  }
}
