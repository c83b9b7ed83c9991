package dev.assay.shrink;

import dev.assay.batch.RunFindings;
import dev.assay.batch.Trials;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.plan.Condition;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Step;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.Seed;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.report.cause.DecidingMoment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Looks for a finding's violation in a changed server, whose run no longer repeats: the same faults
 * with all operations, with other seeds, and at neighbouring events.
 */
public final class NearbySearch {
  private static final int MOST_RUNS = 60;

  /** So many runs only change the seed. Of the later ones, half also move the awaited events. */
  private static final int SAME_PLANS = 8;

  private NearbySearch() {}

  /**
   * How much was tried.
   *
   * @param doubt why the first run with the verdict unknown has it; empty if there is none
   * @param found the first run with any violation, or null
   */
  public record Result(
      int runs, int valid, long faults, long operations, String doubt, @Nullable RunResult found) {}

  /** The finding with its Nth seed. */
  private static ShrinkAttempt variant(ShrinkAttempt finding, int number) {
    ShrinkCandidate own = finding.reseeded(number).candidate();
    ReplayOverrides all = ReplayOverrides.NONE.timeUpAt(finding.variation().timeUpNanos());
    if (number < SAME_PLANS || number % 2 == 1) {
      return new ShrinkAttempt(own, all);
    }
    RandomGenerator random = new Seed(own.spec().seed()).fork("nearby").random();
    List<Step> steps = new ArrayList<>();
    for (Step step : Plan.of(own.plan()).steps()) {
      steps.add(step.when(step.conditions().stream().map(it -> moved(it, random)).toList()));
    }
    return new ShrinkAttempt(
        new ShrinkCandidate(own.spec(), new Plan(steps, Plan.of(own.plan()).schedule()).stored()),
        all);
  }

  private static Condition moved(Condition condition, RandomGenerator random) {
    return condition instanceof Cue cue && cue.countsEvents() && cue.number() != Cue.NEVER
        ? new Cue(cue.kind(), Math.clamp(cue.number() + random.nextLong(-2, 3), 1, Cue.NEVER))
        : condition;
  }

  /** A sentence on how often other seeds showed the finding's violation. */
  public static String odds(RunFiles finding) throws IOException {
    return DecidingMoment.read(finding.moment())
        .map(DecidingMoment::otherSeeds)
        .filter(it -> it.runs() > 0)
        .map(it ->
            "Before the change, %d of %d such runs had the violation."
                .formatted(it.violating(), it.runs()))
        .orElse("It is not known how often such runs had the violation before the change.");
  }

  /** A run with a violation is moved to {@code out}, with its report. */
  public static Result around(RunDescription run, Trials trials, Path out, RunListener listener)
      throws IOException, InterruptedException {
    ShrinkAttempt finding = ShrinkAttempt.of(run);
    List<RunResult> done = new ArrayList<>();
    try (ExactRuns runs = new ExactRuns(run, out, listener)) {
      Optional<Run.Checked> hit =
          trials
              .<Optional<Run.Checked>>first(
                  MOST_RUNS,
                  at -> runs.run(variant(finding, at.intValue())),
                  each -> each.filter(NearbySearch::isInvalid).isPresent(),
                  each -> each.ifPresent(it -> done.add(it.result())))
              .flatMap(each -> each);
      RunResult found = null;
      if (hit.isPresent()) {
        found = ExactRuns.keep(hit.get().result(), ExactRuns.freeName(out, hit.get().result()));
        found.write(hit.get().history());
        found.files().becomeLatest(out);
      }
      return new Result(
          done.size(),
          (int) done.stream().filter(it -> it.judgement().verdict() == Verdict.VALID).count(),
          done.stream().mapToLong(it -> it.judgement().faultsProven()).sum(),
          done.stream().mapToLong(it -> it.judgement().operationsInAll().ok()).sum(),
          done.stream()
              .map(RunResult::judgement)
              .filter(it -> it.verdict() == Verdict.UNKNOWN)
              .map(it -> it.reason())
              .findFirst()
              .orElse(""),
          found);
    }
  }

  private static boolean isInvalid(Run.Checked run) {
    return !RunFindings.violations(run.result().judgement()).isEmpty();
  }
}
