package dev.assay.testbed.sim;

import dev.assay.checker.exercise.SuspectStretches;
import dev.assay.checker.fault.FaultKind;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RunResult;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.define.RecordedRun;
import dev.assay.engine.define.TestSetup;
import dev.assay.lab.RunFindings;
import dev.assay.lab.Trials;
import dev.assay.lab.shrink.ShrinkCandidate;
import dev.assay.lab.shrink.ShrinkRuns;
import dev.assay.lab.shrink.ShrinkRuns.Shrunk;
import dev.assay.lab.shrink.Shrinker;
import dev.assay.lab.shrink.StretchShrinker;
import dev.assay.simulator.WorldSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Shrinks a simulated run in memory. Without stretches, it also removes nodes and settings. */
public final class SimulatedShrinker extends Shrinker {
  private static final int ATTEMPTS = 8;
  private static final int MOST_RUNS = 800;

  private SimulatedShrinker(
      Outcome first,
      Trials trials,
      Trials.Trial<ShrinkCandidate, Outcome> trial,
      Consumer<String> progress) {
    super(first, trials, ATTEMPTS, trial, adopted -> progress.accept(adopted.text()));
  }

  /** Shrinks a recorded run, and writes the files of the result. */
  public static Shrunk recorded(
      RecordedRun recorded, Trials trials, Path out, Consumer<String> progress)
      throws IOException, InterruptedException {
    RunDescription run = recorded.description();
    ShrinkCandidate original = new ShrinkCandidate(run.spec(), run.plan());
    List<PlannedFault> plan = Simulation.repeating(run.spec(), run.plan());
    Simulation.Result again = Simulation.run(run.spec(), plan, Simulation.Inside.WATCHED);
    if (!SimulationBatch.seeded(again).failed()) {
      return new Shrunk(ShrinkRuns.anomaly(recorded), original, original, null, List.of(), 1);
    }
    Shrunk found = inMemory(again, Simulation.Inside.WATCHED, trials, progress);
    ShrinkCandidate best = found.smallest();
    RunSpec spec = best.equals(original) ? run.spec() : best.spec();
    RunResult smallest = TestSetup.define(new ScriptedRun(spec, best.plan())).run(out, _ -> {});
    return new Shrunk(found.anomaly(), original, best, smallest, List.of(), found.runs());
  }

  /** Throws {@link IllegalArgumentException} unless the run failed. */
  public static Shrunk inMemory(
      Simulation.Result failed, Simulation.Inside inside, Trials trials, Consumer<String> progress)
      throws IOException, InterruptedException {
    String anomaly = SimulationBatch.seeded(failed).anomaly();
    Arguments.refuse(anomaly.isEmpty(), "cannot shrink a simulated run that did not fail");
    ShrinkCandidate original = new ShrinkCandidate(failed.spec(), failed.plan());
    if (!original.stretches().isEmpty()) {
      var stretches = new StretchTrials(failed, inside, progress);
      StretchShrinker.shrink(original, stretches::suspects, trials, stretches::run);
      return new Shrunk(anomaly, original, stretches.smallest(), null, List.of(), stretches.runs);
    }
    Trials.Trial<ShrinkCandidate, Outcome> trial =
        candidate -> {
          Simulation.Result run = Simulation.run(candidate.spec(), candidate.plan(), inside);
          boolean same = SimulationBatch.seeded(run).anomaly().equals(anomaly);
          return ShrinkRuns.outcome(candidate, same, run.judgement(), anomaly);
        };
    Outcome first = ShrinkRuns.outcome(original, true, failed.judgement(), anomaly);
    var shrinker = new SimulatedShrinker(first, trials, trial, progress);
    shrinker.shrink();
    return new Shrunk(anomaly, original, shrinker.best(), null, List.of(), shrinker.runs());
  }

