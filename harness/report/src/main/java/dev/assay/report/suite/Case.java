package dev.assay.report.suite;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIncludeProperties;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.report.history.PlainWords;
import dev.assay.report.text.Wording;
import java.util.List;

/**
 * One result of a command that has many: a run of a suite, a finding of a search, a seed, or a
 * seeded bug. It is a row of a page and a test in {@code junit.xml}. {@code part.json} stores the
 * first five components.
 *
 * @param name unique within its list; CI systems follow a test by it
 * @param reason one sentence that explains the status
 * @param again the command that repeats it, or empty
 * @param report the relative path of its page, or empty
 * @param run {@link Run#NONE} unless a suite has planned it
 * @param related the findings that probably have the same cause
 */
@JsonIncludeProperties({"name", "status", "reason", "again", "report"})
public record Case(
    String name,
    Status status,
    String reason,
    String again,
    String report,
    Run run,
    List<Related> related) {
  @JsonCreator
  public Case(String name, Status status, String reason, String again, String report) {
    this(name, status, reason, again, report, Run.NONE, List.of());
  }

  /**
   * What a suite knows about its run.
   *
   * @param kinds the kinds of fault that were requested or proven
   * @param failedBefore whether it ran first because it was invalid in an earlier suite
   * @param aimed whether its faults were aimed at situations
   * @param waiver why it is waived, or empty
   * @param operations the number of successful operations
   */
  public record Run(
      String workload,
      String system,
      List<String> kinds,
      long seed,
      boolean failedBefore,
      boolean aimed,
      List<Guarantee> violations,
      String waiver,
      long millis,
      long operations) {
    public static final Run NONE = new Run("", "", List.of(), 0, false, false, List.of(), "", 0, 0);

    public String title() {
      return workload + " on " + system;
    }

    String faults() {
      String all = kinds.isEmpty() ? "no faults" : String.join(", ", kinds);
      return aimed ? "situations with " + all : all;
    }

    /** The anomaly classes seen, such as {@code linearizable: non-linearizable}. */
    List<String> anomalies() {
      return violations.stream().map(each -> each.name() + ": " + each.anomaly()).toList();
    }
  }

  /** {@code why} is a clause. */
  public record Related(String why, Case finding) {
    public String sentence() {
      return "Probably the same cause, because %s: %s".formatted(why, finding.name());
    }
  }

  boolean hasRun() {
    return !run.equals(Run.NONE);
  }

  /** The reason of its waiver if a suite has waived it, else its own. */
  String why() {
    return run.waiver().isEmpty() ? reason : run.waiver();
  }

  /** What a page's table shows as its result. */
  String result() {
    if (hasRun() && status == Status.VALID) {
      return Wording.count(run.operations(), "operation") + " succeeded.";
    }
    if (run.violations().isEmpty()) {
      return reason;
    }
    String waiver = run.waiver().isEmpty() ? "" : " Waived: " + run.waiver();
    return PlainWords.sentence(PlainWords.of(run.violations().getFirst())) + waiver;
  }

  public Case leading(List<Related> others) {
    return new Case(name, status, reason, again, report, run, others);
  }

  /** The same case in the list of another folder. */
  public Case listedAs(String otherName, String otherReport) {
    return new Case(otherName, status, reason, again, otherReport, run, related);
  }
}
