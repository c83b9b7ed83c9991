package dev.assay.engine;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.node.RealCluster;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Driver;
import dev.assay.core.spi.Workload;
import dev.assay.core.system.SystemDefinition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** An optional ability of a server: its data is split over shards, which a fault can change. */
public interface Sharding {
  static Optional<Sharding> of(SystemDefinition system) {
    return system.server().ability(Sharding.class);
  }

  /** Adds changes of shards to a hosting's actions, or the reason why there are none. */
  static Capabilities withChanges(Capabilities usual, int shards) {
    String lack = shards > 1 ? "" : "it needs --ensembles 2 or more";
    return usual.and(Capabilities.of(Set.of(ActionKind.RING_CHANGE), lack));
  }

  /** Adjusts the actions that a hosting supports. */
  Capabilities capabilities(Capabilities usual);

  /** The faults that a user has named, with the changes of shards that they imply. */
  List<String> faultWords(List<String> named);

  /** The workloads that check a guarantee which sharding gives up, each with the reason. */
  Map<String, String> unsupportedWorkloads();

  /** The run's workload, with its data where changes of shards move it. */
  Workload workload(RunSpec spec);

  /** Wraps the cluster so that it sets up and changes the shards. */
  Cluster around(RealCluster cluster, Driver driver);
}
