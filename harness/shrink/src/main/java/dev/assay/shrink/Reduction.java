package dev.assay.shrink;

import dev.assay.batch.RunFindings;
import dev.assay.batch.Trials;
import dev.assay.batch.ViolationClass;
import dev.assay.checker.history.Entry;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.RunSpecJson;
import dev.assay.engine.Backend;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.StalledRunException;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RecordedRun;
import dev.assay.engine.define.TestSetup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Turns a recorded violation into a small run that can be handed over, within the threads and the
 * budget of {@code trials}. When that ends or is cancelled, the result is the best so far.
 *
 * @param out a results folder, which also takes the scratch files
 */
public record Reduction(
    Trials trials,
    Path out,
    RunListener listener,
    Consumer<String> progress,
    Predicate<String> passedOver) {
  /**
   * Keeps the first violation of a run. The other constructor keeps the first that is not passed
   * over.
   */
  public Reduction(Trials trials, Path out, RunListener listener, Consumer<String> progress) {
    this(trials, out, listener, progress, _ -> false);
  }

  /** {@code assay shrink} leaves the rest of its budget to the deciding moment. */
  private static final int SHRINKING_PERCENT = 75;

  /** The runs that a search spends on omitting a finding's operations. */
  private static final int OPERATION_RUNS = 16;

  /** Keeps a result's {@link Result#plan} for a later shrinking, if that is not the run's own. */
  private static final String ALL_OPERATIONS = "all-operations.json";

  /**
   * The smallest run.
   *
   * @param plan shows the violation without omitting operations, so it can be written as a schedule
   * @param minimal whether no further fault can be removed
   * @param needed the positions in the plan, from 1, of the faults without which a replay on
   *     virtual time passed
   */
  public record Result(
      Run.Checked run, ShrinkCandidate plan, boolean minimal, int runs, List<Integer> needed) {
    private Result needing(List<Integer> faults) {
      return new Result(run, plan, minimal, runs, faults);
    }
  }

  /**
   * Shrinks a run on real or virtual time, and moves the smallest failing run to {@code folder},
   * which must not exist. There it gets its report, and on virtual time its archive. Empty if
   * nothing failed again.
   *
   * @param attempts the runs per candidate on real time
   * @param same whether a run that violates the recorded run's first violated guarantee has the
   *     wanted violation; called on worker threads
   */
  public Optional<Result> shrink(
      RecordedRun run, int attempts, Predicate<Run.Checked> same, Path folder)
      throws IOException, InterruptedException {
    Wanted wanted = new Wanted(ViolationClass.of(violation(run)), same);
    if (!isVirtual(run)) {
      RealRuns oracle = new RealRuns(wanted, attempts, out, listener, progress);
      Optional<Result> result =
          kept(run, reduced(original(run), oracle, Passes.USUAL, trials), _ -> folder);
      oracle.deleteOthers();
      result.map(Result::run).ifPresent(it -> it.result().write(it.history()));
      return result;
    }
    try (ExactRuns runs = new ExactRuns(run.description(), out, listener)) {
      Optional<Result> result = kept(run, reduced(run, wanted, runs, trials, false), _ -> folder);
      if (result.isPresent()) {
        publish(result.get().run(), runs);
      }
      return result.map(it -> it.needing(runs.needed(it.plan())));
    }
  }

  /**
   * Adds the deciding moment to a folder that {@link #shrink} wrote on virtual time, and rewrites
   * its report and its archive.
   */
  public void findMoment(Path folder) throws IOException, InterruptedException {
    RecordedRun run = RecordedRun.read(folder);
    List<Entry> history = run.history().entries();
    var result =
        new RunResult(run.description(), run.hosting(), false, "", run.files(), run.judgement(), 0)
            .having(history);
    try (ExactRuns runs = new ExactRuns(run.description(), out, listener)) {
      findMoment(
          new Run.Checked(result, history),
          new Wanted(ViolationClass.of(violation(run)), _ -> true),
          runs);
    }
  }

  /** {@code assay shrink}. The smallest run becomes the latest in {@code out}. */
  Shrunk diagnose(RecordedRun run, int attempts) throws IOException, InterruptedException {
    String anomaly = Shrunk.anomaly(run);
    // On virtual time and in stretches, one bug appears as several anomalies of its guarantee.
    boolean any = isVirtual(run) || !original(run).candidate().stretches().isEmpty();
    Wanted wanted = Wanted.of(run, other -> any || shows(other, anomaly));
    if (!isVirtual(run)) {
      RealRuns oracle = new RealRuns(wanted, attempts, out, listener, progress);
      Reducer reducer = reduced(original(run), oracle, Passes.USUAL, trials);
      RunResult smallest = reducer.best().run();
      if (smallest != null) {
        smallest.write(reducer.best().history());
      }
      return shrunk(run, wanted, reducer, smallest, oracle.others());
    }
    try (ExactRuns runs = new ExactRuns(run.description(), out, listener)) {
      Reducer reducer = reduced(run, wanted, runs, trials.share(SHRINKING_PERCENT), true);
      Result result = kept(run, reducer, it -> ExactRuns.freeName(out, it)).orElse(null);
      if (result != null) {
        progress.accept(
            "shrunk after %d s; searching for the deciding moment"
                .formatted(trials.elapsedNanos() / 1_000_000_000));
        findMoment(result.run(), wanted, runs);
      }
      return shrunk(run, wanted, reducer, result == null ? null : result.run().result(), List.of());
    }
  }

  private Shrunk shrunk(
      RecordedRun run,
      Wanted wanted,
      Reducer reducer,
      @Nullable RunResult smallest,
      List<Path> others)
      throws IOException {
    String anomaly = Shrunk.anomaly(run);
    if (smallest != null) {
      smallest.files().becomeLatest(out);
      anomaly = RunFindings.classOf(wanted.in(smallest.judgement()).orElseThrow());
    }
    return new Shrunk(
        anomaly,
        original(run).candidate(),
        reducer.candidate(),
        smallest,
        others,
        reducer.runs(),
        reducer.isComplete());
  }

  private static boolean shows(Run.Checked run, String anomaly) {
    return RunFindings.violations(run.result().judgement()).stream()
        .anyMatch(it -> Wanted.isSame(RunFindings.classOf(it), anomaly));
  }

  private static boolean isVirtual(RecordedRun run) {
    return run.hosting().supports(Backend.Feature.NODE_EVENTS);
  }

  /** On real time, the plan has the faults' actual timing. */
  private Guarantee violation(RecordedRun run) throws IOException {
    List<Guarantee> all = RunFindings.violations(run.judgement());
    return all.stream()
        .filter(it -> !passedOver.test(RunFindings.classOf(it)))
        .findFirst()
        .orElse(all.getFirst());
  }

  private Failure original(RecordedRun run) throws IOException {
    List<Entry> history = run.history().entries();
    RunDescription stored = run.description();
    ShrinkAttempt variant =
        ShrinkAttempt.of(
            isVirtual(run)
                ? stored
                : stored.withPlan(RecordedRun.replayed(stored, history, run.judgement())));
    return new Failure(variant, history, violation(run).evidence());
  }

  /**
   * The faults take about ten runs, and the operations hundreds, most of which pass. So unless it
   * is {@code thorough}, the operations get only a few runs, when the faults are minimal.
   */
  private Reducer reduced(
      RecordedRun run, Wanted wanted, ExactRuns runs, Trials within, boolean thorough)
      throws IOException, InterruptedException {
    Failure original = original(run).withoutUnusedFaults();
    RunSpec spec = original.candidate().spec();
    VirtualOracle oracle = VirtualOracle.of(original, runs, wanted, progress);
    Optional<Reducer.Pass> operations =
        oracle.operations(TestSetup.of(spec).workloads().named(spec.workload()));
    List<Reducer.Pass> passes = new ArrayList<>(Passes.VIRTUAL);
    operations.filter(_ -> thorough).ifPresent(passes::add);
    Reducer reducer = reduced(original, oracle, passes, within);
    try {
      if (!thorough && operations.isPresent()) {
        reducer.polish(operations.get(), OPERATION_RUNS);
      }
      // With a changed server, the replay of a stopped run could end before the violation.
      if (reducer.best().wasStopped()) {
        reducer.repeatWith(new VirtualOracle(runs, wanted, _ -> false, _ -> {}));
      }
    } catch (InterruptedRunException _) {
      trials.cancel();
    }
    return reducer;
  }

  private Reducer reduced(Failure original, Oracle oracle, List<Reducer.Pass> passes, Trials within)
      throws IOException, InterruptedException {
    RunSpec spec = original.candidate().spec();
    TestSetup.of(spec).requireReady(spec);
    Reducer reducer = new Reducer(original, false, oracle, within);
    try {
      reducer.reduce(Passes.GUESSES, passes);
    } catch (InterruptedRunException _) {
      trials.cancel();
    }
    return reducer;
  }

  private static Optional<Result> kept(
      RecordedRun original, Reducer reducer, Function<RunResult, Path> folder) throws IOException {
    RunResult best = reducer.best().run();
    if (best == null) {
      return Optional.empty();
    }
    RunResult run = ExactRuns.keep(best, folder.apply(best));
    Path earlier = original.files().folder().resolve(ALL_OPERATIONS);
    ShrinkCandidate plan = reducer.withAllOperations().orElse(null);
    if (plan == null) {
      plan =
          ShrinkAttempt.of(
                  Files.exists(earlier) ? RunSpecJson.read(earlier) : original.description())
              .candidate();
    }
    if (!plan.equals(reducer.candidate())) {
      RunDescription own = run.description();
      RunSpecJson.write(
          run.files().folder().resolve(ALL_OPERATIONS),
          new RunDescription(
              plan.spec(),
              plan.spec().faults(),
              own.started(),
              own.versions(),
              plan.plan(),
              Map.of()));
    }
    var checked = new Run.Checked(run, reducer.best().history());
    return Optional.of(new Result(checked, plan, reducer.isComplete(), reducer.runs(), List.of()));
  }

  private void findMoment(Run.Checked run, Wanted wanted, ExactRuns runs)
      throws IOException, InterruptedException {
    Failure failure =
        wanted.failure(ShrinkAttempt.of(run.result().description()), run).orElseThrow();
    try {
      new MomentSearch(failure, wanted, runs, trials).writeTo(run.result().files());
    } catch (InterruptedRunException _) {
      trials.cancel();
    }
    publish(run, runs);
  }

  /** Writes the archive and the reports of a run on virtual time. */
  private void publish(Run.Checked checked, ExactRuns runs)
      throws IOException, InterruptedException {
    RunResult run = checked.result();
    RunSpec spec = run.spec();
    // The commands of --server may name this machine's folders, which an archive must not have.
    if (spec.own().server().isEmpty()) {
      pack(run, runs);
    }
    if (Files.exists(run.files().nearestValid().run())) {
      var _ = RecordedRun.rewrite(run.files().nearestValid().folder(), spec.own().plugin());
    }
    run.write(checked.history());
  }

  private void pack(RunResult run, ExactRuns runs) throws IOException, InterruptedException {
    RunSpec spec = run.spec();
    PackedValues values =
        PackedValues.of(spec, settings -> !trials.cancelled() && repeats(run, settings, runs));
    List<String> secrets = TestSetup.of(spec).test(spec, List.of(), List.of()).secrets();
    List<String> packed = new FindingArchive(run.files(), secrets, values).write();
    if (!packed.isEmpty()) {
      listener.notice(
          "%s has the values of these settings and variables (see its %s): %s"
              .formatted(run.files().archive(), FindingArchive.VALUES, String.join(", ", packed)));
    }
  }

  private boolean repeats(RunResult run, Map<String, String> settings, ExactRuns runs)
      throws IOException, InterruptedException {
    ShrinkAttempt same = ShrinkAttempt.of(run.description());
    ShrinkCandidate other = same.candidate().with(same.candidate().spec().withSettings(settings));
    try {
      return runs.run(new ShrinkAttempt(other, same.variation()))
          .filter(again -> hash(again.result()).equals(hash(run)))
          .isPresent();
    } catch (InterruptedRunException _) {
      trials.cancel();
      return false;
    } catch (UsageException | EnvironmentException | UncheckedIOException | StalledRunException _) {
      // The system does not even accept the stand-ins.
      return false;
    }
  }

  private static String hash(RunResult run) {
    return run.description().hosted().getOrDefault(RunDescription.HASH, "");
  }
}
