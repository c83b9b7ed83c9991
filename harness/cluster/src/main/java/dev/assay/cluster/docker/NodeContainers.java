package dev.assay.cluster.docker;

import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.disk.NodeDisks;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;

/** Supplies a cluster's containers and disposes of them at the end. */
interface NodeContainers {
  ContainerEngine engine();

  /** The proxy between clients and nodes. */
  LinkProxy proxy();

  List<NodePlan> plans();

  /** Creates a node without starting it. {@code first} is its plan until it is upgraded. */
  ContainerNode node(
      NodePlan plan,
      NodePlan first,
      NodeClocks clocks,
      NodeDisks disks,
      Consumer<NodeEvent> events);

  void close(Collection<ContainerNode> nodes);
}
