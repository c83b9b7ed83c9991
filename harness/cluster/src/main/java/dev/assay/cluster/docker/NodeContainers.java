package dev.assay.cluster.docker;

import dev.assay.cluster.node.NodeDevices;
import dev.assay.cluster.node.PlannedNode;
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

  List<PlannedNode> plans();

  /** Creates a node without starting it. {@code first} is its plan until it is upgraded. */
  ContainerNode node(
      PlannedNode node, NodePlan first, NodeDevices devices, Consumer<NodeEvent> events);

  void close(Collection<ContainerNode> nodes);
}
