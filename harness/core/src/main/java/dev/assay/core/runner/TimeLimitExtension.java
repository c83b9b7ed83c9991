package dev.assay.core.runner;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.fault.FaultReport;
import dev.assay.core.plan.Fault;
import dev.assay.history.fault.FaultKind;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Tracks the reasons to extend the main phase past its time limit: a kind of operation has not
 * succeeded, the workload lacks the coverage that its checkers need, or a planned kind of fault has
 * not taken effect. The runner bounds the extension.
 */
final class TimeLimitExtension {
  private final Set<String> kinds;
  private final WorkloadTracker tracker;

  /** The number of faults yet to begin, for each kind that has not taken effect. */
  private final Map<String, Integer> faults = new TreeMap<>();

  TimeLimitExtension(List<String> kinds, WorkloadTracker tracker) {
    this.kinds = new TreeSet<>(kinds);
    this.tracker = tracker;
  }

  /** Awaits one fault of each kind in this plan, and every step of an upgrade. */
  void expect(List<Fault> plan) {
    plan.forEach(fault -> faults.merge(fault.kind(), 1, Integer::sum));
  }

  void completed(Entry entry) {
    tracker.completed(entry);
    if (entry.type() == EntryType.OK) {
      kinds.remove(entry.f());
    }
  }

  /** Notes a fault's start. If it is unproven, awaits the next of its kind, unless futile. */
  void begun(String kind, FaultReport answer) {
    if (answer.bypassed()) {
      faults.keySet().removeIf(FaultKind::hitsPeerLinks);
    } else if ((answer.proven() && !FaultKind.named(kind).has(FaultKind.Trait.ONCE))
        || answer.allLinksIdle()
        || answer.neverApplies()) {
      faults.remove(kind);
    } else {
      faults.computeIfPresent(kind, (_, left) -> left == 1 ? null : left - 1);
    }
  }

  /** Whether a planned kind of fault has not taken effect, and still may. */
  boolean awaitsFaults() {
    return !faults.isEmpty();
  }

  boolean complete() {
    return kinds.isEmpty() && faults.isEmpty() && tracker.enough();
  }
}
