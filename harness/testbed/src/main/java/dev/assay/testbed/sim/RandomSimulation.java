package dev.assay.testbed.sim;

import dev.assay.core.run.Arguments;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.engine.WrittenPlan;
import dev.assay.engine.define.RunRequest;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.FaultKinds;
import dev.assay.simulator.Ensemble;
import dev.assay.simulator.SimCluster;
import dev.assay.simulator.WorldSettings;
import dev.assay.testbed.RingRuns;
import dev.assay.workloads.BuiltInWorkload;
import dev.assay.workloads.Workloads;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Draws a simulated run from a seed: cluster size, workload, mix of faults and world settings all
 * vary unless given (swarm testing: Groce et al., ISSTA 2012). The run's description records every
 * choice.
 */
public final class RandomSimulation {
  /** The simulator's name in {@code --cluster} and {@code run.json}. */
  public static final String CLUSTER = "sim";

  /** The setting for how long faults are injected, in milliseconds. */
  public static final String FAULT_MILLIS = "faultMillis";

  /** The setting for a scripted fault schedule: the text of a {@link WrittenPlan}. */
  public static final String SCHEDULE = "drill";

  /** The setting for the protocol moments that faults may await, joined by "+"; default: all. */
  public static final String MOMENTS = "moments";

  /** The setting that asks for resident clients, and in a drawn run for faults of clients. */
  public static final String LEASES = BuiltInWorkload.LEASES;

  public static final String SALT = "salt";
  private static final long FAULTS_END = 30_000;
  private static final long CALM = 15_000;

  /** Further time without faults, since {@code lease-kept} applies only after the recovery time. */
  public static final long CALM_OF_LEASES = 45_000;

  private RandomSimulation() {}

  /**
   * A run with 30 s of faults, then 15 s without. An empty {@code workload} is drawn from the seed;
   * {@code bug} is a seeded bug, or empty.
   */
  public static RunSpec draw(long seed, String workload, String bug) {
    return draw(seed, workload, bug, Map.of());
  }

  /** The same with fixed settings; throws {@link IllegalArgumentException} for an invalid one. */
  public static RunSpec draw(long seed, String workload, String bug, Map<String, String> fixed) {
    RandomGenerator dice = new Seed(seed).fork("swarm").random();
    int voters = List.of(1, 3, 3, 3, 5).get(dice.nextInt(5));
    int observers = voters > 3 ? 0 : List.of(0, 0, 1, 2).get(dice.nextInt(4));
    observers = reconfigures(fixed) && voters < 3 ? 2 + observers : observers;
    int nodes = voters + observers;
    List<String> kinds = kinds(dice, nodes, voters, fixed);
    List<String> workloads = new ArrayList<>(Workloads.names());
    workloads.removeAll(RingRuns.unserved(fixed).keySet());
    workloads.removeIf(name -> asksForLeases(fixed) && !Workloads.offersLeases(name));

    long calm = CALM + (asksForLeases(fixed) ? CALM_OF_LEASES : 0);
    RunSpec spec =
        RunRequest.DEFAULTS
            .withCluster(CLUSTER)
            .withNodes(nodes)
            .withSeed(seed)
            .withBug(bug)
            .withWorkload(
                workload.isEmpty() ? workloads.get(dice.nextInt(workloads.size())) : workload)
            .withFaults(kinds.stream().sorted().toList())
            .withClients(5 + dice.nextInt(6), 100, FAULTS_END + calm);
    Map<String, String> settings = new TreeMap<>(fixed);
    settings.putIfAbsent(FAULT_MILLIS, Long.toString(FAULTS_END));
    settings.putIfAbsent(WorldSettings.OBSERVERS, Integer.toString(observers));
    settings.putIfAbsent(WorldSettings.READ_ONLY_MODE, Boolean.toString(dice.nextBoolean()));
    // A fault of clients finds no holder or waiter while the servers are down.
    FaultPolicy policy = spec.faultPolicy().optionalIf(asksForLeases(fixed));
    return completed(spec.withSettings(settings).withFaultPolicy(policy));
  }

  private static List<String> kinds(
      RandomGenerator dice, int nodes, int voters, Map<String, String> fixed) {
    List<String> all =
        FaultKinds.expand(List.of("all"), nodes, RingRuns.ofSimulator(fixed).actions());
    List<String> kinds = new ArrayList<>(all.stream().filter(_ -> dice.nextInt(3) > 0).toList());
    if (kinds.isEmpty()) {
      kinds.addAll(all);
    }
    // A plan cannot know which nodes will form a quorum.
    if (voters > 2 && !reconfigures(fixed)) {
      kinds.add(FaultKind.CORE.word());
    }
    if (RingRuns.ensembles(fixed) > 1) {
      kinds.add(FaultKind.RING_CHANGE.word());
    }
    if (asksForLeases(fixed)) {
      FaultKinds.expand(List.of(FaultKind.Track.CLIENTS.word()), nodes, SimCluster.ACTIONS).stream()
          .filter(_ -> dice.nextInt(3) > 0)
          .forEach(kinds::add);
    }
    return kinds;
  }

