package dev.assay.engine;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.command.FaultCommands;
import dev.assay.cluster.docker.DockerCluster;
import dev.assay.cluster.docker.UsersContainers;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.cluster.node.EndpointCluster;
import dev.assay.cluster.process.ProcessCluster;
import dev.assay.core.run.RunSpec;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.lab.RingRuns;
import dev.assay.nemesis.FaultKinds;
import dev.assay.simulator.SimCluster;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** Finds out which faults each kind of cluster supports on this machine. */
public final class AvailableFaults {
  private static final List<String> CLUSTERS = List.of("process", RealRun.DOCKER, "sim");

  private AvailableFaults() {}

  /**
   * What can be done to a system on a kind of cluster.
   *
   * @param tested null for one in the simulator
   * @param settings those of its nodes
   * @throws UsageException if there is no such kind of cluster
   */
  public static FaultKinds.Means means(
      String cluster,
      @Nullable SystemUnderTest tested,
      Map<String, String> settings,
      RunSpec.Own own) {
    boolean outside = cluster.equals(RealRun.ENDPOINTS);
    boolean peers = !outside && (tested == null || !tested.peerPorts().isEmpty());
    Capabilities here =
        outside
            ? of(cluster).and(new FaultCommands(own.faultCommands()).capabilities())
            : of(cluster);
    boolean leader = (tested == null || tested.saysWhoLeads());
    Capabilities can =
        UsageException.unlessGiven(() -> RingRuns.capabilities(here, settings))
            .without(
                tested == null
                    ? Map.of()
                    : NodeVersions.unsupportedActions(
                        settings, UsageException.unlessGiven(() -> tested.configured(settings))));
    return new FaultKinds.Means(can.actions(), can.lacking(), peers, leader);
  }

  /** The kinds of the groups among a run's faults that it does not have, and why not. */
  static SortedMap<String, String> leftOut(ChosenRun chosen, @Nullable SystemUnderTest tested) {
    RunSpec spec = chosen.spec();
    FaultKinds.Means means = means(spec.cluster(), tested, spec.settings(), spec.own());
    if (spec.cluster().equals("sim")) {
      return FaultKinds.leftOut(chosen.faultWords(), spec.nodes(), means);
    }
    String time = TimeSpan.text(spec.timeLimitMillis());
    return FaultKinds.leftOut(
        chosen.faultWords(),
        spec.nodes(),
        means,
        spec.faults(),
        "no time for it in " + time + "; another seed takes others");
  }

  /** Throws {@link UsageException} if there is no such kind of cluster. */
  public static Capabilities of(String cluster) {
    return switch (cluster) {
      case "process" -> ProcessCluster.capabilities();
      case RealRun.ENDPOINTS -> Capabilities.of(EndpointCluster.ACTIONS, "");
      case RealRun.DOCKER -> DockerCluster.capabilities();
      case RealRun.BORROWED -> UsersContainers.capabilities();
      case "sim" -> Capabilities.of(SimCluster.ACTIONS, "");
      default -> throw UsageException.unknown("cluster", cluster, CLUSTERS);
    };
  }
}
