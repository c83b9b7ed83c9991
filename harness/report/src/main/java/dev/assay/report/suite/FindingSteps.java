package dev.assay.report.suite;

import dev.assay.checker.exercise.Circumstance;
import dev.assay.checker.exercise.StretchSteps;
import dev.assay.core.run.RunFiles;
import dev.assay.report.results.RunSummary;
import java.io.IOException;
import java.util.List;

/** The steps that led to a run's violation, taken from the explanation in its verdict. */
public final class FindingSteps {
  private static final int MOST_STEPS = 20;

  private FindingSteps() {}

  /** The fields of {@code verdict.json} that are needed. */
  record VerdictFile(List<Checked> guarantees) {
    record Checked(String verdict, List<String> story) {}
  }

  /**
   * One sentence or two for each step. Empty if the run has no violation, or if its {@code
   * verdict.json} is unreadable or not yet written.
   */
  public static List<String> of(RunFiles files) {
    try {
      List<String> steps =
          RunSummary.parse(files.verdict(), VerdictFile.class).guarantees().stream()
              .filter(each -> each.verdict().equals("invalid"))
              .limit(1)
              .flatMap(each -> each.story().stream())
              .filter(line -> Circumstance.isSentence(line) && !StretchSteps.isHeading(line))
              .toList();
      return List.copyOf(steps.subList(Math.max(0, steps.size() - MOST_STEPS), steps.size()));
    } catch (IOException _) {
      return List.of();
    }
  }
}
