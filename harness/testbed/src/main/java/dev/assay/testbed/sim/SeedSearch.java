package dev.assay.testbed.sim;

import dev.assay.batch.Shard;
import dev.assay.batch.merge.PartFile;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.FaultPolicy;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.engine.RunResult;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.backend.FittedRun;
import dev.assay.engine.define.TestSetup;
import dev.assay.nemesis.FaultFit;
import dev.assay.nemesis.FaultKinds;
import dev.assay.nemesis.Stretches;
import dev.assay.report.suite.Case;
import dev.assay.report.suite.Part;
import dev.assay.report.suite.Status;
import dev.assay.report.text.TerminalText;
import dev.assay.simulator.SimCluster;
import dev.assay.testbed.SimulatorBackend;
import dev.assay.workloads.Workloads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Maps each seed of {@code assay simulate} to its run and its replay command. With an empty {@code
 * workload} the seed picks one; an empty {@code bug} means none.
 */
public record SeedSearch(String workload, String bug, Map<String, String> settings) {
  private static final long PROGRESS_NANOS = 5_000_000_000L;
  private static final int MOST_KEPT = 200;

  /** One in this many seeds has stretches, if its run can have them. */
  private static final int STRETCH_SHARE = 4;

  /** Time for about one round of all chains, at the reference server's election time. */
  private static final long STRETCH_RUN_MILLIS = 90_000;

  public RunSpec spec(long seed) {
    RunSpec timed = RandomSimulation.draw(seed, workload, bug, settings);
    boolean chosen = new Seed(seed).fork("stretches").random().nextInt(STRETCH_SHARE) == 0;
    return chosen ? withStretches(timed).orElse(timed) : timed;
  }

  /** The run that {@code assay run} makes of the same world and all kinds that stretches use. */
  Optional<RunSpec> withStretches(RunSpec timed) {
    List<String> kinds =
        Stretches.usable(FaultKinds.expand(List.of("all"), timed.nodes(), SimCluster.ACTIONS));
    Map<String, String> world = new TreeMap<>(timed.settings());
    world.remove(RandomSimulation.FAULT_MILLIS);
    world.putAll(settings);
    FittedRun fitted =
        FittedRun.of(
            new SimulatorBackend(),
            Workloads.named(timed.workload()),
            FaultFit.NONE,
            timed.withSettings(world).withFaults(kinds).withTimeLimitMillis(STRETCH_RUN_MILLIS),
            kinds,
            FaultPolicy.DEFAULT);
    return Optional.of(fitted.spec()).filter(_ -> !fitted.stretches().kinds().isEmpty());
  }

  public String replay(long seed) {
    return command("simulate", "--seed", "" + seed);
  }

  private String command(String... words) {
    PastedCommand command = new PastedCommand(words).option("--workload", workload);
    return command.option("--bug", bug).settings(new TreeMap<>(settings)).toString();
  }

  /** Repeats a simulated run and writes all its files. */
  public static RunResult record(Simulation.Result result, Path out)
      throws IOException, InterruptedException {
    return TestSetup.define(new ScriptedRun(result.spec(), result.plan())).run(out, _ -> {});
  }

  /** A range of seeds, or a shard of it. */
  public final class Range {
    private final PartFile part;
    private final long first;
    private final long count;
    private final Stopwatch watch = new Stopwatch();
    private final List<Case> failures = new ArrayList<>();
    private long reported;
    private long done;
    private long failed;
    private long unknown;

    public Range(long from, long seeds, @Nullable Shard shard, Path out) {
      String whole = command("simulate", "--seeds", "" + seeds, "--first-seed", "" + from);
      part = new PartFile(out, shard, whole, "", seeds, "seed");
      first = from + part.shard().before(seeds);
      count = part.shard().share(seeds);
    }

    /** Runs the seeds; {@code log} receives progress, and each seed that is not valid. */
    public SimulationBatch.Summary run(Consumer<String> log) throws InterruptedException {
      return SimulationBatch.run(first, count, SeedSearch.this::spec, seeded -> add(seeded, log));
    }

    private void add(SimulationBatch.Seeded seeded, Consumer<String> log) {
      done++;
      if (seeded.failed() || seeded.verdict() == Verdict.UNKNOWN) {
        String name = "seed " + seeded.seed();
        String heading = seeded.failed() ? seeded.heading() : "unknown";
        String why = heading + ": " + TerminalText.line(seeded.reason());
        log.accept("%s: %s%n  again: %s".formatted(name, why, replay(seeded.seed())));
        if (!seeded.failed()) {
          unknown++;
        } else if (++failed <= MOST_KEPT) {
          failures.add(new Case(name, Status.INVALID, why, replay(seeded.seed()), ""));
          writePart(Part.UNFINISHED);
        }
      }
      if (watch.nanos() - reported > PROGRESS_NANOS) {
        reported = watch.nanos();
        log.accept("%d of %d seeds, %d failed".formatted(done, count, failed));
        writePart(Part.UNFINISHED);
      }
    }

    public void writePart(int exitCode) {
      List<Case> cases = new ArrayList<>(failures);
      cases.add(
          new Case(
              "seeds " + first + " to " + (first + done - 1),
              failed == 0 ? Status.VALID : Status.INVALID,
              "Of these seeds, %d failed and %d had the verdict unknown."
                  .formatted(failed, unknown),
              failures.isEmpty() ? "" : failures.getFirst().again(),
              ""));
      part.write(done, cases, exitCode);
    }
  }
}
