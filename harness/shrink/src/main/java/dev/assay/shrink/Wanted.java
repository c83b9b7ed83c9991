package dev.assay.shrink;

import dev.assay.batch.RunFindings;
import dev.assay.batch.ViolationClass;
import dev.assay.checker.assertion.AssertionChecker;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.AnomalyNames;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.Run;
import dev.assay.engine.define.RecordedRun;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The violation that a smaller run must have: one of the same guarantee as this class, in a run
 * that passes a test. Of the server's assertions, it must be the same one.
 */
record Wanted(ViolationClass violation, Predicate<Run.Checked> same) {
  /** The first violated guarantee of a recorded run. */
  static Wanted of(RecordedRun recorded, Predicate<Run.Checked> same) {
    return new Wanted(ViolationClass.parse(Shrunk.anomaly(recorded)), same);
  }

  /** A generic class such as {@code linearizable: non-linearizable} matches any specific one. */
  static boolean isSame(String found, String wanted) {
    ViolationClass general = ViolationClass.parse(wanted);
    return found.equals(wanted)
        || (general.isGeneric()
            && ViolationClass.parse(found).guarantee().equals(general.guarantee()));
  }

  String guarantee() {
    return violation.guarantee();
  }

  Optional<Guarantee> in(Judgement judgement) {
    return RunFindings.violations(judgement).stream()
        .filter(it -> it.name().equals(guarantee()))
        .filter(it ->
            !it.name().equals(AssertionChecker.NAME) || ViolationClass.of(it).equals(violation))
        .filter(it -> !isLasting() || AnomalyNames.of(it).contains(violation.anomaly()))
        .findFirst();
  }

  /** A write that is lost for good must not shrink to a stale read. */
  private boolean isLasting() {
    return violation.anomaly().equals(AnomalyNames.MISSING_AT_END);
  }

  /** Empty unless this run of the variant has the violation. */
  Optional<Failure> failure(ShrinkAttempt variant, Run.Checked run) {
    List<String> sent = ReplayOverrides.of(run.result().description().hosted()).operations();
    List<String> names = sent == null ? List.of() : sent;
    return in(run.result().judgement())
        .filter(_ -> same.test(run))
        .map(it -> new Failure(variant, run.history(), it.evidence(), names, run.result()));
  }
}
