package dev.assay.cluster.process;

import dev.assay.cluster.linux.SocketTable;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;

/** The network location of the nodes' processes. Called from any thread. */
interface Placement {
  /** Called before each start of a node. Returns the prefix for its command. */
  List<String> starting(NodePlan plan) throws IOException;

  /** Notes that a stopped node's machine has lost power. */
  default void lostPower(NodePlan plan) {}

  /** The plan with a port on 127.0.0.1 that bypasses all faults. */
  default NodePlan statusPlan(NodePlan plan) {
    return plan;
  }

  /** False if the node is known not to listen, though its status port accepts connections. */
  default boolean listens(PlannedNode node) {
    NodePlan plan = node.plan();
    OptionalLong pid = namespace(plan);
    try {
      return pid.isEmpty() || SocketTable.listens(pid.getAsLong(), plan.clientPort());
    } catch (IOException _) {
      return true;
    }
  }

  /** The pid of a process in the node's network namespace; empty if it shares the harness's. */
  default OptionalLong namespace(NodePlan plan) {
    return OptionalLong.empty();
  }
}
