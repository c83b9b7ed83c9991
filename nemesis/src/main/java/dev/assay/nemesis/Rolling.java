package dev.assay.nemesis;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.spi.Cluster;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.spi.Driver;
import dev.assay.core.view.ClusterView;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Applies an action to one node at a time, moving on when the node serves again or after a timeout
 * (another fault may keep it from serving). Confined to the driver.
 */
final class Rolling {
  private static final long ROUND_NANOS = 100_000_000;
  private static final long SERVES_WITHIN_NANOS = 5_000_000_000L;

  private final ClusterView view;
  private final Cluster cluster;
  private final Driver driver;
  private final FaultAction action;
  private final Consumer<Evidence> done;
  private final Deque<String> waiting;
  private final List<Evidence> seen = new ArrayList<>();
  private boolean hurried;

  /** Calls {@code done} on the driver after the last node. */
  Rolling(ClusterView view, FaultAction action, Consumer<Evidence> done) {
    this.view = view;
    this.cluster = view.cluster();
    this.driver = view.driver();
    this.action = action;
    this.done = done;
    this.waiting = new ArrayDeque<>(action.nodes());
  }

  /** Stops waiting for nodes to serve. */
  void hurry() {
    hurried = true;
  }

  /** Proceeds to the next node; the first call starts the action. */
  void next() {
    String node = waiting.poll();
    if (node == null) {
      done.accept(Evidence.all(seen, "; "));
      return;
    }
    FaultAction turn = action.on(List.of(node));
    cluster.inject(turn, evidence -> driver.post(() -> injected(node, turn, evidence)));
  }

  private void injected(String node, FaultAction turn, Evidence evidence) {
    seen.add(evidence);
    // A kill only stops the node, and healing starts it again; other actions do both.
    if (action.kind() == ActionKind.KILL && !evidence.wasSkipped()) {
      cluster.heal(
          turn,
          again ->
              driver.post(() -> {
                seen.add(again);
                serves(node);
              }));
    } else {
      serves(node);
    }
  }

  private void serves(String node) {
    long since = driver.now();
    view.poll(
        List.of(node),
        ROUND_NANOS,
        () -> view.is(node, since, NodeStatus::serves),
        () -> waiting.isEmpty() || hurried || driver.now() - since >= SERVES_WITHIN_NANOS,
        _ -> next());
  }
}
