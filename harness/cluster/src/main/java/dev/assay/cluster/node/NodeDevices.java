package dev.assay.cluster.node;

import dev.assay.cluster.clock.NodeClocks;
import dev.assay.cluster.disk.NodeDisks;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The disks, clocks and users of the nodes on this machine, whether processes or containers. */
public record NodeDevices(NodeDisks disks, NodeClocks clocks, Map<String, NodeUser> users) {
  /**
   * Creates those that the planned actions need.
   *
   * @param uid the harness's user, outside any sandbox
   * @param containers whether a container engine must see the disks
   */
  public static NodeDevices open(
      Set<ActionKind> planned, List<PlannedNode> nodes, String mark, long uid, boolean containers)
      throws IOException, InterruptedException {
    Map<String, NodeUser> users = NodeUser.of(nodes, uid);
    List<NodePlan> withClocks =
        nodes.stream()
            .filter(node -> !node.server().excluded().keySet().containsAll(NodeClocks.actions()))
            .map(PlannedNode::plan)
            .toList();
    NodeClocks clocks = NodeClocks.open(planned, withClocks);
    String usual = containers ? ",allow_other" : "";
    UnaryOperator<String> options =
        node -> users.containsKey(node) ? users.get(node).mountOptions() : usual;
    List<NodePlan> plans = nodes.stream().map(PlannedNode::plan).toList();
    NodeDisks disks = NodeDisks.open(planned, plans, mark, options).watchSyncs(containers);
    return new NodeDevices(disks, clocks, users);
  }

  public static NodeDevices none() throws IOException {
    return new NodeDevices(
        NodeDisks.open(Set.of(), List.of(), "", _ -> ""), NodeClocks.none(), Map.of());
  }

  /** Lets a launcher write a stopped node's files, and returns its command. */
  public Command configure(String node, Supplier<Command> launcher) throws IOException {
    Supplier<Command> hidden = () -> disks.configuring(node, launcher);
    NodeUser user = users.get(node);
    return user == null ? hidden.get() : user.configure(hidden);
  }
}
