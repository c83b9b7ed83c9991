package dev.assay.nemesis;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.checker.situation.Situation;
import dev.assay.core.run.RunSpec;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import dev.assay.nemesis.FaultKinds.Group;
import dev.assay.nemesis.FaultKinds.Means;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The faults that the user's claims cover, named as in {@link Situation#faultOf}. */
public final class EssentialFaults {
  /** Apart from a power loss, these are possible only if they are claimed. */
  private static final List<FaultKind> OF_CLAIMS =
      List.of(
          FaultKind.POWER_LOSS,
          FaultKind.DISK_WIPE,
          FaultKind.DISK_ROLLBACK,
          FaultKind.BIT_FLIP,
          FaultKind.CLOCK_RATE,
          FaultKind.CLIENT_CUT,
          FaultKind.CLIENT_KILL,
          FaultKind.CLIENT_PAUSE);

  private EssentialFaults() {}

  /** The faults that a user's claims cover and that are possible. A built-in system has none. */
  public static List<String> claimed(RunSpec spec, Means means, LeaseClaims lease) {
    RunSpec.Own own = spec.own();
    List<String> faults = new ArrayList<>();
    if ((own.file() + own.plugin() + own.client()).isEmpty()) {
      return faults;
    }
    for (Group group : means.addressed("", spec.nodes())) {
      OF_CLAIMS.stream()
          .filter(kind -> kind != FaultKind.POWER_LOSS || DefaultFaults.claimsPowerLoss(group))
          .filter(kind -> !kind.hitsClient() || !lease.builtIn())
          .filter(kind -> DefaultFaults.isFair(kind.word(), lease))
          .filter(kind -> means.lack(kind, group).isEmpty())
          .forEach(kind -> faults.add(new QualifiedName(group.name(), kind.word()).toString()));
    }
    return faults;
  }

  /** The {@code claimed} faults that none of these kinds injects. */
  public static List<String> unused(Collection<String> claimed, Collection<String> kinds) {
    List<String> used = kinds.stream().map(Situation::faultOf).toList();
    return claimed.stream().filter(it -> !used.contains(it)).toList();
  }
}
