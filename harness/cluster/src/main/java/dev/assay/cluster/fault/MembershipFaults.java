package dev.assay.cluster.fault;

import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * {@code membership}: removes a member from the cluster, stops it and deletes its data; healing
 * adds it back as a new, empty member. See {@link MemberChange}.
 */
public final class MembershipFaults implements FaultFamily {
  /** With this parameter, a removed member keeps running, and keeps its data. */
  public static final String KEEP = "keep";

  private final NodeFaults processes;
  private final Supplier<Duration> calm;

  /** By node, the change that is not known to be undone. */
  private final Map<String, MemberChange> changes = new ConcurrentHashMap<>();

  /** See {@link FaultDispatcher#calm}. */
  public MembershipFaults(NodeFaults processes, Supplier<Duration> calm) {
    this.processes = processes;
    this.calm = calm;
  }

  /** Whether the node is being removed, and so no longer asked for its status. */
  public boolean isLeaving(String name) {
    MemberChange change = changes.get(name);
    return change != null && change.isLeaving();
  }

  @Override
  public Set<ActionKind> kinds() {
    return Set.of(ActionKind.MEMBERSHIP);
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    List<Evidence> parts = new ArrayList<>();
    for (String name : action.nodes()) {
      var lists = new MemberLists(processes, name, action, changes::containsKey);
      var change = new MemberChange(processes, action.on(List.of(name)), lists, calm);
      Evidence removed =
          changes.putIfAbsent(name, change) == null
              ? change.remove()
              : Evidence.skipped(name + " has not joined again since its last removal");
      if (removed.wasSkipped()) {
        changes.remove(name, change);
      }
      parts.add(removed);
    }
    return Evidence.all(parts, "; ");
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    List<Evidence> parts = new ArrayList<>();
    for (String name : action.nodes()) {
      MemberChange change = changes.get(name);
      if (change == null || change.fault() != action.id()) {
        parts.add(new Evidence(true, "this fault did not remove " + name, Map.of()));
        continue;
      }
      parts.add(change.undo());
      if (parts.getLast().proven()) {
        changes.remove(name);
      }
    }
    return Evidence.all(parts, "; ");
  }
}
