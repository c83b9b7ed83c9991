package dev.assay.lab.shrink;

import dev.assay.checker.verdict.Guarantee;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.core.runner.OperationChoice;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.StalledRunException;
import dev.assay.engine.UsageException;
import dev.assay.engine.Variation;
import dev.assay.engine.define.RecordedRun;
import dev.assay.engine.define.TestSetup;
import dev.assay.lab.ResultFiles;
import dev.assay.lab.RunFindings;
import dev.assay.lab.Trials;
import dev.assay.lab.shrink.ExactRuns.Attempt;
import dev.assay.lab.shrink.ExactRuns.Variant;
import dev.assay.report.cause.DecidingMoment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Turns a violation on virtual time into a finding that can be handed over: shrinks it, finds its
 * deciding moment, and writes its report and its archive.
 *
 * @param out a results folder, which also takes the scratch files
 */
public record Diagnosis(Trials trials, Path out, RunListener listener, Consumer<String> progress) {
  /** Shrinking leaves the rest of the budget to the deciding moment. */
  private static final double SHRINKING_SHARE = 0.75;

  static final int FIRST_SEEDS = 4;
  private static final int OTHER_SEEDS = 4;

  /**
   * The smallest run.
   *
   * @param withAllOperations the smallest plan and seed that show the violation by themselves
   * @param minimal whether no single fault or operation can be removed
   */
  public record Result(
      RunResult run,
      Guarantee violation,
      ShrinkCandidate smallest,
      ShrinkCandidate withAllOperations,
      boolean minimal,
      int runs) {}

  /** The run as a fixed plan. */
  static ShrinkCandidate candidate(RunDescription run) throws IOException {
    return new ShrinkCandidate(TestSetup.withoutSecrets(run.spec()), run.plan());
  }

  /**
   * Empty if the violation does not recur. Without a {@code folder}, the result is a run in {@code
   * out}.
   */
  public Optional<Result> of(RecordedRun recorded, @Nullable Path folder)
      throws IOException, InterruptedException {
    RunDescription run = recorded.description();
    ShrinkCandidate original = candidate(run);
    RunSpec spec = original.spec();
    TestSetup setup = TestSetup.of(spec);
    setup.requireReady(spec);
    Variation stored = Variation.of(run.hosted());
    Variant first =
        new Variant(
            original,
            stored.operations() == null ? stored.sending(List.of(OperationChoice.ALL)) : stored);
    String guarantee = RunFindings.violations(recorded.judgement()).getFirst().name();
    try (ExactRuns runs = new ExactRuns(recorded.hosting(), run, guarantee, out, listener)) {
      Optional<Attempt> again = firstViolation(runs, first);
      if (again.isEmpty()) {
        return Optional.empty();
      }
      double limit = SHRINKING_SHARE * trials.budget().toMillis() * 1e6;
      var shrinker =
          new ExactShrinker(
              again.get(), runs, trials, () -> trials.elapsedNanos() > limit, progress);
      try {
        shrinker.shrink(setup.workloads().named(spec.workload()));
        progress.accept(
            "shrunk after %d s; searching for the deciding moment"
                .formatted(trials.elapsedNanos() / 1_000_000_000));
        findMoment(shrinker, runs);
      } catch (InterruptedRunException _) {
        trials.cancel();
      }
      return Optional.of(kept(shrinker, runs, folder));
    }
  }

  /** Faults that a run drew as it went may act a little differently as a fixed plan. */
  private Optional<Attempt> firstViolation(ExactRuns runs, Variant first)
      throws IOException, InterruptedException {
    for (Variant each : ExactShrinker.reseeded(first, FIRST_SEEDS).toList()) {
      Optional<Attempt> attempt = runs.run(each).filter(it -> it.violation().isPresent());
      if (attempt.isPresent() || trials.over()) {
        return attempt;
      }
    }
    return Optional.empty();
  }

  private void findMoment(ExactShrinker shrinker, ExactRuns runs)
      throws IOException, InterruptedException {
    Attempt best = shrinker.best();
    MomentSearch search = new MomentSearch(best, runs, trials);
    DecidingMoment found = search.search();
    List<Variant> others =
        NearbySearch.variants(best.variant().candidate(), OTHER_SEEDS + 1)
            .subList(1, OTHER_SEEDS + 1);
    List<Boolean> failed = new ArrayList<>();
    var _ =
        trials.<Optional<Attempt>>first(
            others.size(),
            at -> runs.run(others.get(at.intValue())),
            _ -> false,
            each -> each.ifPresent(it -> failed.add(it.violation().isPresent())));
    var otherSeeds =
        new DecidingMoment.Share(0, (int) failed.stream().filter(it -> it).count(), failed.size());
    RunFiles files = best.run().result().files();
    ResultFiles.writeJson(
        files.moment(),
        new DecidingMoment(found.nanos(), found.branches(), otherSeeds, found.nearestValid()));
    Optional<Attempt> valid = search.nearestValid();
    if (valid.isPresent()) {
      var _ = ExactRuns.keep(valid.get(), files.nearestValid().folder());
    }
  }

  private boolean repeats(
      ExactRuns runs, Variant variant, Map<String, String> settings, String hash)
      throws IOException, InterruptedException {
    ShrinkCandidate other =
        variant.candidate().with(variant.candidate().spec().withSettings(settings));
    try {
      Optional<Attempt> again = runs.run(new Variant(other, variant.variation()));
      return again.isPresent() && again.get().hash().equals(hash);
    } catch (InterruptedRunException _) {
      trials.cancel();
      return false;
    } catch (UsageException | EnvironmentException | UncheckedIOException | StalledRunException _) {
      // The system does not even accept the stand-ins.
      return false;
    }
  }

  private Result kept(ExactShrinker shrinker, ExactRuns runs, @Nullable Path folder)
      throws IOException, InterruptedException {
    Attempt best = shrinker.best();
    String hash = best.hash();
    PackedValues values =
        PackedValues.of(
            best.run().result().spec(),
            settings -> !trials.cancelled() && repeats(runs, best.variant(), settings, hash));
    RunResult run = ExactRuns.keep(best, folder == null ? ExactRuns.freeName(out, best) : folder);
    RunSpec spec = run.spec();
    List<String> secrets = TestSetup.of(spec).test(spec, List.of(), List.of()).secrets();
    List<String> packed = new FindingArchive(run.files(), secrets, values).write();
    if (!packed.isEmpty()) {
      listener.notice(
          "%s has the values of these settings and variables (see its %s): %s"
              .formatted(run.files().archive(), FindingArchive.VALUES, String.join(", ", packed)));
    }
    if (Files.exists(run.files().nearestValid().run())) {
      var _ = RecordedRun.rewrite(run.files().nearestValid().folder(), spec.own().plugin());
    }
    run.write(best.history());
    return new Result(
        run,
        best.violation().orElseThrow(),
        best.variant().candidate(),
        shrinker.withAllOperations(),
        shrinker.isComplete(),
        runs.count());
  }
}
