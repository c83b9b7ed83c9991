package dev.assay.cluster.packet;

import dev.assay.cluster.fault.EvidenceText;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.fault.LinkHolds;
import dev.assay.cluster.fault.LinkUse;
import dev.assay.cluster.fault.ProxyLinks;
import dev.assay.cluster.proxy.LinkProxy;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Traffic;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Splits each link fault between the nodes' packet rules and the proxy of the clients' links. */
public final class NetworkFaults implements FaultFamily {
  private final NodeTraffic traffic;
  private final PacketLinks packets;
  private final LinkFaults nodes;
  private final LinkFaults clients;

  /**
   * {@code kinds} are the faults that this machine supports. Holds need {@code queues}: the nodes
   * are on hosts, or in namespaces that Assay has made.
   */
  public NetworkFaults(
      NodeNetworks network, LinkProxy clients, Set<ActionKind> kinds, boolean queues) {
    this.traffic = new NodeTraffic(network);
    this.packets = new PacketLinks(network, traffic, kinds, queues);
    this.nodes = new LinkFaults(packets);
    this.clients = new LinkFaults(new ProxyLinks(clients));
  }

  @Override
  public Optional<Traffic> traffic() {
    return nodes.traffic();
  }

  @Override
  public Set<ActionKind> kinds() {
    return nodes.kinds();
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    observeBefore(action);
    return switch (action.kind()) {
      case DATAGRAMS, DEAD_CONNECTION -> nodes.inject(action);
      case CUT -> both(action, nodes::inject, clients::inject);
      case RESET -> reset(action);
      default -> worsen(action);
    };
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    observeBefore(action);
    return action.kind() == ActionKind.DEAD_CONNECTION
        ? nodes.heal(action)
        : both(action, nodes::heal, clients::heal);
  }

  /** A hold must take effect within milliseconds, and its gates see the traffic themselves. */
  private void observeBefore(FaultAction action) {
    if (traffic().isEmpty() || !LinkHolds.knows(action)) {
      traffic.observe();
    }
  }

  private Evidence reset(FaultAction action) throws IOException, InterruptedException {
    List<Link> links = part(action, true).links();
    if (links.isEmpty() || packets.awaitConnection(links)) {
      return both(action, nodes::inject, clients::inject);
    }
    traffic.observe();
    return traffic.isOnlyUdp()
        ? Evidence.inapplicable("the nodes use UDP, and have no TCP connection to one another")
        : Evidence.inapplicableNow(
            "there is no TCP connection on the links (%s)".formatted(EvidenceText.links(links)));
  }

  /** The probes' evidence counts if the system uses any of the links, of clients or of nodes. */
  private Evidence worsen(FaultAction action) throws IOException, InterruptedException {
    if (part(action, true).links().isEmpty()) {
      return clients.inject(action);
    }
    Evidence probes = both(action, nodes::apply, clients::apply);
    return !probes.proven() || clients.requireUsed(part(action, false), probes).proven()
        ? probes
        : nodes.requireUsed(part(action, true), probes);
  }

  /** Applies one step to the links between nodes and the other to the client links. */
  private static Evidence both(FaultAction action, Step between, Step ofClients)
      throws IOException, InterruptedException {
    if (part(action, false).links().isEmpty()) {
      return between.of(action);
    }
    Evidence atClients = ofClients.of(part(action, false));
    FaultAction rest = part(action, true);
    return rest.links().isEmpty() ? atClients : combined(between.of(rest), atClients);
  }

  /** Both parts must be proven, unless no client had a connection that could be reset. */
  static Evidence combined(Evidence betweenNodes, Evidence atClients) {
    Evidence all = betweenNodes.and(atClients);
    return Long.valueOf(0).equals(atClients.details().get(LinkFaults.RESET_CONNECTIONS))
        ? new Evidence(betweenNodes.proven(), all.proof(), all.details())
        : all;
  }

  private static FaultAction part(FaultAction action, boolean betweenNodes) {
    List<Link> links =
        action.links().stream().filter(it -> LinkUse.betweenNodes(it) == betweenNodes).toList();
    return new FaultAction(action.id(), action.kind(), action.nodes(), links, action.parameters());
  }
}
