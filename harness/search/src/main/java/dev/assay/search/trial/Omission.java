package dev.assay.search.trial;

import java.util.Collections;
import java.util.Set;

/**
 * What the next trial does without, so that it avoids the findings.
 *
 * @param faults {@linkplain FaultFamilies families}
 */
public record Omission(Set<String> faults, Set<CrashSite> sites, Set<String> workloads) {
  public static final Omission NONE = new Omission(Set.of(), Set.of(), Set.of());

  /** The target with the remaining faults and workloads. Only for drawing trials. */
  public Target from(Target target) {
    if (equals(NONE)) {
      return target;
    }
    return new Target(
        target.place(),
        target.workloads().stream().filter(each -> !workloads.contains(each)).toList(),
        target.kinds().stream().filter(kind -> allowsFamily(FaultFamilies.of(kind))).toList(),
        target.namesLeader(),
        target.states(),
        target.catalog(),
        target.scope());
  }

  private boolean allowsFamily(String family) {
    return Collections.disjoint(faults, FaultFamilies.withImplied(Set.of(family)));
  }

  public boolean allows(Trial trial) {
    return !workloads.contains(trial.workload())
        && (faults.isEmpty() || FaultFamilies.of(trial).stream().allMatch(this::allowsFamily));
  }

  public boolean allows(Crash crash, CrashPoint point) {
    return equals(NONE)
        || (allows(CrashSite.at(crash.family(), point.key()))
            && (!crash.showsOnlyAfterKills() || allowsFamily(FaultFamilies.KILL)));
  }

  public boolean allows(StateCut state) {
    return equals(NONE) || CrashSite.of(state).stream().allMatch(this::allows);
  }

  private boolean allows(CrashSite site) {
    return allowsFamily(site.fault()) && !site.isAmong(sites);
  }
}
