package dev.assay.nemesis;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.Parameters;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.PlannedFault;
import dev.assay.nemesis.ReplayPlan.ReplayedMoment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Resolves a planned fault to an action on specific nodes and links. */
final class Targets {
  private Targets() {}

  /** The parameters that only the nemesis uses. */
  private static final List<String> NOT_FOR_THE_CLUSTER =
      List.of(
          Parameters.ORDER,
          Parameters.SIZE,
          Parameters.INBOUND,
          Parameters.EARLY,
          Parameters.FLAP_MILLIS,
          Parameters.LEADER,
          Trigger.MOMENT,
          Trigger.DELAY_MICROS,
          Trigger.HITS);

  /**
   * Resolves the fault's targets.
   *
   * @param peers whether faults can affect the links between nodes, and not only client links
   * @param special the leader, for kinds that target it; otherwise a node to put first (the
   *     trigger's node or the leader, if the fault was drawn to hit it), or empty
   */
  static FaultAction resolve(
      PlannedFault fault, FaultKind kind, List<String> nodes, boolean peers, String special) {
    List<String> order = order(fault, nodes);
    if (!special.isEmpty() && !kind.hitsLeader()) {
      order = new ArrayList<>(order);
      order.remove(special);
      order.addFirst(special);
    }
    List<String> hit =
        order.subList(0, Math.clamp(fault.figure(Parameters.SIZE, 1), 1, order.size()));
    List<String> rest = without(order, hit);
    List<String> leader = List.of(special);
    return switch (kind.target()) {
      case NODES -> action(fault, kind, hit, List.of());
      case LEADER -> action(fault, kind, leader, List.of());
      case ALL -> action(fault, kind, nodes, List.of());
      case EACH ->
          action(
              fault,
              kind,
              fault.parameters().containsKey(Parameters.SIZE) ? hit : order,
              List.of());
      case SPLIT -> action(fault, kind, hit, Links.between(hit, rest));
      case SPLIT_LEADER ->
          action(fault, kind, leader, Links.between(leader, without(order, leader)));
      case MAJORITY_RING -> action(fault, kind, order, Links.majorityRing(order));
      case BRIDGE -> action(fault, kind, order, Links.bridge(order));
      case ONE_WAY -> {
        boolean inbound = fault.has(Parameters.INBOUND);
        yield action(fault, kind, hit, inbound ? Links.from(rest, hit) : Links.from(hit, rest));
      }
      case CLIENT_LINKS -> action(fault, kind, hit, Links.ofClients(hit));
      case LINKS ->
          action(fault, kind, hit, peers ? Links.around(hit, nodes) : Links.ofClients(hit));
    };
  }

  /** The fault with its node order rotated by one. */
  static PlannedFault rotated(PlannedFault fault, List<String> nodes) {
    List<String> order = new ArrayList<>(order(fault, nodes));
    Collections.rotate(order, -1);
    return fault.with(Parameters.ORDER, List.copyOf(order));
  }

  /** The nodes of an action that restart at once after a power loss. */
  static List<String> early(PlannedFault fault, FaultAction action) {
    List<String> nodes = action.nodes();
    long early = fault.figure(Parameters.EARLY, 0);
    return nodes.subList(nodes.size() - Math.clamp(early, 0, nodes.size()), nodes.size());
  }

  private static FaultAction action(
      PlannedFault fault, FaultKind kind, List<String> nodes, List<Link> links) {
    Map<String, Object> figures = new TreeMap<>(fault.parameters());
    figures.keySet().removeAll(NOT_FOR_THE_CLUSTER);
    figures.keySet().removeAll(ReplayedMoment.NAMES);
    return new FaultAction(fault.id(), FaultKinds.action(kind), nodes, links, figures);
  }

  private static List<String> order(PlannedFault fault, List<String> nodes) {
    if (fault.parameters().get(Parameters.ORDER) instanceof List<?> drawn) {
      List<String> order = drawn.stream().map(String::valueOf).toList();
      if (order.size() == nodes.size() && order.containsAll(nodes)) {
        return order;
      }
      throw new IllegalArgumentException(
          "the fault with id %d was planned for the nodes %s, but the cluster has %s"
              .formatted(fault.id(), order, nodes));
    }
    return nodes;
  }

  private static List<String> without(List<String> nodes, List<String> some) {
    return nodes.stream().filter(node -> !some.contains(node)).toList();
  }

  /** Computes the directed links that a network fault affects. */
  static final class Links {
    private Links() {}

    /** All links between two groups, in both directions. */
    static List<Link> between(List<String> some, List<String> others) {
      List<Link> links = new ArrayList<>(from(some, others));
      links.addAll(from(others, some));
      return links;
    }

    /** All links from one group to another. */
    static List<Link> from(List<String> some, List<String> others) {
      List<Link> links = new ArrayList<>();
      for (String one : some) {
        for (String other : others) {
          if (!one.equals(other)) {
            links.add(new Link(one, other));
          }
        }
      }
      return links;
    }

    /** The links between clients and these nodes, in both directions. */
    static List<Link> ofClients(List<String> nodes) {
      return between(List.of(FaultAction.CLIENTS), nodes);
    }

    /** All links that begin or end at these nodes, including client links. */
    static List<Link> around(List<String> nodes, List<String> all) {
      List<Link> links = new ArrayList<>(from(nodes, nodes));
      links.addAll(between(nodes, without(all, nodes)));
      links.addAll(ofClients(nodes));
      return links;
    }

    /** Cuts two halves off from each other, while the first node still sees both. */
    static List<Link> bridge(List<String> order) {
      List<String> others = order.subList(1, order.size());
      int half = others.size() / 2;
      return between(others.subList(0, half), others.subList(half, others.size()));
    }

    /**
     * Cuts links so that every node sees a different majority: its neighbours on a ring. With three
     * nodes that would be all of them, so one link is cut instead, and only one node sees both
     * others.
     */
    static List<Link> majorityRing(List<String> ring) {
      int count = ring.size();
      if (count == 3) {
        return between(List.of(ring.get(0)), List.of(ring.get(2)));
      }
      // A majority is count / 2 + 1 nodes: the node itself, and half of the others on each side.
      int reach = Math.ceilDiv(count / 2, 2);
      List<Link> links = new ArrayList<>();
      for (int one = 0; one < count; one++) {
        for (int other = 0; other < count; other++) {
          int around = Math.floorMod(one - other, count);
          if (Math.min(around, count - around) > reach) {
            links.add(new Link(ring.get(one), ring.get(other)));
          }
        }
      }
      return links;
    }
  }
}
