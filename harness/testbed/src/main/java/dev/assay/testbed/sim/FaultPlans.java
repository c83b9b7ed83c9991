package dev.assay.testbed.sim;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.NodeGroups;
import dev.assay.engine.WrittenPlan;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.ClientFaultDraws;
import dev.assay.nemesis.RandomPlan;
import dev.assay.simulator.SimCluster;
import dev.assay.simulator.WorldSettings;
import dev.assay.testbed.RingRuns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives the fault plan of a simulated run from its seed. */
public final class FaultPlans {
  private static final String CORE = FaultKind.CORE.word();

  /** An undisturbed quorum must make progress within this many milliseconds. */
  private static final long CORE_DEADLINE = 10_000;

  private static final long CORE_SPAN = CORE_DEADLINE + 2_000;

  private static final int LEAST_VOTERS = 3;

  /** The settings that shape the timed plan. */
  private static final List<String> TIMING =
      List.of(RandomSimulation.SCHEDULE, RandomSimulation.FAULT_MILLIS, RandomSimulation.MOMENTS);

  private FaultPlans() {}

  /**
   * Plans faults for the configured time, followed by a calm period in which clients continue. With
   * the fault {@code core}, only a quorum stays up for part of that period, and must make progress.
   */
  public static List<PlannedFault> of(RunSpec spec) {
    long limit = spec.timeLimitMillis();
    long faults = spec.faultPolicy().paced() ? limit : faultMillis(spec, limit);
    Seed seed = new Seed(spec.seed()).fork("plan");
    String schedule = spec.settings().get(RandomSimulation.SCHEDULE);
    if (schedule != null) {
      return WrittenPlan.parse(schedule).plan(faults, seed);
    }
    int observers = RandomSimulation.world(spec).observers();
    boolean calmCore = spec.faults().contains(CORE) && limit - faults >= CORE_SPAN;
    List<String> kinds =
        calmCore || observers > 0
            ? spec.faults().stream().filter(kind -> !kind.equals(CORE)).toList()
            : spec.faults();
    List<String> nodes = spec.nodeNames();
    List<PlannedFault> plan =
        new ArrayList<>(
            RandomPlan.draw(
                kinds,
                NodeGroups.of(nodes),
                Duration.ofMillis(faults),
                seed,
                moments(spec),
                false,
                spec.faultPolicy()));
    if (calmCore) {
      int voters = nodes.size() - observers;
      plan.add(
          RandomPlan.core(
              plan.size(),
              nodes.subList(0, voters),
              nodes.subList(voters, nodes.size()),
              Duration.ofMillis(faults + 500),
              Duration.ofMillis(CORE_DEADLINE + 500),
              Duration.ofMillis(CORE_DEADLINE),
              seed.fork(CORE)));
    }
    return new ClientFaultDraws(SimCluster.LEASE.millis(), true)
        .fitted(plan, new Seed(spec.seed()).fork("clients"));
  }

  /** Why a run with these settings cannot have stretches; empty if it can. */
  public static Optional<String> againstStretches(RunSpec spec) {
    Map<String, String> settings = spec.settings();
    if (RingRuns.ensembles(settings) > 0) {
      return Optional.of("a simulated ring does not support them");
    }
    if (RandomSimulation.reconfigures(settings)) {
      return Optional.of("they need fixed voters, and " + WorldSettings.RECONFIG + " changes them");
    }

    long observers = RandomSimulation.number(spec, WorldSettings.OBSERVERS, 0);
    if (observers > 0 && spec.nodes() - observers < LEAST_VOTERS) {
      return Optional.of("they need at least " + LEAST_VOTERS + " nodes that are not observers");
    }
    return TIMING.stream()
        .filter(settings::containsKey)
        .findFirst()
        .map(setting -> "the simulator's setting " + setting + " selects a timed plan");
  }

  private static long faultMillis(RunSpec spec, long limit) {
    return Math.min(limit, RandomSimulation.number(spec, RandomSimulation.FAULT_MILLIS, limit));
  }

  private static List<String> moments(RunSpec spec) {
    if (!spec.faultPolicy().swarm().isEmpty()) {
      // The few faults after the stretches would mostly wait in vain.
      return List.of();
    }
    String some = spec.settings().get(RandomSimulation.MOMENTS);
    if (some == null && RandomSimulation.reconfigures(spec.settings())) {
      // Half of the triggered faults strike during a change.
      return SimCluster.MOMENTS.stream()
          .flatMap(each -> Stream.of(each, each, "change-proposed", "members-changed"))
          .toList();
    }
    return some == null ? SimCluster.MOMENTS : List.of(some.split("\\+"));
  }
}
