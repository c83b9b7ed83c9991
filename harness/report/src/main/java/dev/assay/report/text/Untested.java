package dev.assay.report.text;

import dev.assay.checker.situation.RunSample;
import dev.assay.checker.situation.Situation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.List;

/** What a valid run has not tested. It stands right below the verdict. */
public record Untested(List<String> guarantees, List<String> situations) {
  private static final int NAMED = 3;

  /** Empty unless the verdict is valid. */
  public static Untested of(Verdict verdict, List<Guarantee> guarantees, RunSample sample) {
    return verdict != Verdict.VALID
        ? new Untested(List.of(), List.of())
        : new Untested(
            guarantees.stream().filter(Guarantee::untested).map(Guarantee::name).toList(),
            sample.missed().stream().map(Situation::text).toList());
  }

  /** Up to two lines, without full stops. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    if (!guarantees.isEmpty()) {
      lines.add("not tested: " + String.join(", ", guarantees));
    }
    if (!situations.isEmpty()) {
      int more = situations.size() - NAMED;
      lines.add(
          "not reached, but required in a suite: "
              + String.join("; ", situations.stream().limit(NAMED).toList())
              + (more > 0 ? "; and " + more + " more" : ""));
    }
    return lines;
  }
}
