package dev.assay.checker.run;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.history.fault.ActionNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Counts the faults of one kind: begun ({@code asked}), reported as applied by the cluster, proven
 * in effect by a probe, and, of the proven ones, shown by a probe to be healed.
 */
public record FaultTally(String kind, int asked, int applied, int proven, int healed) {
  /** The tallies of all requested or injected kinds, sorted by name. */
  public static List<FaultTally> of(List<Entry> history) {
    Map<String, List<RecordedFault>> kinds = new TreeMap<>();
    kindsAskedFor(history).forEach(kind -> kinds.put(kind, new ArrayList<>()));
    for (RecordedFault fault : RecordedFault.all(history)) {
      kinds.computeIfAbsent(fault.kind, _ -> new ArrayList<>()).add(fault);
    }
    return kinds.entrySet().stream().map(each -> of(each.getKey(), each.getValue())).toList();
  }

  /** The tallies of faults among these, without those of maintenance actions. */
  static List<FaultTally> faults(List<FaultTally> all) {
    return all.stream().filter(each -> !ActionNames.isAction(each.kind)).toList();
  }

  private static FaultTally of(String kind, List<RecordedFault> faults) {
    List<RecordedFault> proven = faults.stream().filter(fault -> fault.proven != null).toList();
    return new FaultTally(
        kind,
        faults.size(),
        (int) faults.stream().filter(RecordedFault::isApplied).count(),
        proven.size(),
        (int) proven.stream().filter(RecordedFault::isHealed).count());
  }

  /**
   * The kinds of faults that may still be in effect: they were invoked, proven or not, and the
   * nemesis neither proved them healed nor reported that there was nothing to heal.
   */
  static Set<String> notOver(List<Entry> history) {
    return RecordedFault.faults(history).stream()
        .filter(fault -> !fault.isOver())
        .map(fault -> fault.kind)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The requested fault kinds, from the {@code run} event. */
  public static List<String> kindsAskedFor(List<Entry> history) {
    return Events.texts(Events.run(history), "faults");
  }
}
