package dev.assay.nemesis;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.run.RunSpec;
import dev.assay.history.fault.FaultKind;
import dev.assay.history.fault.QualifiedName;
import dev.assay.nemesis.FaultKinds.Group;
import dev.assay.nemesis.FaultKinds.Means;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The faults that a suite must prove to be valid: a partition, a kill, a pause, and each fault that
 * the user's claims cover. Each is a <em>family</em> of kinds, named after its plainest one, and
 * any of its kinds proves it.
 */
public final class EssentialFaults {
  private static final List<String> BASIC =
      List.of(FaultKind.PARTITION.word(), FaultKind.KILL.word(), FaultKind.PAUSE.word());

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

  /** The families that a user's claims cover and that are possible. A built-in system has none. */
  public static List<String> claimed(RunSpec spec, Means means, LeaseClaims lease) {
    RunSpec.Own own = spec.own();
    List<String> families = new ArrayList<>();
    if ((own.file() + own.plugin() + own.client()).isEmpty()) {
      return families;
    }
    for (Group group : means.addressed("", spec.nodes())) {
      OF_CLAIMS.stream()
          .filter(kind -> kind != FaultKind.POWER_LOSS || DefaultFaults.claimsPowerLoss(group))
          .filter(kind -> !kind.hitsClient() || !lease.builtIn())
          .filter(kind -> DefaultFaults.isFair(kind.word(), lease))
          .filter(kind -> means.lack(kind, group).isEmpty())
          .forEach(kind -> families.add(new QualifiedName(group.name(), kind.word()).toString()));
    }
    return families;
  }

  /** The essential families among these kinds, sorted. */
  public static List<String> among(Collection<String> kinds, Collection<String> claimed) {
    return kinds.stream()
        .map(EssentialFaults::family)
        .filter(it -> BASIC.contains(it) || claimed.contains(it))
        .distinct()
        .sorted()
        .toList();
  }

  /** The families of which none of the {@code proven} kinds is a member. A power loss kills too. */
  public static List<String> unproven(Collection<String> families, Collection<String> proven) {
    List<String> shown =
        proven.stream()
            .flatMap(kind ->
                kind.equals(FaultKind.POWER_LOSS.word())
                    ? Stream.of(kind, FaultKind.KILL.word())
                    : Stream.of(family(kind)))
            .toList();
    return families.stream().filter(it -> !shown.contains(it)).toList();
  }

  /** The name of a kind's family, in the kind's group of nodes. */
  public static String family(String word) {
    FaultKind kind = FaultKind.of(word).orElse(FaultKind.ACTION);
    if (kind == FaultKind.ACTION) {
      return word;
    }
    String plain =
        kind.cutsPeers()
            ? FaultKind.PARTITION.word()
            : kind == FaultKind.TRUNCATE ? FaultKind.BIT_FLIP.word() : kind.action();
    return new QualifiedName(QualifiedName.parse(word).group(), plain).toString();
  }
}
