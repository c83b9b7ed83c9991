package dev.assay.cluster.packet;

import static dev.assay.core.fault.ActionKind.BANDWIDTH;
import static dev.assay.core.fault.ActionKind.CUT;
import static dev.assay.core.fault.ActionKind.DELAY;
import static dev.assay.core.fault.ActionKind.LOSS;
import static dev.assay.core.fault.ActionKind.RESET;

import dev.assay.cluster.fault.ActiveLinkFaults;
import dev.assay.cluster.fault.LinkFaults;
import dev.assay.cluster.packet.PacketRule.Kind;
import dev.assay.cluster.proxy.LinkDelay;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The packet rules that the active faults need in each node's network namespace. Healing a fault
 * removes only its own rules. Not thread-safe.
 */
final class LinkRules {
  private final Map<String, String> addresses;
  private final Map<Integer, Selection> selections = new TreeMap<>();
  private ActiveLinkFaults active = ActiveLinkFaults.NONE;
  private boolean observed;

  private record Selection(Kind kind, List<Flow> flows) {}

  LinkRules(Map<String, String> addresses) {
    this.addresses = new TreeMap<>(addresses);
  }

  void begin(FaultAction action) {
    active = active.with(action);
  }

  /** Replaces a fault's rules for single connections. */
  void select(int fault, Kind kind, List<Flow> flows) {
    selections.compute(fault, (_, _) -> flows.isEmpty() ? null : new Selection(kind, flows));
  }

  private Stream<PacketRule> selected(Link link, String address) {
    return selections.values().stream()
        .flatMap(some ->
            some.flows.stream()
                .filter(flow -> flow.link().equals(link))
                .map(flow -> new PacketRule(some.kind, address, 0, flow.ports())));
  }

  /** Sets whether all packets between nodes are queued. */
  void observe(boolean on) {
    observed = on;
  }

  void heal(int fault) {
    active = active.without(fault);
  }

  ActiveLinkFaults active() {
    return active;
  }

  /** The queue number for packets from a node; the same in every namespace. */
  int queue(String from) {
    return new ArrayList<>(addresses.keySet()).indexOf(from) + 1;
  }

  /** The shaping of each queue in the namespace of a node. */
  Map<Integer, NetworkStack.Shape> shapes(String node) {
    Map<Integer, NetworkStack.Shape> shapes = new TreeMap<>();
    addresses.keySet().forEach(from -> shapes.put(queue(from), shape(new Link(from, node))));
    shapes.remove(queue(node));
    return shapes;
  }

  /** The shaping that a link's receiver must apply. */
  NetworkStack.Shape shape(Link link) {
    Map<Integer, LinkDelay> delays = new TreeMap<>();
    Map<Integer, Long> rates = new TreeMap<>();
    active.on(link, DELAY).forEach(fault -> delays.put(fault.id(), LinkFaults.delayOf(fault)));
    active.on(link, BANDWIDTH).forEach(fault -> rates.put(fault.id(), LinkFaults.rate(fault)));
    return new NetworkStack.Shape(delays, rates);
  }

  /**
   * All rules for a node. A link cut in both directions passes nothing, not even ACKs. Drops come
   * first, so that lost packets are not queued.
   */
  List<PacketRule> of(String node) {
    List<PacketRule> rules = new ArrayList<>();
    addresses.forEach((from, address) -> {
      Link link = new Link(from, node);
      selected(link, address).forEach(rules::add);
      boolean gated = observed && !from.equals(node);
      if (gated) {
        rules.add(new PacketRule(Kind.QUEUE_TESTS, address, queue(from)));
      }
      if (active.has(link, RESET)) {
        rules.add(new PacketRule(Kind.RESET, address, 0));
      }
      if (active.has(link, CUT)) {
        boolean both = active.has(new Link(node, from), CUT);
        rules.add(new PacketRule(both ? Kind.DROP_ALL : Kind.DROP_DATA, address, 0));
      }
      active
          .on(link, LOSS)
          .map(LinkFaults::percent)
          .forEach(percent -> rules.add(new PacketRule(Kind.LOSE, address, percent)));
      if (gated) {
        rules.add(new PacketRule(Kind.PASS_LOOPBACK, address, 0));
      }
      if (gated || active.has(link, DELAY) || active.has(link, BANDWIDTH)) {
        rules.add(new PacketRule(Kind.QUEUE, address, queue(from)));
      }
    });
    return rules;
  }
}
