package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

/**
 * {@code upgrade}: kills a node that runs an older version and restarts it on the version under
 * test. As proof, its reported version or its running program must change.
 */
public record UpgradeFaults(NodeFaults processes) implements FaultFamily {

  /** How long to wait for a node that another fault holds down. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** The most characters shown of a version. */
  private static final int MOST = 200;

  @Override
  public Set<ActionKind> kinds() {
    return Set.of(ActionKind.UPGRADE);
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    Map<String, String> before = new TreeMap<>();
    for (String name : action.nodes()) {
      before.put(name, awaitVersion(name));
    }
    Evidence killed = processes.kill(action);
    for (String name : action.nodes()) {
      processes.node(name).upgrade();
    }
    Evidence started = processes.restart(action);
    List<String> seen = new ArrayList<>(List.of(killed.proof(), started.proof()));
    boolean proven = killed.proven() && started.proven();
    for (String name : action.nodes()) {
      String old = before.getOrDefault(name, "");
      String now = awaitVersion(name);
      proven &= !old.isEmpty() && !now.isEmpty() && !now.equals(old);
      seen.add("%s: %s before, %s now".formatted(name, said(old), said(now)));
    }
    return new Evidence(proven, String.join("; ", seen), started.details());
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
