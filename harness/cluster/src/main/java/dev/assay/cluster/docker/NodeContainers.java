package dev.assay.cluster.docker;

import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.disk.NodeDisks;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Where the containers of a cluster come from, and what becomes of them at its end. */
interface NodeContainers {
  ContainerEngine engine();

  /** Stands between clients and nodes. */
  LinkProxy proxy();

  List<NodePlan> plans();

  /**
   * A node that does not run yet.
   *
   * @param first its plan until it is upgraded
   */
  ContainerNode node(
      NodePlan plan,
      NodePlan first,
      NodeClocks clocks,
      NodeDisks disks,
      Consumer<NodeEvent> events);

  void close(Collection<ContainerNode> nodes);
}
