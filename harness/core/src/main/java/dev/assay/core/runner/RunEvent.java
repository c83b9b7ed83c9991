package dev.assay.core.runner;

import dev.assay.checker.history.Events;
import dev.assay.core.run.RunSpec;
import dev.assay.core.view.ClusterView;
import java.util.LinkedHashMap;
import java.util.Map;

/** The first event of a history, which has all that a checker must know about its run. */
final class RunEvent {
  private RunEvent() {}

  static Map<String, Object> fields(
      Runner.RunParts parts, RunnerSettings settings, ClusterView view) {
    RunSpec spec = parts.spec();
    Map<String, Object> value = new LinkedHashMap<>();
    value.put("workload", spec.workload());
    value.put("kinds", parts.workload().operations());
    value.put("faults", spec.faults());
    value.put("nodes", parts.cluster().nodes());
    if (!parts.cluster().learnsVoters() && !view.nonVoters().isEmpty()) {
      value.put(Events.VOTERS, view.voters());
    }
    if (!parts.cluster().otherGroups().isEmpty()) {
      value.put(Events.GROUPS, parts.cluster().otherGroups());
    }
    value.put("concurrency", spec.concurrency());
    value.put("timeLimitMillis", spec.timeLimitMillis());
    value.put("seed", spec.seed());
    value.put("system", spec.system());
    value.put("cluster", spec.cluster());
    value.put("bug", spec.bug());
    if (!spec.own().consistency().isEmpty()) {
      value.put(Events.CONSISTENCY, spec.own().consistency());
    }
    if (parts.cluster().clientsFollowLeader()) {
      value.put(Events.FOLLOWS_LEADER, true);
    }
    if (!parts.cluster().ours()) {
      value.put(Events.OURS, false);
    } else if (settings.failoverMillis() >= 0) {
      value.put(Events.FAILOVER, settings.failoverMillis());
    }
    settings.describe(value);
    return value;
  }
}
