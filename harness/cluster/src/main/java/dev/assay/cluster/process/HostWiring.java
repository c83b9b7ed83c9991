package dev.assay.cluster.process;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.fault.ProxyLinks;
import dev.assay.cluster.linux.Privileges;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * One node on this machine's own address, in a cluster whose other nodes are on other machines. The
 * harness breaks its links, so its proxy has no routes.
 */
record HostWiring(LinkProxy proxy, List<PlannedNode> nodes, Deadline.Condition most)
    implements Wiring {
  /** A server must not inherit the capabilities with which faults are injected. */
  private static final List<String> UNPRIVILEGED =
      Stream.concat(Stream.of("setpriv"), Privileges.DROP.stream()).toList();

  @Override
  public List<String> starting(NodePlan plan) {
    return Privileges.admin() && Sandbox.Owner.current().uid() != 0 ? UNPRIVILEGED : List.of();
  }

  @Override
  public OptionalLong namespace(NodePlan plan) {
    return OptionalLong.of(ProcessHandle.current().pid());
  }

  @Override
  public Optional<Deadline.Condition> majority() {
    return Optional.of(most);
  }

  @Override
  public FaultFamily linkFaults(Map<String, NodeProcess> nodes, Consumer<String> status) {
    return new LinkFaults(new ProxyLinks(proxy));
  }

  @Override
  public boolean reachesPeers() {
    return false;
  }

  @Override
  public void close() {
    proxy.close();
  }
}
