package dev.assay.batch.cover;

import dev.assay.checker.verdict.Words;
import dev.assay.report.suite.SituationRow;
import dev.assay.report.text.Wording;
import java.util.ArrayList;
import java.util.List;

/**
 * The required situations and the workloads that a suite or a search has not tested.
 *
 * @param millis about how long one lane needs for them; 0 if that is not known
 */
public record Missing(List<SituationRow> situations, List<String> workloads, long millis) {
  public static final Missing NOTHING = new Missing(List.of(), List.of(), 0);

  private static final int NAMED = 3;

  public boolean isEmpty() {
    return situations.isEmpty() && workloads.isEmpty();
  }

  /** A sentence without its full stop; {@code unit} is "run" or "trial". */
  public String text(String unit) {
    List<String> parts = new ArrayList<>();
    if (!situations.isEmpty()) {
      List<String> named =
          situations.stream().limit(NAMED).map(it -> it.job() + ": " + it.text()).toList();
      parts.add(
          "%s (%s%s)"
              .formatted(
                  Wording.count(situations.size(), "required situation"),
                  String.join("; ", named),
                  situations.size() > NAMED ? "; …" : ""));
    }
    workloads.forEach(it -> parts.add("the workload " + it));
    String time = millis == 0 ? "" : ", which may take " + Wording.lasting(wholeSeconds());
    return "No %s with a verdict tested ".formatted(unit)
        + Words.list(parts)
        + time
        + " (--faults and --workload select what must be tested)";
  }

  private long wholeSeconds() {
    return Math.ceilDiv(millis, 1_000) * 1_000_000_000;
  }
}
