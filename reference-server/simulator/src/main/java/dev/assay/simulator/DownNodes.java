package dev.assay.simulator;

import dev.assay.core.spi.Cluster.NodeEvent;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Tracks which faults keep each node down, and boots it when the last of them is healed. */
final class DownNodes {
  private final Ensemble ensemble;
  private final Consumer<NodeEvent> events;
  private final TreeMap<String, TreeSet<Integer>> keptDownBy = new TreeMap<>();

  DownNodes(Ensemble ensemble, Consumer<NodeEvent> events) {
    this.ensemble = ensemble;
    this.events = events;
  }

  /** Keeps a node that is down, or soon will be, from booting until the fault releases it. */
  void keep(String node, int fault) {
    faults(node).add(fault);
  }

  /** Whether no fault keeps the node down. */
  boolean free(String node) {
    return faults(node).isEmpty();
  }

  boolean down(String node) {
    return !ensemble.node(node).up();
  }

  /** Kills the node's process, if it runs; a power loss drops unsynced bytes in any case. */
  void end(String node, int fault, boolean powerLoss) {
    keep(node, fault);
    boolean ran = !down(node);
    ensemble.node(node).crash(powerLoss);
    if (ran) {
      events.accept(new NodeEvent(node, "died", true, powerLoss ? "power-loss" : "kill"));
    }
  }

  void release(String node, int fault) {
    if (faults(node).remove(fault) && faults(node).isEmpty()) {
      boot(node);
    }
  }

  /** Boots the node even if faults keep it down; does nothing if it is running. */
  void boot(String node) {
    if (down(node)) {
      events.accept(new NodeEvent(node, "started", true, "restarted"));
      ensemble.boot(Ensemble.number(node));
    }
  }

  /** Checks that the fault has released the node: it runs, or other faults keep it down. */
  void expectReleased(String node, int fault, Findings findings) {
    Set<Integer> others = faults(node);
    if (others.isEmpty()) {
      findings.expect(!down(node), node + " is running again");
    } else {
      findings.expect(
          !others.contains(fault),
          "%s is still kept down by other faults: ids %s".formatted(node, others));
    }
  }

  private Set<Integer> faults(String node) {
    return keptDownBy.computeIfAbsent(node, _ -> new TreeSet<>());
  }
}
