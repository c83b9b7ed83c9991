package dev.assay.testbed.sim;

import dev.assay.batch.Trials;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.run.Arguments;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.RunResult;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.define.RecordedRun;
import dev.assay.engine.define.TestSetup;
import dev.assay.history.fault.FaultKind;
import dev.assay.shrink.Failure;
import dev.assay.shrink.Oracle;
import dev.assay.shrink.Passes;
import dev.assay.shrink.Reducer;
import dev.assay.shrink.ShrinkAttempt;
import dev.assay.shrink.ShrinkCandidate;
import dev.assay.shrink.Shrunk;
import dev.assay.simulator.WorldSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The oracle and the passes with which a simulated run is shrunk in memory. */
public record SimulatedShrinker(String anomaly, Simulation.Inside inside, Consumer<String> progress)
    implements Oracle {
  private static final int SALTS = 8;

  /** Fewer than for a timed plan, since a candidate repeats its stretches anyway. */
  private static final int SALTS_OF_STRETCHES = 2;

  private static final int MOST_RUNS = 800;

  /** Simulated time is cheap, so nodes and clients go while the run is long and fails easily. */
  private static final List<Reducer.Pass> PASSES =
      List.of(
          Passes::stretches,
          Passes::faults,
          SimulatedShrinker::nodes,
          Passes::clients,
          SimulatedShrinker::settings,
          Passes::time,
          Passes::rate);

  /** Shrinks a recorded run, and writes the files of the result. */
  public static Shrunk recorded(
      RecordedRun recorded, Trials trials, Path out, Consumer<String> progress)
      throws IOException, InterruptedException {
    RunDescription run = recorded.description();
    ShrinkCandidate original = new ShrinkCandidate(run.spec(), run.plan());
    List<PlannedFault> plan = Simulation.repeating(run.spec(), run.plan());
    Simulation.Result again = Simulation.run(run.spec(), plan, Simulation.Inside.WATCHED);
    if (!SimulationBatch.seeded(again).failed()) {
      return new Shrunk(Shrunk.anomaly(recorded), original, original, null, List.of(), 1, false);
    }
    Shrunk found = inMemory(again, Simulation.Inside.WATCHED, trials, progress);
    ShrinkCandidate best = found.smallest();
    RunSpec spec = best.equals(original) ? run.spec() : best.spec();
    RunResult smallest = TestSetup.define(new ScriptedRun(spec, best.plan())).run(out, _ -> {});
    return new Shrunk(
        found.anomaly(), original, best, smallest, List.of(), found.runs(), found.minimal());
  }

  /** Throws {@link IllegalArgumentException} unless the run failed. */
  public static Shrunk inMemory(
      Simulation.Result failed, Simulation.Inside inside, Trials trials, Consumer<String> progress)
      throws IOException, InterruptedException {
    String anomaly = SimulationBatch.seeded(failed).anomaly();
    Arguments.refuse(anomaly.isEmpty(), "cannot shrink a simulated run that did not fail");
    ShrinkCandidate original = new ShrinkCandidate(failed.spec(), failed.plan());
    var oracle = new SimulatedShrinker(anomaly, inside, progress);
    var reducer = new Reducer(failure(new ShrinkAttempt(original), failed), true, oracle, trials);
    reducer.reduce(Passes.GUESSES, PASSES);
    return new Shrunk(
        anomaly,
        original,
        reducer.candidate(),
        null,
        List.of(),
        1 + reducer.runs(),
        reducer.isComplete());
  }

  /** A broken invariant has no counterexample. */
  private static Failure failure(ShrinkAttempt variant, Simulation.Result run) {
    return new Failure(variant, run.history(), RunResult.evidence(run.judgement()));
  }

  @Override
  public Optional<Failure> run(ShrinkAttempt variant) {
    ShrinkCandidate candidate = variant.candidate();
    return Optional.of(Simulation.run(candidate.spec(), candidate.plan(), inside))
        .filter(run -> SimulationBatch.seeded(run).anomaly().equals(anomaly))
        .map(run -> failure(variant, run));
  }

  @Override
  public int attempts(ShrinkAttempt variant, Failure best) {
    return variant.candidate().stretches().isEmpty() ? SALTS : SALTS_OF_STRETCHES;
  }

  /** Another salt gives the same run other latencies. */
  @Override
  public ShrinkAttempt attempt(ShrinkAttempt variant, int number) {
    RunSpec spec = variant.candidate().spec();
    Map<String, String> settings = new TreeMap<>(spec.settings());
    settings.put(RandomSimulation.SALT, Long.toString(RandomSimulation.salt(spec) + number));
    return number == 0
        ? variant
        : new ShrinkAttempt(variant.candidate().with(spec.withSettings(settings)));
  }

  @Override
  public int mostRuns() {
    return MOST_RUNS;
  }

  @Override
  public void adopted(Failure best) {
    progress.accept(best.candidate().text());
  }

  /** Stretches are written for their number of nodes. */
  private static void nodes(Reducer reducer) throws IOException, InterruptedException {
    if (reducer.candidate().stretches().isEmpty()) {
      for (int nodes = 1; nodes < reducer.candidate().spec().nodes(); nodes++) {
        reducer.adopt(onNodes(reducer.candidate(), nodes));
      }
    }
  }

  private static void settings(Reducer reducer) throws IOException, InterruptedException {
    for (String setting : reducer.candidate().spec().settings().keySet()) {
      ShrinkCandidate best = reducer.candidate();
      if (!setting.equals(RandomSimulation.SALT) && best.stretches().isEmpty()) {
        Map<String, String> settings = new TreeMap<>(best.spec().settings());
        settings.remove(setting);
        reducer.adopt(best.with(best.spec().withSettings(settings)));
      }
    }
  }

  /** On fewer simulated nodes, without the settings and faults that need the others. */
  private static ShrinkCandidate onNodes(ShrinkCandidate best, int count) {
    RunSpec spec = best.spec();
    List<String> nodes = spec.withNodes(count).nodeNames();
    Map<String, String> settings = new TreeMap<>(spec.settings());
    for (String gone : spec.nodeNames().subList(count, spec.nodes())) {
      settings.remove(WorldSettings.CLOCK_RATE + gone);
      settings.remove(WorldSettings.SLOW_SYNC_NODE, gone);
    }
    settings.computeIfPresent(
        WorldSettings.OBSERVERS, (_, n) -> Integer.parseInt(n) < count ? n : "0");
    List<PlannedFault> possible = new ArrayList<>();
    for (PlannedFault fault : best.plan()) {
      Map<String, Object> parameters = new TreeMap<>(fault.parameters());
      parameters.replaceAll((_, value) ->
          value instanceof List<?> list ? list.stream().filter(nodes::contains).toList() : value);
      if (FaultKind.named(fault.kind()).leastNodes() <= count) {
        possible.add(fault.with(parameters));
      }
    }
    return new ShrinkCandidate(spec.withNodes(count).withSettings(settings), possible);
  }
}
