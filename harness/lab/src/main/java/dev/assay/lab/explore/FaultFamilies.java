package dev.assay.lab.explore;

import dev.assay.checker.fault.FaultKind;
import dev.assay.core.fault.FaultAction;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Script.Step;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Names faults by what they do, whichever nodes they hit: all partitions are one family. */
final class FaultFamilies {
  static final String KILL = FaultKind.KILL.word();
  static final String POWER_LOSS = FaultKind.POWER_LOSS.word();

  private FaultFamilies() {}

  static String of(String kind) {
    String action = FaultKind.named(kind).action();
    return action.equals(FaultKind.PARTITION.action()) ? FaultKind.PARTITION.word() : action;
  }

  static Set<String> of(Job job) {
    return suspected(job, List.of());
  }

  static Set<String> of(Script script) {
    return of(script.faults());
  }

  /** The families of these stretches, or of the whole trial if it has none of them. */
  static Set<String> suspected(Job job, List<Long> stretches) {
    if (job.state() != null) {
      return Set.of(job.state().kind().word());
    }
    List<Step> suspects =
        job.script().faults().stream().filter(step -> stretches.contains(step.stretch())).toList();
    return of(suspects.isEmpty() ? job.script().faults() : suspects);
  }

  /** A fault that blocks a disk call only aims the next fault. */
  private static Set<String> of(List<Step> faults) {
    return faults.stream()
        .filter(step ->
            !step.kind().equals(FaultKind.DISK_SLOW.word())
                || !step.parameters().containsKey(FaultAction.AT))
        .map(step -> of(step.kind()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A power loss also kills the node. */
  static Set<String> withImplied(Collection<String> families) {
    Set<String> all = new TreeSet<>(families);
    if (all.contains(POWER_LOSS)) {
      all.add(KILL);
    }
    return all;
  }
}
