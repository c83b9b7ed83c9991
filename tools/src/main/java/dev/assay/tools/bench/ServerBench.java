package dev.assay.tools.bench;

import static java.util.Objects.requireNonNull;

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
 * Measures the reference server and a peer in turn, on local processes. Each round starts new
 * processes, except in the part {@code warm}.
 *
 * @param sessions the number of sessions through the proxy, each with {@code inFlight} requests
 * @param millis the time for each kind of work, in each round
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
  private static final List<String> USUAL = List.of(WARM, PROXY, DIRECT, LARGE);

  /** The warm-up lasts this many measurements: two minutes by default. */
  private static final int WARM_UP = 12;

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
      var who = contenders(part, ensembles);
      if (part.equals(WARM)) {
        warm(rounds, who, listener);
        continue;
      }
      Map<String, Rounds> all =
          inTurn(rounds, who, name -> round(part, name, requireNonNull(who.get(name))), listener);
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

  private interface Turn {
    List<Reading> measure(String contender) throws IOException, InterruptedException;
  }

  /** The contender that is first in one round is last in the next. */
  private static Map<String, Rounds> inTurn(
      int rounds, SequencedMap<String, ?> who, Turn turn, Figure.Listener to)
      throws IOException, InterruptedException {
    Map<String, Rounds> all = new HashMap<>();
    for (int round = 0; round < rounds; round++) {
      for (String name : (round % 2 == 0 ? who : who.reversed()).keySet()) {
        List<Reading> readings = turn.measure(name);
        all.computeIfAbsent(name, _ -> new Rounds()).add(readings);
        for (Reading one : readings) {
          to.report("%-10s %-32s %10.2f %s", name, one.name(), one.value(), one.unit());
        }
      }
    }
    return all;
  }

  private interface InFolder<T> {
    T measure(Path folder) throws IOException, InterruptedException;
  }

  /** Stops the nodes on Ctrl-C too. After SIGKILL they are cleaned up as those of a run are. */
  private <T> T inFolder(InFolder<T> work) throws IOException {
    try (Interruption interruption = Interruption.watch()) {
      interruption.then(Thread.currentThread()::interrupt);
      Path run = Files.createTempDirectory(Files.createDirectories(out.resolve("bench")), "run-");
      try {
        return work.measure(run);
      } finally {
        RunFiles.delete(run);
      }
    } catch (InterruptedException _) {
      throw new InterruptedRunException();
    }
  }

  private SystemDefinition system(String contender, Map<String, String> settings)
      throws IOException {
    return Systems.named(contender.equals(peer) ? peer : OWN).define(settings);
  }

  /** Both clusters run throughout, and one is idle while the other is measured. */
  private void warm(int rounds, Map<String, Map<String, String>> who, Figure.Listener to)
      throws IOException {
    var _ =
        inFolder(ownFolder ->
            inFolder(peerFolder -> {
              try (DirectBench own = direct(OWN, who, ownFolder);
                  DirectBench other = direct(peer, who, peerFolder)) {
                SequencedMap<String, Rates> rates = new LinkedHashMap<>();
                rates.put(OWN, own.started());
                rates.put(peer, other.started());
                for (var each : rates.entrySet()) {
                  to.report("%-10s warming up for %d s", each.getKey(), WARM_UP * millis / 1000);
                  each.getValue().warmUp(WARM_UP * millis);
                }
                Turn library = name -> requireNonNull(rates.get(name)).withLibrary("warm.", millis);
                Turn light =
                    name -> requireNonNull(rates.get(name)).withLightLoad("warm.light.", millis);
                for (Turn turn : List.of(library, light)) {
                  compare(inTurn(rounds, rates, turn, to), OWN, peer, "server.")
                      .forEach(to::figure);
                }
                return rates;
              }
            }));
  }

  private DirectBench direct(String name, Map<String, Map<String, String>> who, Path folder)
      throws IOException {
    Map<String, String> settings = requireNonNull(who.get(name));
    return new DirectBench(system(name, settings), nodes, folder, settings);
  }

  private List<Reading> round(String part, String name, Map<String, String> settings)
      throws IOException {
    SystemDefinition system = system(name, settings);
    return inFolder(run -> {
      if (part.equals(PROXY)) {
        return throughProxy(system, settings, run);
      }
      if (name.equals(FLOOR)) {
        return floor(system, run);
      }
      try (DirectBench bench =
          new DirectBench(system, part.equals(LARGE) ? 1 : nodes, run, settings)) {
        return switch (part) {
          case DIRECT -> bench.ensemble(millis);
          case LIGHT -> bench.started().withLightLoad("light.", millis);
          case FLOOR -> bench.started().withLibrary("floor.", millis);
          default -> bench.largeTree(znodes);
        };
      }
    });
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
