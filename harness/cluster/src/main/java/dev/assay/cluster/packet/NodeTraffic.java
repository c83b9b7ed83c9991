package dev.assay.cluster.packet;

import dev.assay.cluster.fault.LinkUse;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction.Link;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Which links the servers themselves have used. A fault of a link that is silent at the moment is
 * proven only if the link was used before.
 */
final class NodeTraffic {
  private final NodeNetworks network;
  private final Set<Link> used = ConcurrentHashMap.newKeySet();

  /** The processes whose network namespaces probes may have touched. */
  private final Set<Long> probed = new HashSet<>();

  /** Once there are gates, the tests of holds may touch any namespace at any time. */
  private volatile @Nullable Predicate<Link> seenAtGate;

  private boolean sawTcp;

  NodeTraffic(NodeNetworks network) {
    this.network = network;
  }

  /**
   * Call it before any probe. Until the first probe, a namespace's ARP table lists exactly the
   * nodes that its server has exchanged packets with, by any protocol. Later, connections count.
   */
  synchronized void observe() {
    network
        .lives()
        .forEach((node, pid) -> {
          try {
            observe(node, pid, probed.add(pid) && seenAtGate == null);
          } catch (IOException _) {
            // The node was killed meanwhile; its peers still show their side.
          }
        });
  }

  private void observe(String node, long pid, boolean untouched) throws IOException {
    NetworkStack stack = network.stack(node);
    List<String> neighbours = untouched ? stack.neighbours(pid) : List.of();
    for (Map.Entry<String, String> peer : network.addresses().entrySet()) {
      Link link = new Link(node, peer.getKey());
      if (peer.getKey().equals(node) || (sawTcp && used.contains(link))) {
        continue;
      }
      boolean connected = !stack.connections(pid, peer.getValue()).isEmpty();
      sawTcp |= connected;
      if (connected || neighbours.contains(peer.getValue())) {
        used.addAll(List.of(link, new Link(link.to(), link.from())));
      }
    }
  }

  /** Whether all nodes run with a UDP port open, and no TCP connection between two was seen. */
  synchronized boolean isOnlyUdp() {
    Map<String, Long> lives = network.lives();
    return !sawTcp
        && lives.size() == network.addresses().size()
        && lives.entrySet().stream().allMatch(life -> hasUdpPort(life.getKey(), life.getValue()));
  }

  /** Whether nodes are running, and none of them has a UDP port. */
  boolean usesOnlyTcp() {
    Map<String, Long> lives = network.lives();
    return !lives.isEmpty()
        && lives.entrySet().stream().noneMatch(life -> hasUdpPort(life.getKey(), life.getValue()));
  }

  private boolean hasUdpPort(String node, long pid) {
    try {
      return network.stack(node).hasUdpPort(pid);
    } catch (IOException _) {
      // The node was killed meanwhile.
      return false;
    }
  }

  /** From now on, also counts the links on which a gate has seen a server's packet. */
  void include(Predicate<Link> seen) {
    observe();
    seenAtGate = seen;
  }

  Evidence requireUsed(Evidence probes, List<Link> cut) {
    Predicate<Link> seen = seenAtGate;
    if (seen != null) {
      network.links().stream().filter(seen).forEach(used::add);
    }
    return LinkUse.requireUsed(probes, cut, used, used::contains);
  }
}
