package dev.assay.core.system;

import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.util.List;

/** Queries nodes, bypassing all faults. Called from any thread; a query may block for 1 s. */
public interface StatusProbe {
  /** The status of a node that the harness started. */
  NodeStatus status(NodePlan plan);

  /** The status of a node of which only the address is known. */
  default NodeStatus statusOf(String host, int port) {
    return new NodeStatus(false, "", -1, "the system has no status query");
  }

  /** The small files in the node's folder that {@link #status} reads; hosts send them. */
  default List<String> statusFiles() {
    return List.of();
  }

  /** Whether a status identifies the leader; if not, serving nodes report {@code serving}. */
  default boolean reportsLeader() {
    return true;
  }

  /** Whether a node answers even without a running majority. */
  default boolean answersAlone() {
    return true;
  }
}
