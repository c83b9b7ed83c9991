package dev.assay.cluster.docker;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.disk.NodeDisks;
import dev.assay.cluster.disk.WipeAndRollbackFaults;
import dev.assay.cluster.fault.DeadConnections;
import dev.assay.core.fault.ActionKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Containers that the user has started and lends to a run as its nodes: their engine {@code ids} in
 * node order, and the {@code clientPort} inside each container.
 */
public record UsersContainers(List<String> ids, int clientPort) {
  public UsersContainers {
    ids = List.copyOf(ids);
  }

  /** The faults that work on containers that the harness did not create. */
  public static Capabilities capabilities() {
    Map<ActionKind, String> why = new TreeMap<>();
    Stream.of(
            NodeDisks.actions(),
            NodeClocks.actions(),
            WipeAndRollbackFaults.KINDS,
            Set.of(ActionKind.UPGRADE, ActionKind.MEMBERSHIP, ActionKind.DATAGRAMS),
            DeadConnections.KINDS)
        .flatMap(Set::stream)
        .forEach(kind -> why.put(kind, "it needs containers made by Assay (--cluster docker)"));
    return DockerCluster.capabilities().without(why);
  }
}
