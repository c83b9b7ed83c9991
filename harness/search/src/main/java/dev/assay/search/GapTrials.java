package dev.assay.search;

import dev.assay.report.suite.Status;
import dev.assay.report.text.Wording;
import dev.assay.search.trial.Outcome;
import java.util.Optional;

/** Counts the trials whose failure a gap of virtual time could explain. They are no findings. */
final class GapTrials {
  /** If so many trials have ended like this, and none has had a verdict, the search ends. */
  private static final int MOST_WITHOUT_VERDICT = 6;

  private int count;
  private boolean anyVerdict;
  private String first = "";

  void add(Outcome outcome) {
    if (outcome.status() != Status.UNKNOWN) {
      anyVerdict |= outcome.status() != Status.ERROR;
    } else if (outcome.has(Outcome.Doubt.GAP) && count++ == 0) {
      first = outcome.reason();
    }
  }

  /** Whether the gaps leave nothing to search. */
  boolean preventSearch() {
    return !anyVerdict && count >= MOST_WITHOUT_VERDICT;
  }

  Optional<String> note() {
    return count == 0
        ? Optional.empty()
        : Optional.of(
            "The emulation left %s without a verdict. The first: %s"
                .formatted(Wording.count(count, "trial"), first));
  }
}
