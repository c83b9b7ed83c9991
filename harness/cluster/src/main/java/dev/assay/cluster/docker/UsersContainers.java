package dev.assay.cluster.docker;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.disk.NodeDisks;
import dev.assay.core.fault.ActionKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Containers that the user has started, and lends to a run as its nodes.
 *
 * @param ids the engine's, in the order of the nodes
 * @param clientPort where each takes clients, inside
 */
public record UsersContainers(List<String> ids, int clientPort) {
  public UsersContainers {
    ids = List.copyOf(ids);
  }

  /** What can be done to containers that the harness has not made. */
  public static Capabilities capabilities() {
    Map<ActionKind, String> why = new TreeMap<>();
    Stream.of(
            NodeDisks.actions(),
            NodeClocks.actions(),
            Set.of(ActionKind.UPGRADE, ActionKind.MEMBERSHIP))
        .flatMap(Set::stream)
        .forEach(kind -> why.put(kind, "it needs containers that Assay makes: cluster docker"));
    return DockerCluster.capabilities().without(why);
  }
}
