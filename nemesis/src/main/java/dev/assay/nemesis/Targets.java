package dev.assay.nemesis;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.fault.Links;
import dev.assay.checker.fault.Parameters;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.NodeGroups;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.fault.Stretch;
import dev.assay.nemesis.ReplayPlan.ReplayedMoment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Resolves a planned fault to an action on specific nodes and links. */
final class Targets {
  private Targets() {}

  /** The parameters that only the nemesis uses. */
  private static final List<String> NOT_FOR_THE_CLUSTER =
      Stream.of(
              Parameters.OF_TARGETS,
              List.of(Parameters.INBOUND),
              Trigger.NAMES,
              ReplayedMoment.NAMES,
              Stretch.NAMES,
              Roles.NAMES)
          .flatMap(List::stream)
          .toList();

  /**
   * Resolves the fault's targets.
   *
   * @param peers whether faults can affect the links between nodes, and not only client links
   * @param special the leader, for kinds that target it; otherwise a node to put first (the
   *     trigger's node or the leader, if the fault was drawn to hit it), or empty
   */
  static FaultAction resolve(PlannedFault fault, NodeGroups groups, boolean peers, String special) {
    FaultKind kind = FaultKind.named(fault.kind());
    List<String> order = new ArrayList<>(order(fault, groups));
    if (!kind.hitsLeader() && order.remove(special)) {
      order.addFirst(special);
    }
    List<String> chosen =
        order.subList(0, Math.clamp(fault.figure(Parameters.SIZE, 1), 1, order.size()));
    List<String> hit =
        switch (kind.target().nodes()) {
          case CHOSEN -> chosen;
          case LEADER -> List.of(special);
          case ALL -> groups.all().stream().filter(order::contains).toList();
          case ORDER -> order;
          case EACH -> fault.parameters().containsKey(Parameters.SIZE) ? chosen : order;
        };
    Links network = new Links(hit, order, groups.all(), groups.main(), peers, fault.parameters());
    List<String> only = fault.texts(Stretch.PEERS);
    List<Link> links =
        kind.target().links().apply(network).stream()
            .filter(ends -> only.isEmpty() || !Collections.disjoint(ends, only))
            .map(ends -> new Link(ends.getFirst(), ends.getLast()))
            .toList();
    Map<String, Object> figures = new TreeMap<>(fault.parameters());
    figures.keySet().removeAll(NOT_FOR_THE_CLUSTER);
    return new FaultAction(fault.id(), FaultKinds.action(kind), hit, links, figures);
  }

  /** The fault with its node order rotated by one. */
  static PlannedFault rotated(PlannedFault fault, NodeGroups groups) {
    List<String> order = new ArrayList<>(order(fault, groups));
    Collections.rotate(order, -1);
    return fault.with(Parameters.ORDER, List.copyOf(order));
  }

  /** The nodes of an action that restart at once after a power loss. */
  static List<String> early(PlannedFault fault, FaultAction action) {
    List<String> nodes = action.nodes();
    long early = fault.figure(Parameters.EARLY, 0);
    return nodes.subList(nodes.size() - Math.clamp(early, 0, nodes.size()), nodes.size());
  }

  /** The nodes of the fault's group; a step of a schedule may span several groups. */
  private static List<String> order(PlannedFault fault, NodeGroups groups) {
    List<String> nodes = groups.nodes(fault.group());
    if (!(fault.parameters().get(Parameters.ORDER) instanceof List)) {
      return nodes;
    }
    List<String> order = fault.texts(Parameters.ORDER);
    if (order.containsAll(nodes) && groups.all().containsAll(order)) {
      return order;
    }
    throw new IllegalArgumentException(
        "the fault with id %d was planned for the nodes %s, but the cluster has %s"
            .formatted(fault.id(), order, nodes));
  }
}
