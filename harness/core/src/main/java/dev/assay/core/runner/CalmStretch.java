package dev.assay.core.runner;

import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.FaultPolicy;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.Parameters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The part of a timed plan that follows the stretches, and tests failover and progress: the plan's
 * first fault, one fault of each kind that no stretch has proven, and whatever the plan has after
 * these. Maintenance actions run beside them, and take no time of their own.
 */
record CalmStretch(List<PlannedFault> plan, FaultPolicy policy, long limitNanos) {
  private static final long SECOND = 1_000_000_000;

  /** The time for clients to work before each fault, which includes the last one's proofs. */
  private static final long GAP_NANOS = SECOND * 7 / 10;

  /** The calm stretch has at least one in this many seconds of a run. */
  private static final int SHARE = 6;

  /** The time since the start of the main phase at which the stretches must end. */
  long startNanos(Set<String> proven, long electionNanos) {
    long needed = SECOND;
    for (PlannedFault fault : required(proven)) {
      needed += gapNanos() + lasts(fault, electionNanos);
    }
    return limitNanos - Math.max(needed, limitNanos / SHARE);
  }

  /** Its faults, if it begins at this time. */
  List<PlannedFault> from(long nanos, Set<String> proven, long electionNanos) {
    List<PlannedFault> required = required(proven);
    List<PlannedFault> faults = new ArrayList<>();
    long at = nanos + gapNanos();
    for (PlannedFault fault : required) {
      long lasts = lasts(fault, electionNanos);
      faults.add(new PlannedFault(fault.id(), fault.kind(), at, lasts, fault.parameters()));
      at += lasts + gapNanos();
    }
    Set<String> done = new TreeSet<>(proven);
    for (PlannedFault fault : plan) {
      boolean action = ActionNames.isAction(fault.kind());
      if (action && done.add(fault.kind())) {
        faults.add(fault.at(fault.id(), nanos));
      } else if (fault.atNanos() >= (action ? nanos : at)
          && required.stream().noneMatch(each -> each.id() == fault.id())) {
        faults.add(fault);
      }
    }
    return faults;
  }

  /** The whole plan, moved so that it begins at this time. */
  List<PlannedFault> movedTo(long nanos) {
    long shift = plan.isEmpty() ? 0 : nanos + gapNanos() - plan.getFirst().atNanos();
    return plan.stream().map(fault -> fault.at(fault.id(), fault.atNanos() + shift)).toList();
  }

  private List<PlannedFault> required(Set<String> proven) {
    Set<String> covered = new TreeSet<>(proven);
    List<PlannedFault> required = new ArrayList<>();
    for (PlannedFault fault : plan) {
      if (ActionNames.isAction(fault.kind())) {
        continue;
      }
      if (required.isEmpty()) {
        // A flapping cut does not test failover.
        Map<String, Object> steady = new TreeMap<>(fault.parameters());
        steady.remove(Parameters.FLAP_MILLIS);
        required.add(fault.with(steady));
      } else if (!covered.contains(fault.kind())) {
        required.add(fault);
      }
      covered.add(fault.kind());
    }
    return required;
  }

  private long gapNanos() {
    return GAP_NANOS + policy.interval().leastMillis() * 1_000_000;
  }

  private static long lasts(PlannedFault fault, long electionNanos) {
    return Math.min(fault.durationNanos(), Math.max(SECOND, 2 * electionNanos));
  }
}
