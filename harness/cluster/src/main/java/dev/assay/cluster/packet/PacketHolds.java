package dev.assay.cluster.packet;

import dev.assay.cluster.fault.LinkHolds;
import dev.assay.cluster.proxy.Hold;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Holds between the network namespaces of this machine, with a {@link PacketGate} per link. */
final class PacketHolds extends LinkHolds {
  private final NodeNetworks network;
  private final NodeTraffic traffic;
  private final Map<Link, PacketGate> gates = new HashMap<>();

  PacketHolds(NodeNetworks network, NodeTraffic traffic) {
    this.network = network;
    this.traffic = traffic;
    Set<String> names = network.addresses().keySet();
    names.forEach(from -> names.forEach(to -> gates.put(new Link(from, to), new PacketGate())));
    names.forEach(name -> gates.remove(new Link(name, name)));
  }

  @Override
  protected void observe(boolean on) throws IOException, InterruptedException {
    if (!on) {
      network.observe(Map.of());
      return;
    }
    traffic.include(gates);
    gates.values().forEach(PacketGate::resetCounts);
    try {
      network.observe(gates);
    } catch (IOException e) {
      network.observe(Map.of());
      throw new IOException("it needs packet queues (NFQUEUE): " + e.getMessage(), e);
    }
  }

  @Override
  public void lag(long nanos) {
    gates.values().forEach(gate -> gate.lag(nanos));
    network
        .addresses()
        .keySet()
        .forEach(name -> network.shaper(name).ifPresent(TrafficShaper::advance));
  }

  @Override
  public long sent(Link link) {
    return gates.containsKey(link) ? gate(link).sent() : 0;
  }

  @Override
  public long delivered(Link link) {
    return gates.containsKey(link) ? gate(link).delivered() : 0;
  }

  @Override
  protected void begin(Hold hold, List<Link> links) {
    links.forEach(link -> gate(link).begin(hold));
    links.forEach(link -> gate(new Link(link.to(), link.from())).beginReverse(hold));
  }

  @Override
  protected Hold.Outcome end(Hold hold, List<Link> links) {
    Hold.Outcome outcome = Hold.Outcome.NONE;
    for (Link link : links) {
      outcome = outcome.plus(gate(link).end(hold));
    }
    links.forEach(link -> gate(new Link(link.to(), link.from())).endReverse(hold));
    return outcome;
  }

  @Override
  protected void send(Hold hold, Link link) {
    if (sockets(link.to()).isPresent()) {
      sockets(link.from())
          .ifPresent(from -> from.send(network.node(link.to()).address(), hold.token()));
    }
  }

  @Override
  protected Position find(Hold hold, Link link) {

    String from = network.node(link.from()).address();
    if (sockets(link.to()).filter(to -> to.arrived(from, hold.token())).isPresent()) {
      return Position.ARRIVED;
    }
    if (gate(link).keepsTestOf(hold)) {
      return Position.HELD;
    }
    return network.shaper(link.from()).isPresent() && network.shaper(link.to()).isPresent()
        ? Position.UNSEEN
        : Position.UNTESTABLE;
  }

  @Override
  protected Evidence requireUsed(Evidence probes, List<Link> links) {
    return traffic.requireUsed(probes, links);
  }

  private Optional<GateSockets> sockets(String node) {
    return network.shaper(node).flatMap(TrafficShaper::sockets);
  }

  private PacketGate gate(Link link) {
    PacketGate gate = gates.get(link);
    if (gate == null) {
      throw new IllegalArgumentException("no such link: " + link);
    }
    return gate;
  }
}
