package dev.assay.cli.run;

import dev.assay.batch.Capacity;
import dev.assay.batch.Shard;
import dev.assay.batch.Trials;
import dev.assay.checker.history.Nil;
import dev.assay.core.fault.PlannedFault;
import dev.assay.engine.RunResult;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.UsageException;
import dev.assay.output.ExitCode;
import dev.assay.output.Subcommand;
import dev.assay.output.VerdictText;
import dev.assay.shrink.Shrunk;
import dev.assay.testbed.RingRuns;
import dev.assay.testbed.bugs.SearchTargets;
import dev.assay.testbed.sim.SeedSearch;
import dev.assay.testbed.sim.SimulatedShrinker;
import dev.assay.testbed.sim.Simulation;
import dev.assay.testbed.sim.SimulationBatch;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Deterministic runs of the reference server on virtual time. */
@Command(name = "simulate")
public final class SimulateCommand extends Subcommand.WithResults {
  @Option(names = "--seeds")
  private long seeds = 100;

  @Option(names = "--first-seed", paramLabel = "S")
  private long firstSeed = 1;

  @Option(names = "--seed", paramLabel = "S")
  private @Nullable Long seed;

  @Option(names = "--shrink")
  private boolean shrink;

  @Option(names = "--workload")
  private String workload = "";

  @Option(names = "--bug")
  private String bug = "";

  @Option(names = "--set")
  private Map<String, String> settings = Map.of();

  @Option(names = "--ensembles")
  private @Nullable Integer ensembles;

  @Option(names = "--shard", paramLabel = "I/N")
  private @Nullable Shard shard;

  @Override
  public Integer call() throws IOException, InterruptedException {
    settings = RingRuns.with(settings, ensembles);
    if (!bug.isEmpty()) {
      settings = UsageException.unlessGiven(() -> SearchTargets.bug(bug).enabling(settings));
    }
    if (!workload.isEmpty()) {
      var _ = UsageException.unlessGiven(() -> Workloads.simulated(workload));
    }
    SeedSearch search = new SeedSearch(workload, bug, settings);
    var _ = UsageException.unlessGiven(() -> search.spec(firstSeed));
    UsageException.refuse(seeds < 1, "--seeds must be at least 1, not " + seeds);
    UsageException.refuse(
        shrink && seed == null, "--shrink needs --seed, which selects the run to shrink");
    if (shard != null && seed != null) {
      throw new UsageException("--shard cannot split the single run of --seed: use --seeds N");
    }
    return seed == null ? batch(search) : one(search, seed);
  }

  private int one(SeedSearch search, long value) throws IOException, InterruptedException {
    Simulation.Result result = Simulation.run(search.spec(value));
    if (shrink) {
      if (SimulationBatch.seeded(result).failed()) {
        result = smallest(result);
      } else {
        System.err.println("nothing to shrink: the run with seed " + value + " has no violation");
      }
    }
    RunResult checked = SeedSearch.record(result, out);
    VerdictText.print(checked, json);
    result.invariants().forEach(broken -> notice("internal invariant violated: " + broken));
    System.err.printf(
        "trace hash %016x (a hash of all simulated events, for comparing runs)%n",
        result.traceHash());
    return result.invariants().isEmpty()
        ? ExitCode.of(checked.judgement().verdict())
        : ExitCode.INVALID;
  }

  private static Simulation.Result smallest(Simulation.Result failed)
      throws IOException, InterruptedException {
    System.err.printf(
        "the run is invalid (%s); shrinking it (it has %d faults, %d nodes and %d clients)%n",
        SimulationBatch.seeded(failed).heading(),
        failed.plan().size(),
        failed.spec().nodes(),
        failed.spec().concurrency());
    Trials trials = new Trials(Capacity.ofMachine().simulations(), Trials.UNLIMITED);
    Shrunk shrunk =
        SimulatedShrinker.inMemory(
            failed, Simulation.Inside.WATCHED, trials, step -> System.err.println("  " + step));
    List<PlannedFault> plan = shrunk.smallest().plan();
    System.err.printf(
        "shrinking took %d runs; the faults that remain: %s%n",
        shrunk.runs(), plan.stream().map(PlannedFault::kind).toList());
    return shrunk.smallest().equals(shrunk.original())
        ? failed
        : Simulation.run(shrunk.smallest().spec(), plan, Simulation.Inside.WATCHED);
  }

  private int batch(SeedSearch search) throws InterruptedException {
    Stopwatch watch = new Stopwatch();
    SeedSearch.Range range = search.new Range(firstSeed, seeds, shard, out);
    SimulationBatch.Summary summary = range.run(System.err::println);
    int code = summary.failures().isEmpty() ? ExitCode.VALID : ExitCode.INVALID;
    range.writePart(code);
    print(search, summary, watch.seconds());
    return code;
  }

  private void print(SeedSearch search, SimulationBatch.Summary summary, double seconds) {
    double cpu = Math.max(summary.cpuNanos() / 1e9, 1e-3);
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("seeds", summary.seeds());
    all.put("failures", summary.failures().size());
    all.put("unknown", summary.unknown());
    all.put("firstFailure", firstFailure(search, summary.failures()));
    all.put("seedsPerCpuSecond", summary.seeds() / cpu);
    all.put("simulatedSecondsPerCpuSecond", summary.simulatedNanos() / 1e9 / cpu);
    all.put("exercised", summary.exercised());
    all.put("notExercised", summary.notExercised());
    printJson(all);
    text()
        .printf(
            "ran %d seeds: %d failed, %d had the verdict unknown; %d operations acknowledged%n"
                + "took %.1f s; each second of CPU time ran %.1f seeds and simulated %.0f s%n"
                + "protocol events that occurred, with their counts: %s%n"
                + "protocol events that never occurred: %s%n",
            summary.seeds(),
            summary.failures().size(),
            summary.unknown(),
            summary.acknowledged(),
            seconds,
            summary.seeds() / cpu,
            summary.simulatedNanos() / 1e9 / cpu,
            summary.exercised(),
            summary.notExercised().isEmpty() ? "none" : summary.notExercised());
  }

  record Failure(long seed, String anomaly, String reason, String replay) {}

  private static Object firstFailure(SeedSearch search, List<SimulationBatch.Seeded> all) {
    if (all.isEmpty()) {
      return Nil.NIL;
    }
    SimulationBatch.Seeded first = all.getFirst();
    return new Failure(first.seed(), first.anomaly(), first.reason(), search.replay(first.seed()));
  }
}
