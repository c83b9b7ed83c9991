package dev.assay.lab.shrink;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Cue;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.Seed;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.Variation;
import dev.assay.engine.backend.Backends;
import dev.assay.lab.Trials;
import dev.assay.lab.shrink.ExactRuns.Attempt;
import dev.assay.lab.shrink.ExactRuns.Variant;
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

  /** How much was tried; {@code found} is the first run with any violation, or null. */
  public record Result(
      int runs, int valid, long faults, long operations, @Nullable RunResult found) {}

  static List<Variant> variants(ShrinkCandidate finding, int count) {
    List<Variant> all =
        new ArrayList<>(
            ExactShrinker.reseeded(new Variant(finding, Variation.NONE), count).toList());
    for (int at = SAME_PLANS; at < count; at += 2) {
      ShrinkCandidate own = all.get(at).candidate();
      RandomGenerator random = new Seed(own.spec().seed()).fork("nearby").random();
      List<PlannedFault> moved =
          own.plan().stream()
              .map(it -> moved(moved(it, Cue.AWAIT, random), Cue.UNTIL, random))
              .toList();
      all.set(at, new Variant(new ShrinkCandidate(own.spec(), moved), Variation.NONE));
    }
    return all;
  }

  private static PlannedFault moved(PlannedFault fault, String name, RandomGenerator random) {
    List<String> cues =
        fault.texts(name).stream()
            .map(cue ->
                cue.matches("watch:\\d{1,3}")
                    ? Cue.watch(
                            Math.max(
                                1,
                                Integer.parseInt(cue.substring(cue.indexOf(':') + 1))
                                    + random.nextInt(-2, 3)))
                        .text()
                    : cue)
            .toList();
    return cues.isEmpty() ? fault : fault.with(name, cues);
  }

  /** A run with a violation is moved to {@code out}, with its report. */
  public static Result around(RunFiles finding, Trials trials, Path out, RunListener listener)
      throws IOException, InterruptedException {
    RunDescription run = RunSpecJson.read(finding.run());
    List<Variant> variants = variants(Diagnosis.candidate(run), MOST_RUNS);
    List<RunResult> done = new ArrayList<>();
    try (ExactRuns runs =
        new ExactRuns(Backends.named(run.spec().cluster()), run, "", out, listener)) {
      Optional<Attempt> hit =
          trials
              .<Optional<Attempt>>first(
                  variants.size(),
                  at -> runs.run(variants.get(at.intValue())),
                  each -> each.flatMap(Attempt::violation).isPresent(),
                  each -> each.ifPresent(it -> done.add(it.run().result())))
              .flatMap(each -> each);
      RunResult found =
          hit.isEmpty() ? null : ExactRuns.keep(hit.get(), ExactRuns.freeName(out, hit.get()));
      if (found != null) {
        found.write(hit.get().history());
        found.files().becomeLatest(out);
      }
      return new Result(
          done.size(),
          (int) done.stream().filter(it -> it.judgement().verdict() == Verdict.VALID).count(),
          done.stream().mapToLong(it -> it.judgement().faultsProven()).sum(),
          done.stream().mapToLong(it -> it.judgement().operationsInAll().ok()).sum(),
          found);
    }
  }
}
