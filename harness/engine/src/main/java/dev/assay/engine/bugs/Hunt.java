package dev.assay.engine.bugs;

import dev.assay.core.run.RunSpec;
import dev.assay.engine.RingRuns;
import dev.assay.engine.backend.Backend;
import dev.assay.engine.backend.Backends;
import dev.assay.server.broadcast.BroadcastKind;
import dev.assay.server.bug.SeededBug;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How a seeded bug is hunted.
 *
 * @param scene the kind of run that must show it
 * @param declared the classes of anomaly that count, each as {@code guarantee: anomaly}
 * @param seeds the budget from one base seed; for an equivalent bug, the seeds that must stay clean
 * @param realFaults the kinds of fault that show it on nodes that really run; empty when only the
 *     simulator can
 * @param realSettings settings of the server there
 * @param equivalent why no client can see it, or empty
 */
public record Hunt(
    SeededBug bug,
    HuntScenario scene,
    Set<String> declared,
    int seeds,
    List<String> realFaults,
    Map<String, String> realSettings,
    String equivalent)
    implements HuntTarget {
  /** A budget that is small, since most seeds show the bug. */
  private static final int FEW_SEEDS = 40;

  public Hunt {
    declared = new TreeSet<>(declared);
  }

  /** A bug that nothing shows, since other parts of the server make up for it. */
  public static Hunt equivalent(SeededBug bug, int seeds, HuntScenario scene, String reason) {
    return new Hunt(bug, scene, Set.of(), seeds, List.of(), Map.of(), reason);
  }

  @Override
  public String name() {
    return bug.word();
  }

  @Override
  public boolean quick() {
    return equivalent.isEmpty() && seeds <= FEW_SEEDS;
  }

  @Override
  public RunSpec spec(long seed) {
    return scene.spec(seed, bug.word());
  }

  public boolean isEquivalent() {
    return !equivalent.isEmpty();
  }

  /** Where it shows: {@code sim}, {@code process}, {@code docker}. */
  public List<String> where() {
    if (isEquivalent()) {
      return List.of();
    }
    return Stream.of(Backends.SIMULATOR, Backends.PROCESS, Backends.NAMESPACE, Backends.DOCKER)
        .filter(backend -> backend.simulated() || !realFaults.isEmpty())
        .map(Backend::name)
        .toList();
  }

  /** These settings, and the broadcast or the ring without which the bug's code would never run. */
  public Map<String, String> enabling(Map<String, String> settings) {
    Map<String, String> all = new TreeMap<>(scene.settings());
    all.keySet().retainAll(Set.of(BroadcastKind.KEY, RingRuns.ENSEMBLES));
    all.putAll(settings);
    return all;
  }
}
