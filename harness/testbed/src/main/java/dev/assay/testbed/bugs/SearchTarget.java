package dev.assay.testbed.bugs;

import dev.assay.core.run.RunSpec;
import dev.assay.engine.backend.Backends;
import dev.assay.server.broadcast.BroadcastKind;
import dev.assay.simulator.WorldSettings;
import dev.assay.testbed.RingRuns;
import dev.assay.testbed.SimulatorBackend;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A seeded bug, or a negative control: a run that looks faulty but must not be flagged.
 *
 * @param name its unique name on the command line
 * @param scenario the kind of simulated run to try
 * @param real the faults and settings that expose it on real nodes; no faults if none do
 * @param declared the anomaly classes that count, each as {@code guarantee: anomaly}
 * @param seeds the most seeds tried per base seed
 * @param quick whether it is tried even when time is short
 * @param equivalent why no client can observe the bug, or empty
 */
public record SearchTarget(
    String name,
    About about,
    BugScenario scenario,
    BugScenario real,
    Set<String> declared,
    int seeds,
    boolean quick,
    String equivalent) {
  /**
   * What is changed, where that has been seen or why it looks wrong, and the guarantee at stake.
   */
  public record About(String change, String origin, String guarantee) {}

  public SearchTarget {
    declared = new TreeSet<>(declared);
  }

  public boolean isEquivalent() {
    return !equivalent.isEmpty();
  }

  public boolean isControl() {
    return declared.isEmpty() && !isEquivalent();
  }

  /** The simulated run for a seed. */
  public RunSpec spec(long seed) {
    return scenario.spec(seed, isControl() ? "" : name);
  }

  /** The names of the backends on which it can show. */
  public List<String> where() {
    List<String> all =
        List.of(
            SimulatorBackend.NAME,
            Backends.PROCESS.name(),
            Backends.NAMESPACE.name(),
            Backends.DOCKER.name());
    return isEquivalent() ? List.of() : real.faults().isEmpty() ? all.subList(0, 1) : all;
  }

  /** These settings, plus the settings needed to reach the bug's code. */
  public Map<String, String> enabling(Map<String, String> settings) {
    Map<String, String> all = new TreeMap<>(scenario.settings());
    all.keySet().retainAll(Set.of(BroadcastKind.KEY, RingRuns.ENSEMBLES, WorldSettings.RECONFIG));
    all.putAll(settings);
    return all;
  }

  /** The declaration as JSON. Fields may be added, never renamed. */
  public Map<String, Object> json() {
    Map<String, Object> entry = new LinkedHashMap<>();
    entry.put("name", name);
    entry.put("kind", isControl() ? "benign" : "bug");
    entry.put("change", about.change());
    entry.put("origin", about.origin());
    entry.put("promise", about.guarantee());
    entry.put("where", where());
    entry.put("equivalent", isEquivalent());
    if (isEquivalent()) {
      entry.put("reason", equivalent);
    }
    entry.put("declared", List.copyOf(declared));
    entry.put("workload", scenario.workload());
    entry.put("faults", scenario.faults());
    entry.put("nodes", scenario.nodes().stream().map(Long::valueOf).distinct().toList());
    entry.put("concurrency", (long) scenario.clients());
    entry.put("operationsPerSecond", scenario.rate());
    entry.put("faultMillis", scenario.faultMillis());
    entry.put("calmMillis", scenario.calmMillis());
    entry.put("settings", scenario.settings());
    entry.put("budget", (long) seeds);
    entry.put("quick", quick);
    return entry;
  }

  /** On servers with Multi-Paxos; {@code masked} is why the bug is invisible there, or empty. */
  SearchTarget onPaxos(String masked) {
    BugScenario paxos = scenario.with(BroadcastKind.KEY, BroadcastKind.PAXOS.word());
    BugScenario nodes = real.with(BroadcastKind.KEY, BroadcastKind.PAXOS.word());
    return masked.isEmpty()
        ? new SearchTarget(name, about, paxos, nodes, declared, seeds, quick, equivalent)
        : new SearchTarget(name, about, paxos, nodes, Set.of(), seeds, false, masked);
  }
}
