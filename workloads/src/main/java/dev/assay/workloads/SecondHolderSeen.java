package dev.assay.workloads;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.core.runner.WorkloadTracker;
import java.util.Map;
import java.util.TreeMap;

/**
 * Requires work under two different tokens or epochs for one lock or election; otherwise there is
 * nothing to compare. Without such numbers, sessions distinguish the holders.
 */
final class SecondHolderSeen implements WorkloadTracker {
  private final String work;
  private final String number;
  private final Map<String, Object> first = new TreeMap<>();
  private boolean seen;

  /** Takes the name of the work operation, and of the field that holds its number. */
  SecondHolderSeen(String work, String number) {
    this.work = work;
    this.number = number;
  }

  @Override
  public void completed(Entry entry) {
    if (entry.type() == EntryType.OK
        && entry.f().equals(work)
        && entry.key() != null
        && entry.value() instanceof Map<?, ?> value
        && value.containsKey(number)) {
      Object under =
          value.get(number) instanceof Long token ? token : String.valueOf(entry.session());
      seen |= !first.computeIfAbsent(entry.key(), _ -> under).equals(under);
    }
  }

  @Override
  public boolean enough() {
    return seen;
  }
}
