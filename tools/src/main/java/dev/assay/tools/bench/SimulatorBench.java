package dev.assay.tools.bench;

import dev.assay.core.run.RunSpec;
import dev.assay.engine.Stopwatch;
import dev.assay.simulator.WorldSettings;
import dev.assay.testbed.sim.RandomSimulation;
import dev.assay.testbed.sim.SimulationBatch;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Measures the speed of standard simulated runs: 30 s of faults and 15 s of healing on 3 or 5
 * nodes, with invariants and history checked. A run with fewer than 3,000 acknowledged operations
 * adds to the time but not to the count.
 */
public record SimulatorBench(String workload, int runs, int rounds, int warmUp) {
  private static final long LEAST_ACKNOWLEDGED = 3_000;

  /** The target for runs per CPU second. */
  private static final double WANTED = 15;

  /** Every round repeats the same runs. */
  public SimulatorBench {
    if (runs < 1 || rounds < 1 || warmUp < 0) {
      throw new IllegalArgumentException(
          "--rounds (%d) and --runs (%d) must be at least 1, and --warm-up at least 0"
              .formatted(rounds, runs));
    }
  }

  /** The standard run for a seed, without observers. */
  static RunSpec draw(long seed, String workload) {
    RunSpec drawn = RandomSimulation.draw(seed, workload, "");
    int voters =
        drawn.nodes()
            - Integer.parseInt(drawn.settings().getOrDefault(WorldSettings.OBSERVERS, "0"));
    if (voters > 1 && voters == drawn.nodes()) {
      return drawn;
    }
    Map<String, String> settings = new TreeMap<>(drawn.settings());
    settings.keySet().removeIf(name -> name.matches(".*\\.n\\d+|slowSync.*"));
    settings.put(WorldSettings.OBSERVERS, "0");
    return RandomSimulation.completed(
        drawn.withSettings(settings).withNodes(voters > 1 ? voters : 3));
  }

  /** Returns whether all runs passed; those that failed are reported as progress. */
  public boolean run(Figure.Listener listener) throws IOException, InterruptedException {
    Set<String> failures = new LinkedHashSet<>();
    List<Figure> figures =
        Rounds.measure(warmUp, rounds, number -> round(number, failures, listener))
            .figures("simulator.");
    listener.figure(figures.getFirst().against("wanted at least", WANTED));
    figures.stream().skip(1).forEach(listener::figure);
    failures.forEach(listener::progress);
    return failures.isEmpty();
  }

  private List<Reading> round(int number, Set<String> failures, Figure.Listener listener)
      throws InterruptedException {
    List<Long> acknowledged = new ArrayList<>();
    long before = Rounds.processCpu();
    Stopwatch watch = new Stopwatch();
    SimulationBatch.Summary all =
        SimulationBatch.run(
            1, runs, seed -> draw(seed, workload), done -> acknowledged.add(done.acknowledged()));
    double cpu = (Rounds.processCpu() - before) / 1e9;
    double wall = watch.seconds();
    long counted = acknowledged.stream().filter(count -> count >= LEAST_ACKNOWLEDGED).count();
    acknowledged.sort(null);
    double median = acknowledged.get(acknowledged.size() / 2).doubleValue();
    for (SimulationBatch.Seeded each : all.failures()) {
      failures.add("seed %d: %s: %s".formatted(each.seed(), each.heading(), each.reason()));
    }
    if (number > 0) {
      listener.report(
          "%d runs, of which %d count (3,000+ acknowledged operations): %.1f per CPU second",
          all.seeds(), counted, counted / cpu);
    }
    return List.of(
        new Reading("runs-per-cpu-second", "runs/s", counted / cpu),
        new Reading("runs-per-thread-second", "runs/s", counted / (all.cpuNanos() / 1e9)),
        new Reading("runs-per-second", "runs/s", counted / wall),
        new Reading("simulated-seconds-per-cpu-second", "s/s", all.simulatedNanos() / 1e9 / cpu),
        new Reading("cores-used", "cores", cpu / wall),
        new Reading("acknowledged-operations-median", "operations", median),
        new Reading("runs-that-count", "%", 100.0 * counted / all.seeds()));
  }
}
