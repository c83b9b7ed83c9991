package dev.assay.engine.define;

import dev.assay.checker.lease.LeaseClaims;
import dev.assay.core.run.RunSpec;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.SystemDefinition;
import dev.assay.engine.backend.Backends;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.DefaultFaults;
import dev.assay.nemesis.EssentialFaults;
import dev.assay.nemesis.FaultKinds;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** Finds the faults that a description claims to survive, and that a hosting cannot inject. */
final class ClaimedFaults {
  private ClaimedFaults() {}

  /**
   * Those that the groups among {@code words} imply, or without words those of a default run, each
   * with the reason. A kind that the user has named is refused elsewhere.
   */
  static SortedMap<String, String> lacking(RunSpec spec, TestSetup setup, List<String> words) {
    SortedMap<String, String> lacking =
        FaultKinds.leftOut(
            words.isEmpty() ? List.of("all") : words, spec.nodes(), setup.means(spec));
    lacking.keySet().retainAll(claimed(spec, setup.system()));
    lacking
        .keySet()
        .removeIf(word -> words.isEmpty() ? !isDefault(word) : FaultKind.named(word).hitsClient());
    return lacking;
  }

  private static boolean isDefault(String word) {
    FaultKind kind = FaultKind.named(word);
    return kind == FaultKind.POWER_LOSS || kind.has(FaultKind.Trait.CLAIMED);
  }

  /** Virtual time has the same faults on every machine: all claimed ones, except corruption. */
  private static List<String> claimed(RunSpec spec, SystemDefinition system) {
    LeaseClaims lease = system.server().lease();
    FaultKinds.Means anywhere = Backends.VIRTUAL.means(system, spec.settings(), spec.own());
    List<String> kinds = new ArrayList<>(EssentialFaults.claimed(spec, anywhere, lease));
    String corruption = FaultKind.BIT_FLIP.word();
    if (system.server().ability(Abilities.CheckedFiles.class).isPresent()
        && system.claims().keepsData()
        && DefaultFaults.isFair(corruption, lease)) {
      kinds.add(corruption);
    }
    return kinds;
  }
}