  /** Virtual time is cheap, so drop nodes and clients while the run is long and fails easily. */
  @Override
  protected void environment() throws IOException, InterruptedException {
    for (int nodes = 1; nodes < best().spec().nodes(); nodes++) {
      adopt(onNodes(nodes));
    }
    clients();
    for (String setting : best().spec().settings().keySet()) {
      if (!setting.equals(RandomSimulation.SALT)) {
        Map<String, String> settings = new TreeMap<>(best().spec().settings());
        settings.remove(setting);
        adopt(best().with(best().spec().withSettings(settings)));
      }
    }
  }

  @Override
  protected boolean adopt(ShrinkCandidate candidate) throws IOException, InterruptedException {
    return runs() < MOST_RUNS && super.adopt(candidate);
  }

  /** Another salt gives the same run other latencies. */
  @Override
  protected ShrinkCandidate variant(ShrinkCandidate candidate, long attempt) {
    return salted(candidate, attempt);
  }

  private static ShrinkCandidate salted(ShrinkCandidate candidate, long attempt) {
    RunSpec spec = candidate.spec();
    Map<String, String> settings = new TreeMap<>(spec.settings());
    settings.put(RandomSimulation.SALT, Long.toString(RandomSimulation.salt(spec) + attempt));
    return attempt == 0 ? candidate : candidate.with(spec.withSettings(settings));
  }

  /** On fewer simulated nodes, without the settings and faults that need the others. */
  private ShrinkCandidate onNodes(int count) {
    RunSpec spec = best().spec();
    List<String> nodes = spec.withNodes(count).nodeNames();
    Map<String, String> settings = new TreeMap<>(spec.settings());
    for (String gone : spec.nodeNames().subList(count, spec.nodes())) {
      settings.remove(WorldSettings.CLOCK_RATE + gone);
      settings.remove(WorldSettings.SLOW_SYNC_NODE, gone);
    }
    settings.computeIfPresent(
        WorldSettings.OBSERVERS, (_, n) -> Integer.parseInt(n) < count ? n : "0");
    List<PlannedFault> possible = new ArrayList<>();
    for (PlannedFault fault : best().plan()) {
      Map<String, Object> parameters = new TreeMap<>(fault.parameters());
      parameters.replaceAll((_, value) ->
          value instanceof List<?> list ? list.stream().filter(nodes::contains).toList() : value);
      if (FaultKind.named(fault.kind()).leastNodes() <= count) {
        possible.add(fault.with(parameters));
      }
    }
    return new ShrinkCandidate(spec.withNodes(count).withSettings(settings), possible);
  }

  /** Executes the candidates of a run with stretches, one at a time, and keeps the last failure. */
  private static final class StretchTrials {
    /** Fewer than for a timed plan, since a candidate repeats its stretches anyway. */
    private static final int SALTS = 2;

    private final String anomaly;
    private final Simulation.Inside inside;
    private final Consumer<String> progress;
    private Simulation.Result failed;
    private int runs = 1;

    StretchTrials(Simulation.Result failed, Simulation.Inside inside, Consumer<String> progress) {
      this.anomaly = SimulationBatch.seeded(failed).anomaly();
      this.failed = failed;
      this.inside = inside;
      this.progress = progress;
    }

    ShrinkCandidate smallest() {
      return new ShrinkCandidate(failed.spec(), failed.plan());
    }

    /** A broken invariant has no counterexample, and thus no suspects. */
    List<Long> suspects() {
      return RunFindings.violations(failed.judgement()).stream()
          .findFirst()
          .map(broken -> SuspectStretches.of(failed.history(), broken.evidence()))
          .orElse(List.of());
    }

    Outcome run(ShrinkCandidate candidate) {
      for (int attempt = 0; attempt < SALTS && runs < MOST_RUNS; attempt++) {
        ShrinkCandidate tried = salted(candidate, attempt);
        Simulation.Result run = Simulation.run(tried.spec(), tried.plan(), inside);
        runs++;
        if (SimulationBatch.seeded(run).anomaly().equals(anomaly)) {
          failed = run;
          progress.accept(tried.text());
          return ShrinkRuns.outcome(tried, true, run.judgement(), anomaly);
        }
      }
      return new Outcome(candidate, false, 0, 0);
    }
  }
}
