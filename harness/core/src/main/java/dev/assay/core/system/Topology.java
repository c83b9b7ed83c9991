package dev.assay.core.system;

import java.util.List;
import java.util.Map;

/**
 * The nodes of a cluster.
 *
 * @param main the group that clients use
 * @param others the groups that start before it, in order
 * @param clientsFollowLeader see {@link Clients#followsLeader}
 */
public record Topology(NodeGroup main, List<NodeGroup> others, boolean clientsFollowLeader) {
  public Topology {
    others = List.copyOf(others);
  }

  public static Topology of(SystemProvider system, int count, Map<String, String> settings) {
    return system.define(settings).topology(count, settings);
  }
}
