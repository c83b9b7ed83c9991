package dev.assay.cluster.process;

import dev.assay.cluster.Ports;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.fault.ProxyBypass;
import dev.assay.cluster.fault.ProxyLinks;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.cluster.proxy.Route;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.NodeGroup;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Nodes on the loopback interface, whose links all lead through the proxy. */
record ProxyWiring(Ports ports, LinkProxy proxy, List<PlannedNode> nodes) implements Wiring {

  static Wiring.Factory of(NodeGroup group, OptionalInt firstPort) {
    return parent -> {
      Ports ports = firstPort.isPresent() ? Ports.from(firstPort.getAsInt()) : Ports.anywhere();
      try {
        ProcessLayout layout = ProcessLayout.of(group, parent, ports);
        LinkProxy proxy = LinkProxy.open(layout.routes());
        try {
          return new ProxyWiring(ports, proxy, layout.plans(proxy));
        } catch (IOException e) {
          proxy.close();
          throw e;
        }
      } catch (IOException e) {
        ports.close();
        throw e;
      }
    };
  }

  @Override
  public List<String> starting(NodePlan plan) throws IOException {
    return release(ports, plan);
  }

  /** Frees the ports that were reserved for a node; its command needs no prefix. */
  static List<String> release(Ports ports, NodePlan plan) throws IOException {
    for (int port : plan.listen().values()) {
      ports.release(port);
    }
    ports.release(plan.clientPort());
    return List.of();
  }

  @Override
  public FaultFamily linkFaults(Map<String, NodeProcess> nodes, Consumer<String> status)
      throws IOException {
    List<Integer> targets = proxy.routes().stream().map(Route::target).toList();
    return new LinkFaults(
        new ProxyLinks(proxy, new ProxyBypass(() -> pids(nodes), targets, status)));
  }

  private static Map<String, List<Long>> pids(Map<String, NodeProcess> nodes) {
    Map<String, List<Long>> pids = new LinkedHashMap<>();
    nodes.forEach(
        (name, node) -> pids.put(name, node.processes().stream().map(ProcessState::pid).toList()));
    return pids;
  }

  /** A system that names no peer ports has no links between its nodes. */
  @Override
  public boolean reachesPeers() {
    return proxy.routes().stream().anyMatch(r -> !r.link().from().equals(FaultAction.CLIENTS));
  }

  @Override
  public void close() {
    proxy.close();
    ports.close();
  }
}
