package dev.assay.shrink;

import dev.assay.batch.RunFindings;
import dev.assay.checker.judge.ReportOrder;
import dev.assay.checker.run.GapExcuses;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.engine.RunResult;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RecordedRun;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code assay shrink}.
 *
 * @param run the smallest failing run; null if it ran in memory, or if nothing failed again
 * @param others one run for each other anomaly
 * @param minimal whether all passes have ended within the budget
 */
public record Shrunk(
    String anomaly,
    ShrinkCandidate original,
    ShrinkCandidate smallest,
    @Nullable RunResult run,
    List<Path> others,
    int runs,
    boolean minimal) {
  /** The class of a run's first violation. Throws {@link UsageException} if it has none. */
  public static String anomaly(RecordedRun recorded) {
    List<Guarantee> violations = RunFindings.violations(recorded.judgement());
    String is = recorded.files().folder() + " is " + recorded.judgement().verdict().word();
    String gap =
        ReportOrder.leadsWith(recorded.judgement().guarantees(), GapExcuses.DETAIL)
            ? ". " + recorded.judgement().reason()
            : "";
    UsageException.refuse(
        violations.isEmpty(), "the run " + is + ": only an invalid run can be shrunk" + gap);
    return RunFindings.classOf(violations.getFirst());
  }
}
