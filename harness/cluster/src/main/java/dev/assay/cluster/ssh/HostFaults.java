package dev.assay.cluster.ssh;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.Parallel;
import dev.assay.cluster.disk.NodeDisks;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.cluster.fault.NodeHealth;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Sends each node's part of a fault to its agent, all at once, and merges their evidence. */
record HostFaults(Map<String, RemoteNode> nodes, Set<ActionKind> kinds) implements FaultFamily {
  private static final Set<ActionKind> KILLING =
      Set.of(ActionKind.KILL, ActionKind.STOP, ActionKind.POWER_LOSS);

  private interface Step {
    Evidence on(RemoteNode node, FaultAction part) throws IOException, InterruptedException;
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    Step inject = (node, part) -> node.host.agent.inject(part);
    if (!KILLING.contains(action.kind())) {
      return merged(action, inject);
    }
    // As on one machine, some nodes may be down already, but one must be killed.
    var _ =
        Deadline.in(NodeFaults.PATIENCE)
            .poll(() -> action.nodes().stream().map(this::node).anyMatch(RemoteNode::runs));
    FaultAction parts = with(action, NodeFaults.PART, true);
    if (action.kind() == ActionKind.POWER_LOSS
        && !Boolean.TRUE.equals(action.parameters().get(FaultAction.SUDDEN))) {
      // A node that dies before all syncs are blocked leaves the others nothing to lose.
      var _ = merged(with(parts, NodeDisks.SYNCS_BLOCKED, false), inject);
      parts = with(parts, NodeDisks.SYNCS_BLOCKED, true);
    }
    Evidence all = merged(parts, inject);
    boolean killed = action.nodes().stream().anyMatch(all.details()::containsKey);
    return new Evidence(all.proven() && killed, all.proof(), all.details());
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    if (KILLING.contains(action.kind()) && !action.nodes().isEmpty()) {
      NodeHealth.prepareRestart(node(action.nodes().getFirst()).groupAmong(nodes.values()));
    }
    action.nodes().forEach(name -> node(name).healing.incrementAndGet());
    return merged(
        action,
        (node, part) -> {
          try {
            return node.host.agent.heal(part);
          } finally {
            node.healing.decrementAndGet();
          }
        });
  }

  private static FaultAction with(FaultAction action, String parameter, boolean value) {
    Map<String, Object> parameters = new TreeMap<>(action.parameters());
    parameters.put(parameter, value);
    return new FaultAction(action.id(), action.kind(), action.nodes(), List.of(), parameters);
  }

  private RemoteNode node(String name) {
    return Objects.requireNonNull(nodes.get(name), name);
  }

  private Evidence merged(FaultAction action, Step step) throws IOException, InterruptedException {
    return Evidence.all(
        Parallel.map(
            new TreeSet<>(action.nodes()), name -> step.on(node(name), action.on(List.of(name)))),
        ", ");
  }
}
