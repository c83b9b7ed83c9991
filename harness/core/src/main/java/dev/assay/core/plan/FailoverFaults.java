package dev.assay.core.plan;

import java.util.List;

/** The faults that a run may add after its time limit, until failover is tested. */
public interface FailoverFaults {
  /** The kinds that may be added, the preferred one first. Empty if none may. */
  List<String> kinds();

  /** The nodes that must each be removed even if a leader is known. */
  List<String> targets();

  /** The steps of a short fault of one of the {@link #kinds} that removes this node alone. */
  List<Step> removing(String node, String kind, int id, long atNanos);
}
