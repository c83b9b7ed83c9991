package dev.assay.cluster.process;

import dev.assay.cluster.Ports;
import dev.assay.cluster.fault.NodeVersions;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.Route;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.NodePorts.Reach;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The ports of all nodes, and the routes of the proxy between them. */
record ProcessLayout(List<Node> nodes, Reach reach, NodeGroup group) {

  /** A node's folder and its own ports. */
  record Node(String name, int number, Path folder, int clientPort, Map<String, Integer> listen) {
    int port(String name) {
      return Objects.requireNonNull(listen.get(name));
    }

    Route route(Node from, String port) {
      return new Route(new Link(from.name, name), port, port(port));
    }
  }

  static ProcessLayout of(NodeGroup group, Path parent, Ports ports) throws IOException {
    Reach reach = group.server().launcher().ports().reach();
    List<Node> nodes = new ArrayList<>();
    for (int number = 1; number <= group.count(); number++) {
      String name = "n" + number;
      Path folder = Files.createDirectories(parent.resolve(name));
      int clientPort = ports.take();
      Map<String, Integer> listen = new TreeMap<>();
      for (String port : group.server().launcher().ports().peers()) {
        listen.put(port, ports.take());
      }
      if (reach == Reach.BY_SOURCE) {
        listen.put(Route.CLIENT_PORT, clientPort);
      }
      nodes.add(new Node(name, number, folder, clientPort, listen));
    }
    return new ProcessLayout(nodes, reach, group);
  }

  /** A route for each peer port of each ordered node pair, and a client route per node. */
  List<Route> routes() {
    List<Route> routes = new ArrayList<>();
    for (Node to : nodes) {
      for (Node from : nodes) {
        if (!from.equals(to)) {
          to.listen().keySet().forEach(port -> routes.add(to.route(from, port)));
        }
      }
      routes.add(Route.ofClients(to.name(), "127.0.0.1", to.clientPort()));
    }
    return routes;
  }

  /**
   * A node's address for its peers. With gateways it is an unused one (RFC 5737), for which no
   * packet leaves the host unless a node bypasses its gateway.
   */
  private String host(Node node) {
    return switch (reach) {
      case BY_PORT -> "127.0.0.1";
      case BY_GATEWAY -> "192.0.2." + node.number();
      case BY_SOURCE -> LinkProxy.ANNOUNCED_NETWORK + "." + node.number();
    };
  }

  private void announce(Node to, LinkProxy proxy) throws IOException {
    for (String port : to.listen().keySet()) {
      Map<String, Route> routes = new TreeMap<>();
      nodes.forEach(from -> routes.put(host(from), to.route(from, port)));
      Route own = Objects.requireNonNull(routes.remove(host(to)));
      proxy.announce(host(to), own, routes);
    }
  }

  /** Opens a node's gateway and returns its port; 0 unless nodes announce their addresses. */
  private int gateway(Node from, LinkProxy proxy) throws IOException {
    if (reach != Reach.BY_GATEWAY) {
      return 0;
    }
    Map<String, Route> routes = new TreeMap<>();
    for (Node to : nodes) {
      if (!to.equals(from)) {
        // Some servers can announce only the address on which they listen.
        for (String host : List.of(host(to), "127.0.0.1")) {
          to.listen().forEach((port, own) -> routes.put(host + ":" + own, to.route(from, port)));
        }
      }
    }
    return proxy.openGateway(routes);
  }

  /** Without a proxy, nodes reach each other's own ports on 127.0.0.1. */
  List<PlannedNode> plans(@Nullable LinkProxy proxy) throws IOException {
    Map<String, Integer> numbers = new TreeMap<>();
    Map<String, String> hosts = new TreeMap<>();
    for (Node node : nodes) {
      numbers.put(node.name(), node.number());
      hosts.put(node.name(), proxy == null ? "127.0.0.1" : host(node));
      if (proxy != null && reach == Reach.BY_SOURCE) {
        announce(node, proxy);
      }
    }
    List<NodePlan> plans = new ArrayList<>();
    for (Node node : nodes) {
      plans.add(
          new NodePlan(
              node.name(),
              node.number(),
              node.folder(),
              node.clientPort(),
              node.listen(),
              peers(node, proxy),
              numbers,
              hosts,
              proxy == null ? 0 : gateway(node, proxy),
              NodeVersions.of(group).present()));
    }
    return plans.stream().map(plan -> new PlannedNode(group, plan)).toList();
  }

  private Map<String, Map<String, Integer>> peers(Node node, @Nullable LinkProxy proxy) {
    Map<String, Map<String, Integer>> peers = new TreeMap<>();
    for (Node peer : nodes) {
      if (!peer.equals(node)) {
        Map<String, Integer> byPort = new TreeMap<>(peer.listen());
        Link link = new Link(node.name(), peer.name());
        if (proxy != null && reach == Reach.BY_PORT) {
          byPort.replaceAll((port, _) -> proxy.port(link, port));
        }
        peers.put(peer.name(), byPort);
      }
    }
    return peers;
  }
}
