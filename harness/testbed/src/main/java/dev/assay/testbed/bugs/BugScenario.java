package dev.assay.testbed.bugs;

import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.engine.WrittenPlan;
import dev.assay.engine.define.RunRequest;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.FaultKinds;
import dev.assay.testbed.RingRuns;
import dev.assay.testbed.SimulatorBackend;
import dev.assay.testbed.sim.RandomSimulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A template for simulated runs; a seed determines everything that it leaves open.
 *
 * @param faults fault kinds and groups; empty for none
 * @param nodes the ensemble sizes that a seed may draw
 * @param rate operations per second across all clients
 * @param faultMillis how long faults are injected
 * @param calmMillis how long clients continue after the last fault
 * @param settings the fixed settings of the world and the server
 */
public record BugScenario(
    String workload,
    List<String> faults,
    List<Integer> nodes,
    int clients,
    double rate,
    long faultMillis,
    long calmMillis,
    Map<String, String> settings) {
  public BugScenario with(String setting, String value) {
    Map<String, String> more = new TreeMap<>(settings);
    more.put(setting, value);
    return new BugScenario(workload, faults, nodes, clients, rate, faultMillis, calmMillis, more);
  }

  /** Parses a workload followed by kinds of fault and {@code KEY=VALUE}, as in targets.txt. */
  public static BugScenario parse(String text) {
    Map<String, String> set =
        new TreeMap<>(
            Map.of("nodes", "3,3,5", "clients", "8", "rate", "100", "time", "15000,4000"));
    List<String> words = List.of(text.split(" +"));
    List<FaultKind> faults = new ArrayList<>();
    for (String word : words.subList(1, words.size())) {
      String[] pair = word.split("=", 2);
      if (pair.length == 1) {
        faults.add(FaultKind.named(word));
      } else {
        set.put(pair[0], pair[1]);
      }
    }
    List<Integer> nodes = take(set, "nodes");
    int clients = take(set, "clients").getFirst();
    int rate = take(set, "rate").getFirst();
    List<Integer> time = take(set, "time");
    return new BugScenario(
        words.getFirst(),
        FaultKind.words(faults),
        nodes,
        clients,
        rate,
        time.get(0),
        time.get(1),
        set);
  }

  private static List<Integer> take(Map<String, String> settings, String key) {
    return Stream.of(String.valueOf(settings.remove(key)).split(","))
        .map(Integer::valueOf)
        .toList();
  }

  /** A copy with a scripted fault schedule instead of random faults. */
  BugScenario schedule(String text) {
    List<String> kinds = WrittenPlan.parse(text).kinds();
    Map<String, String> more = with(RandomSimulation.SCHEDULE, text).settings();
    return new BugScenario(workload, kinds, nodes, clients, rate, faultMillis, calmMillis, more);
  }

  /** The run for a seed, with all open choices drawn. */
  public RunSpec spec(long seed, String bug) {
    int size = nodes.get(new Seed(seed).fork("nodes").random().nextInt(nodes.size()));
    RunSpec spec = RunRequest.DEFAULTS.withCluster(SimulatorBackend.NAME).withNodes(size);
    return RandomSimulation.completed(
        spec.withWorkload(workload)
            .withFaults(FaultKinds.expand(faults, size, RingRuns.ofSimulator(settings).actions()))
            .withClients(clients, rate, faultMillis + calmMillis)
            .withSeed(seed)
            .withBug(bug)
            .withSettings(with(RandomSimulation.FAULT_MILLIS, "" + faultMillis).settings()));
  }
}
