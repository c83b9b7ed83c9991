package dev.assay.search.trial;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.plan.Fault;
import dev.assay.history.fault.ActionNames;
import dev.assay.history.fault.FaultKind;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Names faults by what they do, whichever nodes they hit: all partitions are one family. */
public final class FaultFamilies {
  public static final String KILL = FaultKind.KILL.word();
  public static final String POWER_LOSS = FaultKind.POWER_LOSS.word();

  private FaultFamilies() {}

  public static String of(String kind) {
    String action = ActionNames.isAction(kind) ? kind : FaultKind.named(kind).action();
    return action.equals(FaultKind.PARTITION.action()) ? FaultKind.PARTITION.word() : action;
  }

  public static Set<String> of(Job job) {
    return suspected(job, List.of());
  }

  public static Set<String> of(Trial trial) {
    return of(trial.faults());
  }

  /** The families of these stretches, or of the whole trial if it has none of them. */
  public static Set<String> suspected(Job job, List<Long> stretches) {
    if (job.state() != null) {
      return Set.of(job.state().kind().word());
    }
    List<Fault> suspects =
        job.trial().faults().stream()
            .filter(
                it -> it.origin() instanceof Fault.InStretch in && stretches.contains(in.number()))
            .toList();
    return of(suspects.isEmpty() ? job.trial().faults() : suspects);
  }

  /** A fault that blocks a disk call only aims the next fault. */
  private static Set<String> of(List<Fault> faults) {
    return faults.stream()
        .filter(fault ->
            !fault.kind().equals(FaultKind.DISK_SLOW.word())
                || !fault.parameters().containsKey(FaultAction.AT))
        .map(fault -> of(fault.kind()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A power loss also kills the node. */
  public static Set<String> withImplied(Collection<String> families) {
    Set<String> all = new TreeSet<>(families);
    if (all.contains(POWER_LOSS)) {
      all.add(KILL);
    }
    return all;
  }
}
