package dev.assay.cluster.node;

import dev.assay.cluster.fault.NodeVersions;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.NodePorts;
import dev.assay.core.system.ServerDefinition;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;

/** A node before it is started. Its plan has the settings of the version under test. */
public record PlannedNode(NodeGroup group, NodePlan plan) {
  private static final int CLIENT_PORT = 2181;
  private static final int FIRST_PEER_PORT = 2888;

  /**
   * Plans nodes that each have their own address, so that those of a group use the same ports.
   * Creates their folders in {@code parent}.
   *
   * @param address takes a node's position in the result, from 1; the main group comes first
   */
  public static List<PlannedNode> addressed(
      Topology topology, Path parent, IntFunction<String> address) throws IOException {
    List<PlannedNode> nodes = new ArrayList<>();
    // The plans share these maps, which are complete on return.
    Map<String, Map<String, String>> groups = new TreeMap<>();
    for (NodeGroup group : topology.groups()) {
      NodePorts ports = group.server().launcher().ports();
      int port = ports.client().orElse(CLIENT_PORT);
      Map<String, Integer> listen = new TreeMap<>();
      ports.peers().forEach(name -> listen.put(name, FIRST_PEER_PORT + listen.size()));
      Map<String, Integer> numbers = new TreeMap<>();
      Map<String, String> hosts = new TreeMap<>();
      Map<String, String> settings = NodeVersions.of(group).present();
      for (String name : topology.nodes(group)) {
        int number = numbers.size() + 1;
        String host = address.apply(nodes.size() + 1);
        numbers.put(name, number);
        hosts.put(name, host);
        groups.computeIfAbsent(group.name(), _ -> new TreeMap<>()).put(name, host + ":" + port);
        Map<String, Map<String, Integer>> peers = new TreeMap<>();
        topology.nodes(group).forEach(peer -> peers.put(peer, listen));
        peers.remove(name);
        Path folder = Files.createDirectories(parent.resolve(name));
        NodePlan plan =
            new NodePlan(
                name, number, folder, port, listen, peers, numbers, hosts, 0, settings, groups);
        nodes.add(new PlannedNode(group, plan));
      }
    }
    return nodes;
  }

  public String name() {
    return plan.name();
  }

  public ServerDefinition server() {
    return group.server();
  }

  /** Its plan until it is upgraded. */
  public NodePlan first(Set<ActionKind> planned) {
    return plan.withSettings(NodeVersions.of(group).first(planned));
  }
}
