package dev.assay.nemesis;

import dev.assay.core.plan.FailoverFaults;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.Step;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The faults that test failover, limited to the kinds requested for the main group. */
public record MinorityFaults(List<String> kinds, List<String> targets, List<String> nodes)
    implements FailoverFaults {
  /** Adds nothing: a plan that is repeated or shrunk has exactly its own faults. */
  public static final MinorityFaults NONE = new MinorityFaults(List.of(), List.of(), List.of());

  /** The kinds that can remove a minority; those that peers detect soonest come first. */
  static final List<FaultKind> REMOVING =
      List.of(
          FaultKind.KILL,
          FaultKind.KILL_LEADER,
          FaultKind.STOP,
          FaultKind.PARTITION_ONE,
          FaultKind.PARTITION_LEADER,
          FaultKind.PARTITION,
          FaultKind.PAUSE,
          FaultKind.PAUSE_LEADER,
          FaultKind.POWER_LOSS,
          FaultKind.CORE);

  private static final Duration LASTS = Duration.ofMillis(500);
  private static final Duration LONG_RUN = Duration.ofSeconds(30);

  /**
   * The failover faults for a run of these kinds. A long run of a single kind removes every node in
   * turn even if a leader is known, which exposes a cluster that depends on one follower.
   */
  public static MinorityFaults of(List<String> asked, List<String> nodes, Duration timeLimit) {
    if (nodes.size() < 3) {
      return NONE;
    }
    List<FaultKind> kinds = REMOVING.stream().filter(kind -> asked.contains(kind.word())).toList();
    boolean everyNode =
        asked.stream().filter(QualifiedName::isUnqualified).count() == 1
            && kinds.stream().anyMatch(kind -> !kind.hitsLeader())
            && timeLimit.compareTo(LONG_RUN) >= 0;
    return new MinorityFaults(FaultKind.words(kinds), everyNode ? nodes : List.of(), nodes);
  }

  @Override
  public List<Step> removing(String node, String kind, int id, long atNanos) {
    List<String> order = new ArrayList<>(nodes);
    order.remove(node);
    order.addFirst(node);
    FaultTarget target = new FaultTarget.Named(List.copyOf(order), 1, false);
    Fault fault = new Fault(id, kind, target, Map.of(), Fault.Single.FAILOVER);
    return Step.timed(fault, atNanos, LASTS.toNanos(), List.of());
  }
}
