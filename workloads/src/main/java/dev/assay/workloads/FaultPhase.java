package dev.assay.workloads;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.history.fault.NemesisEntry;

/**
 * What the habits know about a run's faults.
 *
 * @param calmNanos when the last fault ended, or else when the run began; -1 before that
 * @param faulty whether a fault is under way
 * @param finishing whether the final phase has begun
 */
record FaultPhase(long calmNanos, boolean faulty, boolean finishing) {
  static final FaultPhase NEW = new FaultPhase(-1, false, false);

  FaultPhase after(Entry entry, long now) {
    if (entry.actor() instanceof Actor.Client) {
      return calmNanos < 0 ? new FaultPhase(now, faulty, finishing) : this;
    }
    boolean active =
        switch (NemesisEntry.of(entry)) {
          case INJECTING, INJECTED -> true;
          case HEALING, HEALED -> false;
          case ACTING, ACTED, OTHER -> faulty;
        };
    return new FaultPhase(now, active, finishing || entry.f().equals(Events.PHASE));
  }

  /** Whether the main phase has had no fault for this long. */
  boolean isCalmFor(long nanos, long now) {
    return !faulty && !finishing && calmNanos >= 0 && now - calmNanos >= nanos;
  }
}
