package dev.assay.testbed.bugs;

import dev.assay.core.run.RunSpec;
import dev.assay.engine.backend.Backend;
import dev.assay.engine.backend.Backends;
import dev.assay.server.broadcast.BroadcastKind;
import dev.assay.server.bug.SeededBug;
import dev.assay.testbed.RingRuns;
import dev.assay.testbed.SimulatorBackend;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How to search for a seeded bug.
 *
 * @param scene the kind of run that must expose it
 * @param declared the anomaly classes that count, each as {@code guarantee: anomaly}
 * @param seeds the budget per base seed; for an equivalent bug, the seeds that must stay clean
 * @param realFaults the fault kinds that expose it on real nodes; empty if only the simulator can
 * @param realSettings the server settings on real nodes
 * @param equivalent why no client can observe it, or empty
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
  /** The largest budget that counts as quick: most seeds expose such a bug. */
  private static final int FEW_SEEDS = 40;

  public Hunt {
    declared = new TreeSet<>(declared);
  }

  /** A bug that cannot be observed, because other parts of the server mask it. */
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

  /** The names of the backends on which the bug can be exposed. */
  public List<String> where() {
    if (isEquivalent()) {
      return List.of();
    }
    Stream<String> real =
        Stream.of(Backends.PROCESS, Backends.NAMESPACE, Backends.DOCKER).map(Backend::name);
    return realFaults.isEmpty()
        ? List.of(SimulatorBackend.NAME)
        : Stream.concat(Stream.of(SimulatorBackend.NAME), real).toList();
  }

  /** These settings, plus the broadcast or ring settings needed to reach the bug's code. */
  public Map<String, String> enabling(Map<String, String> settings) {
    Map<String, String> all = new TreeMap<>(scene.settings());
    all.keySet().retainAll(Set.of(BroadcastKind.KEY, RingRuns.ENSEMBLES));
    all.putAll(settings);
    return all;
  }
}
