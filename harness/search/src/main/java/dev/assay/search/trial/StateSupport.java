package dev.assay.search.trial;

import static dev.assay.core.spi.Workload.Ability.CRASH_STATES;

import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.Claims;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.Sharding;
import dev.assay.engine.backend.Backends;
import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.Set;

/**
 * Whether a search can compute crash states.
 *
 * @param obstacle why it cannot; else empty
 * @param bareMajority whether the system claims to serve with only a majority of its nodes
 * @param blackouts whether all nodes may lose power at once, as they do in a crash state
 * @param firstStarts whether faults may strike during the first start
 */
public record StateSupport(
    String obstacle, boolean bareMajority, boolean blackouts, boolean firstStarts) {
  public StateSupport(String obstacle, boolean bareMajority) {
    this(obstacle, bareMajority, true, true);
  }

  /**
   * Whether a node may still lack data after this fault, so that a bare majority need not serve.
   */
  public boolean isSpoiledBy(FaultKind kind) {
    return kind.has(FaultKind.Trait.CLAIMED) || (kind == FaultKind.POWER_LOSS && !blackouts);
  }

  /** The hosting in which every cluster has the same addresses, however many run at once. */
  public static final String CLUSTER = "namespace";

  public static StateSupport of(RunSpec place, SystemDefinition system, List<Workload> workloads) {
    String obstacle = "";
    if (!Set.of(CLUSTER, Backends.VIRTUAL.name()).contains(place.cluster())) {
      obstacle =
          "only --cluster namespace or virtual gives each trial the addresses of the recording";
    } else if (Sharding.of(system).isPresent()
        || !system.topology(place.nodes(), place.settings()).others().isEmpty()) {
      obstacle = "the system has several groups of nodes";
    } else if (system.server().hasSetUp()) {
      obstacle = "the Compose file has a set-up, which a crash state would lack";
    } else if (workloads.stream().noneMatch(CRASH_STATES::suits)) {
      obstacle = "no workload of the search supports them";
    }
    return new StateSupport(
        obstacle,
        system.claims().failoverMillis() != 0,
        system.claims().powerLoss() != Claims.PowerLoss.MINORITY,
        !system.server().hasSetUp());
  }
}
