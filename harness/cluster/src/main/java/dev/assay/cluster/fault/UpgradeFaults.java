package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.ErrorText;
import dev.assay.core.system.Abilities;
import dev.assay.history.fault.Parameters;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * {@code upgrade} and {@code rollback}: stops a node gracefully, and starts it on the other
 * version. As proof, its reported version or its running program must change. The roll stops for
 * good at a node that does not serve again, or at a step that fails.
 */
public final class UpgradeFaults implements FaultFamily {
  /** Outlasts any other fault that keeps the node which was changed last from serving. */
  private static final Duration RETURN = Duration.ofSeconds(20);

  /** How long to wait for a node that another fault holds down. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** The most characters shown of a version. */
  private static final int MOST = 200;

  private final NodeFaults processes;
  private final Set<String> upgraded = ConcurrentHashMap.newKeySet();
  private volatile @Nullable FaultyNode latest;
  private volatile String stopped = "";

  public UpgradeFaults(NodeFaults processes) {
    this.processes = processes;
  }

  @Override
  public Set<ActionKind> kinds() {
    return Set.of(ActionKind.UPGRADE);
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    List<Evidence> all = new ArrayList<>();
    for (String name : action.nodes()) {
      all.add(change(processes.node(name), action.on(List.of(name))));
    }
    return Evidence.all(all, "; ");
  }

  private Evidence change(FaultyNode node, FaultAction action)
      throws IOException, InterruptedException {
    boolean back = action.parameters().containsKey(Parameters.BACK);
    awaitLatest();
    if (stopped.isEmpty() && upgraded.contains(node.name()) != back) {
      return Evidence.skipped(node.name() + " has that version already");
    }
    step("before", node, back);
    if (!stopped.isEmpty()) {
      return Evidence.skipped("the roll has stopped, because " + stopped);
    }
    return restart(node, action, back);
  }

  private Evidence restart(FaultyNode node, FaultAction action, boolean back)
      throws IOException, InterruptedException {
    String old = awaitVersion(node.name());
    // The restart kills a server that has not ended by then.
    Evidence ended =
        processes.kill(
            new FaultAction(action.id(), ActionKind.STOP, action.nodes(), List.of(), Map.of()));
    node.useVersion(back);
    var _ = back ? upgraded.remove(node.name()) : upgraded.add(node.name());
    Evidence started = processes.restart(action);
    String now = started.proven() ? awaitVersion(node.name()) : "";
    latest = node;
    if (node.server().ability(Abilities.UpgradeSteps.class).isPresent()) {
      awaitLatest();
      step("after", node, back);
    }
    Map<String, Object> details = new TreeMap<>(started.details());
    details.put(Parameters.REMAINING, (long) remaining(node, back));
    return new Evidence(
        started.proven()
            && stopped.isEmpty()
            && !old.isEmpty()
            && !now.isEmpty()
            && !now.equals(old),
        "%s; %s; %s: %s before, %s now%s"
            .formatted(
                ended.proof(),
                started.proof(),
                node.name(),
                said(old),
                said(now),
                stopped.isEmpty() ? "" : "; " + stopped),
        details);
  }

  private int remaining(FaultyNode node, boolean back) {
    return (int)
        processes.group(node).stream().filter(it -> upgraded.contains(it.name()) == back).count();
  }

  private void awaitLatest() throws IOException, InterruptedException {
    FaultyNode node = latest;
    if (node != null && stopped.isEmpty()) {
      AtomicBoolean back = new AtomicBoolean();
      var _ =
          Deadline.in(RETURN)
              .poll(() -> {
                back.set(NodeHealth.status(node).serves());
                return back.get() || hasDied(node);
              });
      stopped =
          back.get() || isHeld(node) ? "" : node.name() + " does not serve on its new version";
      latest = null;
    }
  }

  private boolean hasDied(FaultyNode node) {
    return !node.runs() && !isHeld(node);
  }

  private boolean isHeld(FaultyNode node) {
    return !processes.holders(node.name(), -1).isEmpty();
  }

  private void step(String when, FaultyNode node, boolean back) throws InterruptedException {
    Abilities.UpgradeSteps steps = node.server().ability(Abilities.UpgradeSteps.class).orElse(null);
    try {
      if (steps != null && stopped.isEmpty()) {
        steps.take(
            when + (back ? "-rollback" : "-upgrade"), node.statusPlan(), remaining(node, back));
      }
    } catch (IOException e) {
      stopped = ErrorText.message(e);
    }
  }

  private static String said(String version) {
    if (version.isEmpty()) {
      return "unknown version";
    }
    return version.length() <= MOST ? version : version.substring(0, MOST) + "…";
  }

  /** Waits, since another fault may hold the node down; its heal starts the version set here. */
  private String awaitVersion(String name) throws IOException, InterruptedException {
    AtomicReference<String> told = new AtomicReference<>("");
    var _ =
        Deadline.in(PATIENCE)
            .poll(() -> {
              told.set(version(name));
              return !told.get().isEmpty();
            });
    return told.get();
  }

  /** The version that a node reports, or its running program; empty if it does not respond. */
  private String version(String name) throws IOException {
    String line = processes.node(name).server().upgrade().versionLine();
    if (line.isEmpty()) {
      return processes.node(name).program();
    }
    return NodeHealth.status(processes.node(name))
        .detail()
        .lines()
        .filter(said -> said.startsWith(line))
        .findFirst()
        .orElse("");
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    return processes.restart(action);
  }
}
