package dev.assay.bench;

import dev.assay.cluster.process.ProcessCluster;
import dev.assay.cluster.reaper.Reaper;
import dev.assay.core.run.RunFiles;
import dev.assay.core.runner.RealTimeDriver;
import dev.assay.core.system.Clients;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.Interruption;
import dev.assay.engine.Sharding;
import dev.assay.engine.UsageException;
import dev.assay.engine.system.Systems;
import dev.assay.server.broadcast.BroadcastKind;
import dev.assay.testbed.RingRuns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Measures the reference server and a peer in turn, each round on new local processes.
 *
 * @param sessions the number of sessions through the proxy, each with {@code inFlight} requests
 * @param millis the time for each kind of work, after an equally long warm-up
 * @param znodes the size of the large tree
 * @param out the folder for the runs; nothing is left there
 */
public record ServerBench(
    int nodes, int sessions, int inFlight, long millis, int znodes, String peer, Path out) {
  private static final String OWN = "reference";
  private static final String PAXOS = "paxos";
  private static final String RING = "ring";
  private static final String RING_OF_ONE = "ring of 1";
  private static final String PROXY = "proxy";
  private static final String DIRECT = "direct";
  private static final String LARGE = "large";
  private static final String LIGHT = "light";
  private static final String WARM = "warm";
  private static final String FLOOR = "floor";
  private static final List<String> USUAL = List.of(PROXY, DIRECT, LARGE);

  public ServerBench {
    if (nodes < 1 || sessions < 1 || inFlight < 1 || millis < 1 || znodes < 1) {
      throw new UsageException(
          "--nodes, --sessions, --in-flight, --seconds and --znodes must be at least 1");
    }
  }

  /**
   * Measures the given parts, or the usual ones that suit the peer if none is given. {@code
   * ensembles} is the size of a ring to measure through the proxy, or null for none.
   */
  public void run(
      List<String> parts, int rounds, @Nullable Integer ensembles, Figure.Listener listener)
      throws IOException, InterruptedException {
    if (rounds < 1 || peer.equals(OWN)) {
      throw new UsageException("--rounds must be at least 1, and --peer must not be 'reference'");
    }
    UsageException.refuse(
        !(Systems.named(peer).define(Map.of()).clients() instanceof Clients.Sessions),
        "--peer " + peer + " has no sessions on a tree of znodes: use --peer zookeeper");
    var known =
        peer.equals("zookeeper")
            ? List.of(PROXY, DIRECT, LARGE, LIGHT, WARM, FLOOR)
            : List.of(PROXY);
    for (String part : parts) {
      if (!known.contains(part)) {
        throw UsageException.unknown("part beside " + peer + ":", part, known);
      }
    }
    Reaper.clean(out).forEach(listener::progress);
    for (String part : parts.isEmpty() ? USUAL.stream().filter(known::contains).toList() : parts) {
      Map<String, Rounds> all = inTurn(part, rounds, contenders(part, ensembles), listener);
      compare(all, part.equals(FLOOR) ? FLOOR : OWN, peer, "server.").forEach(listener::figure);
      compare(all, PAXOS, OWN, "server.paxos.").forEach(listener::figure);
      compare(all, RING, RING_OF_ONE, "server.ring.").forEach(listener::figure);
    }
  }

  private static List<Figure> compare(Map<String, Rounds> all, String one, String to, String as) {
    Rounds none = new Rounds();
    return all.getOrDefault(one, none).beside(to, all.getOrDefault(to, none), as);
  }

  /** The contenders by name, with the settings of their nodes. */
  private SequencedMap<String, Map<String, String>> contenders(
      String part, @Nullable Integer ensembles) {
    SequencedMap<String, Map<String, String>> all = new LinkedHashMap<>();
    if (part.equals(PROXY)) {
      all.put(PAXOS, Map.of(BroadcastKind.KEY, PAXOS));
    }
    // Test runs use tiny log files; this is the server's default size.
    all.put(
        part.equals(FLOOR) ? FLOOR : OWN,
        part.equals(PROXY) ? Map.of() : Map.of("txnLogSizeLimitInKb", "65536"));
    all.put(peer, Map.of());
    if (part.equals(PROXY) && ensembles != null) {
      int count = UsageException.within("--ensembles", ensembles, 2, RingRuns.MOST_ENSEMBLES);
      all.put(RING_OF_ONE, RingRuns.with(Map.of(), 1));
      all.put(RING, RingRuns.with(Map.of(), count));
    }
    return all;
  }

  /** The contender that is first in one round is last in the next. */
  private Map<String, Rounds> inTurn(
      String part, int rounds, SequencedMap<String, Map<String, String>> who, Figure.Listener to)
      throws IOException {
    Map<String, Rounds> all = new HashMap<>();
    for (int round = 0; round < rounds; round++) {
      for (var each : (round % 2 == 0 ? who : who.reversed()).entrySet()) {
        String name = each.getKey();
        List<Reading> readings = round(part, name.equals(peer) ? peer : OWN, each.getValue());
        all.computeIfAbsent(name, _ -> new Rounds()).add(readings);
        for (Reading one : readings) {
          to.report("%-10s %-32s %10.2f %s", name, one.name(), one.value(), one.unit());
        }
      }
    }
    return all;
  }

  /** Stops the nodes on Ctrl-C too. After SIGKILL they are cleaned up as those of a run are. */
  private List<Reading> round(String part, String name, Map<String, String> settings)
      throws IOException {
    try (Interruption interruption = Interruption.watch()) {
      interruption.then(Thread.currentThread()::interrupt);
      SystemDefinition system = Systems.named(name).define(settings);
      Path run = Files.createTempDirectory(Files.createDirectories(out.resolve("bench")), "run-");
      try {
        if (part.equals(PROXY)) {
          return throughProxy(system, settings, run);
        }
        if (part.equals(FLOOR) && !name.equals(peer)) {
          return floor(system, run);
        }
        try (DirectBench bench =
            new DirectBench(system, part.equals(LARGE) ? 1 : nodes, run, settings)) {
          return switch (part) {
            case DIRECT -> bench.ensemble(millis);
            case LIGHT -> bench.started().withLightLoad("light.", millis);
            case FLOOR -> bench.started().withLibrary("floor.", millis);
            case WARM -> bench.warm(millis);
            default -> bench.largeTree(znodes);
          };
        }
      } finally {
        RunFiles.delete(run);
      }
    } catch (InterruptedException _) {
      throw new InterruptedRunException();
    }
  }

  private List<Reading> floor(SystemDefinition system, Path run)
      throws IOException, InterruptedException {
    try (FloorServer server = new FloorServer(run.resolve("log"))) {
      var library =
          ((Clients.Sessions) system.clients()).sessions(address -> address, Load.SESSION_MILLIS);
      return new Rates(library, List.of(server.address()), Optional.empty())
          .withLibrary("floor.", millis);
    }
  }

  private List<Reading> throughProxy(
      SystemDefinition system, Map<String, String> settings, Path run)
      throws IOException, InterruptedException {
    try (ProcessCluster cluster =
        ProcessCluster.open(system.topology(nodes, settings), run, Set.of(), OptionalInt.empty())) {
      CompletableFuture<String> started = new CompletableFuture<>();
      try (RealTimeDriver driver = new RealTimeDriver(started::completeExceptionally)) {
        Sharding.of(system)
            .map(ring -> ring.around(cluster, driver))
            .orElse(cluster)
            .start(started::complete);
        String wrong = Load.await(started, Load.PATIENCE_MILLIS);
        if (!wrong.isEmpty()) {
          throw new IOException("the cluster did not start: " + wrong);
        }
      }
      var factory =
          ((Clients.Sessions) system.clients()).sessions(cluster::address, Load.SESSION_MILLIS);
      try (Load load = new Load(factory, cluster.nodes(), sessions)) {
        List<Reading> readings = new ArrayList<>();
        for (Load.Work work : Load.Work.values()) {
          var _ = load.measure(work, inFlight, millis);
          readings.addAll(load.measure(work, inFlight, millis).readings(work.word()));
        }
        return readings;
      }
    }
  }
}
