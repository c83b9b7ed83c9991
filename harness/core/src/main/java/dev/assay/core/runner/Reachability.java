package dev.assay.core.runner;

import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.history.Events;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.fault.Traffic;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Which nodes the active faults leave running and connected. Confined to the driver. */
final class Reachability {
  private final List<String> voters;
  private final Map<Integer, Effect> active = new TreeMap<>();

  private record Effect(List<String> stopped, boolean dead, List<?> links) {}

  Reachability(List<String> voters) {
    this.voters = voters;
  }

  /** Notes a fault by the nemesis' answer. */
  void begun(PlannedFault fault, Map<String, Object> answer) {
    FaultKind kind = FaultKind.named(fault.kind());
    if (Boolean.TRUE.equals(answer.get("applied"))) {
      boolean severs = kind.cutsPeers() && !fault.has(Traffic.OVERTAKE);
      active.put(
          fault.id(),
          new Effect(
              kind.track() == FaultKind.Track.PROCESS ? Events.texts(answer, "nodes") : List.of(),
              kind.has(FaultKind.Trait.RESTARTS),
              severs && answer.get("links") instanceof List<?> links ? links : List.of()));
    }
  }

  void healed(PlannedFault fault) {
    active.remove(fault.id());
  }

  /** Whether the node is neither dead nor paused. */
  boolean runs(String node) {
    return active.values().stream().noneMatch(each -> each.stopped.contains(node));
  }

  boolean isDead(String node) {
    return active.values().stream().anyMatch(each -> each.dead && each.stopped.contains(node));
  }

  /** Whether both nodes run, and messages pass in both directions. */
  boolean connects(String one, String other) {
    return runs(one)
        && runs(other)
        && active.values().stream()
            .map(Effect::links)
            .noneMatch(links ->
                links.contains(List.of(one, other)) || links.contains(List.of(other, one)));
  }

  boolean reachesQuorum(String node) {
    return 2 * voters.stream().filter(other -> connects(node, other)).count() > voters.size();
  }

  boolean hasQuorum() {
    return voters.stream().anyMatch(this::reachesQuorum);
  }
}
