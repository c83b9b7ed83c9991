package dev.assay.nemesis;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Aim;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;
import dev.assay.core.fault.Injection;
import dev.assay.core.spi.NodeGroups;
import dev.assay.core.view.ClusterView;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultFields;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.Links;
import dev.assay.history.fault.Parameters;
import dev.assay.history.fault.QualifiedName;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Derives the nodes and links of a fault from its kind and its aim. */
final class Targets {
  private Targets() {}

  /** The parameters that only the nemesis uses. */
  private static final List<String> NOT_FOR_THE_CLUSTER =
      List.of(Parameters.EARLY, Parameters.FLAP_MILLIS, Parameters.INBOUND);

  /** {@code peers} is whether faults can affect the links between nodes, or only client links. */
  static FaultAction action(Injection fault, Aim aim, NodeGroups groups, boolean peers) {
    FaultKind kind = FaultKind.named(fault.kind());

    List<String> order = order(fault, aim, groups);
    if (!kind.hitsLeader() && order.remove(aim.first())) {
      order.addFirst(aim.first());
    }
    List<String> chosen = order.subList(0, Math.clamp(aim.size(), 1, order.size()));
    List<String> hit =
        switch (kind.target().nodes()) {
          case CHOSEN -> chosen;
          case LEADER -> List.of(aim.first());
          case ALL -> groups.all().stream().filter(order::contains).toList();
          case ORDER -> order;
          case EACH -> aim.size() == Aim.USUAL_SIZE ? order : chosen;
        };

    Links network = new Links(hit, order, groups.all(), groups.main(), peers, fault.parameters());
    List<Link> links =
        kind.target().links().apply(network).stream()
            .filter(ends -> aim.peers().isEmpty() || !Collections.disjoint(ends, aim.peers()))
            .map(ends -> new Link(ends.getFirst(), ends.getLast()))
            .toList();
    Map<String, Object> figures = new TreeMap<>(fault.parameters());
    figures.keySet().removeAll(NOT_FOR_THE_CLUSTER);
    if (kind == FaultKind.MEMBERSHIP && !aim.peers().isEmpty()) {
      figures.put(FaultAction.ASKED, aim.peers());
    }
    return new FaultAction(fault.id(), FaultKinds.action(kind), hit, links, figures);
  }

  /** A fault of clients. Its proof waits for their traffic for one lease, unless it has a limit. */
  static FaultAction ofClients(Injection fault, long leaseNanos) {
    Map<String, Object> figures = new TreeMap<>(fault.parameters());
    figures.put(FaultFields.CLIENTS, fault.aim().clientNumbers());
    figures.putIfAbsent(FaultAction.WAIT_MILLIS, leaseNanos / 1_000_000);
    ActionKind action = FaultKinds.action(FaultKind.named(fault.kind()));
    return new FaultAction(fault.id(), action, List.of(), List.of(), figures);
  }

  /**
   * Completes a maintenance action, which hits one node. If only the leader can perform it, the
   * node that it was aimed at becomes the other one.
   */
  static FaultAction maintenance(Injection fault, FaultAction aimed, ClusterView view) {
    String name = ActionNames.name(fault.kind());
    List<String> order = order(fault, fault.aim(), view.groups());
    String first = aimed.nodes().getFirst();
    String node =
        view.cluster().needsLeader(name) && view.claims(view.leader()) ? view.leader() : first;
    order.remove(node);
    String other =
        node.equals(first) && !order.isEmpty()
            ? order.get((int) (aimed.figure(ActionNames.CHOICE, 0) / 2 % order.size()))
            : first;
    Map<String, Object> parameters = new TreeMap<>(aimed.parameters());
    parameters.put(FaultAction.ACTION, name);
    parameters.put(FaultAction.OTHER, other);
    return new FaultAction(aimed.id(), aimed.kind(), List.of(node), List.of(), parameters);
  }

  /** The aim with its node order rotated by one. */
  static Aim rotated(Injection fault, Aim aim, NodeGroups groups) {
    List<String> order = order(fault, aim, groups);
    Collections.rotate(order, -1);
    return aim.inOrder(order);
  }

  /** The nodes of an action that restart at once after a power loss. */
  static List<String> early(Injection fault, FaultAction action) {
    List<String> nodes = action.nodes();
    long early =
        fault.parameters().get(Parameters.EARLY) instanceof Number count ? count.longValue() : 0;
    return nodes.subList(nodes.size() - Math.clamp(early, 0, nodes.size()), nodes.size());
  }

  /** The nodes of the fault's group, in a new list; a schedule's step may span several groups. */
  private static List<String> order(Injection fault, Aim aim, NodeGroups groups) {
    List<String> nodes = groups.nodes(QualifiedName.parse(fault.kind()).group());
    List<String> order = aim.order().isEmpty() ? nodes : aim.order();
    if (order.containsAll(nodes) && groups.all().containsAll(order)) {
      return new ArrayList<>(order);
    }
    throw new IllegalArgumentException(
        "the fault with id %d was planned for the nodes %s, but the cluster has %s"
            .formatted(fault.id(), order, nodes));
  }
}
