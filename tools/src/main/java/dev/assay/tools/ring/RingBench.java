package dev.assay.tools.ring;

import dev.assay.core.run.RunSpec;
import dev.assay.engine.define.RunRequest;
import dev.assay.testbed.RingRuns;
import dev.assay.testbed.SimulatorBackend;
import dev.assay.testbed.sim.Simulation;
import java.util.Collections;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/** Measures how evenly a ring spreads paths and requests. */
final class RingBench {
  private static final int CLIENTS = 10;
  private static final double RATE = 2_000;

  private RingBench() {}

  /**
   * The balance with one number of virtual nodes. Printed as JSON, except for the trials. {@code
   * setsWithinTenth} counts the sets of names in which every share is within 10 % of even.
   */
  record Balance(
      long seed,
      int ensembles,
      int virtualNodes,
      int paths,
      int sets,
      long setsWithinTenth,
      double furthestFromEven,
      double mostMoved,
      int strayed,
      List<Trial> trials) {}

  /** One seed gives the same paths and names for any number of virtual nodes. */
  static Balance balance(long seed, int ensembles, int points, int paths, int sets) {
    Random random = new Random(seed);
    List<String> all =
        Stream.generate(() -> "/" + Long.toHexString(random.nextLong())).limit(paths).toList();
    List<Trial> trials =
        Stream.generate(() -> Trial.of(ensembles, points, all, random)).limit(sets).toList();
    List<Double> off = trials.stream().map(each -> Math.abs(each.worstShare() - 1)).toList();
    long even = off.stream().filter(each -> each <= 0.1).count();
    double worst = Collections.max(off);
    double moved = trials.stream().mapToDouble(Trial::moved).max().orElse(0);
    int strayed = trials.stream().mapToInt(Trial::strayed).sum();
    return new Balance(seed, ensembles, points, paths, sets, even, worst, moved, strayed, trials);
  }

  /** Simulates a ring, and returns the statistics of the requests that each ensemble answered. */
  static LongSummaryStatistics load(int ensembles, long millis, long seed) {
    RunSpec spec =
        RunRequest.DEFAULTS
            .withCluster(SimulatorBackend.NAME)
            .withNodes(1)
            .withClients(CLIENTS, RATE, millis)
            .withSeed(seed)
            .withSettings(RingRuns.with(Map.of(), ensembles));
    return Simulation.answers(spec).stream().mapToLong(Long::longValue).summaryStatistics();
  }
}