  private static boolean asksForLeases(Map<String, String> settings) {
    String text = settings.getOrDefault(LEASES, "false");
    Arguments.refuse(
        !text.matches("true|false"),
        "the setting %s must be true or false, not %s".formatted(LEASES, text));
    return text.equals("true");
  }

  /** Whether a run's clients are resident, and hold their locks for the length of a session. */
  static boolean hasLeases(RunSpec spec) {
    return spec.variety().features().chosen().contains(LEASES)
        && Workloads.offersLeases(spec.workload());
  }

  /** Draws the missing settings; throws {@link IllegalArgumentException} for an invalid one. */
  public static RunSpec completed(RunSpec spec) {
    RandomGenerator dice = new Seed(spec.seed()).fork("settings").random();
    Map<String, String> drawn = new TreeMap<>();
    // Truncation can be distinguished from a torn tail only in an older segment or a snapshot.
    int sizes = spec.faults().contains(FaultKind.TRUNCATE.word()) ? 1 : 3;
    drawn.put(
        WorldSettings.SNAPSHOT_EVERY, List.of("20", "200", "100000").get(dice.nextInt(sizes)));
    drawn.put(
        WorldSettings.SEGMENT_BYTES, List.of("4000", "40000", "4194304").get(dice.nextInt(sizes)));
    if (dice.nextInt(4) == 0) {
      drawn.put(WorldSettings.SYNC_MICROS, Integer.toString(500 + dice.nextInt(49_500)));
    }
    boolean drifting = dice.nextInt(4) == 0;
    for (int node = 1; drifting && node <= spec.nodes(); node++) {
      String rate = Double.toString(0.9 + dice.nextDouble() * 0.2);
      drawn.put(WorldSettings.CLOCK_RATE + Ensemble.name(node), rate);
    }
    if (dice.nextInt(4) == 0) {
      drawn.put(WorldSettings.SLOW_SYNC_NODE, Ensemble.name(1 + dice.nextInt(spec.nodes())));
      drawn.put(WorldSettings.SLOW_SYNC_MICROS, Integer.toString(500 + dice.nextInt(199_500)));
    }
    if (dice.nextInt(4) == 0) {
      drawn.put(WorldSettings.DATAGRAM_LOSS, Double.toString(dice.nextDouble() * 0.3));
      drawn.put(WorldSettings.DATAGRAM_COPIES, Double.toString(dice.nextDouble() * 0.3));
      drawn.put(WorldSettings.DATAGRAM_DELAY_MICROS, Integer.toString(dice.nextInt(100_000)));
    }
    drawn.put(WorldSettings.LATENCY_MICROS, List.of("100", "200", "2000").get(dice.nextInt(3)));
    drawn.put(WorldSettings.TIMERS_FIRST, Boolean.toString(dice.nextBoolean()));
    drawn.put(WorldSettings.MEMORY_BYTES, List.of("524288", "4194304").get(dice.nextInt(2)));
    drawn.put(
        WorldSettings.SNAPSHOT_AFTER_BYTES, List.of("50000", "67108864").get(dice.nextInt(2)));
    drawn.put(WorldSettings.REPLY_BYTES, List.of("65536", "4194304").get(dice.nextInt(2)));
    drawn.putAll(spec.settings());
    RunSpec completed = spec.withSettings(drawn);
    world(completed);
    return asksForLeases(spec.settings()) ? withLeases(completed) : completed;
  }

  private static RunSpec withLeases(RunSpec spec) {
    Arguments.refuse(
        !Workloads.offersLeases(spec.workload()),
        "the setting %s needs a workload of locks or elections, not %s"
            .formatted(LEASES, spec.workload()));
    return spec.withVariety(spec.variety().withExtras(List.of(LEASES)));
  }

  static boolean reconfigures(Map<String, String> settings) {
    return "true".equals(settings.get(WorldSettings.RECONFIG));
  }

  public static long salt(RunSpec spec) {
    return number(spec, SALT, 0);
  }

  /** An integer setting; throws {@link IllegalArgumentException} if it is malformed. */
  static long number(RunSpec spec, String name, long otherwise) {
    String text = spec.settings().get(name);
    try {
      return text == null ? otherwise : Long.parseLong(text);
    } catch (NumberFormatException malformed) {
      throw new IllegalArgumentException(
          "the setting %s must be a whole number, not %s".formatted(name, text), malformed);
    }
  }

  /** Throws {@link IllegalArgumentException} for an unknown or malformed setting. */
  static WorldSettings world(RunSpec spec) {
    Map<String, String> settings = new TreeMap<>(spec.settings());
    settings
        .keySet()
        .removeAll(List.of(SCHEDULE, FAULT_MILLIS, MOMENTS, SALT, LEASES, RingRuns.ENSEMBLES));
    String why = RingRuns.unserved(spec.settings()).get(spec.workload());
    Arguments.refuse(
        why != null, "a ring does not support the workload " + spec.workload() + ": " + why);
    Arguments.refuse(
        reconfigures(settings)
            && (RingRuns.ensembles(spec.settings()) > 0
                || spec.faults().contains(FaultKind.CORE.word())),
        WorldSettings.RECONFIG + " cannot be combined with --ensembles or the fault core");
    return WorldSettings.of(settings);
  }
}
