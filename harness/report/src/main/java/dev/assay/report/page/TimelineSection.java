package dev.assay.report.page;

import dev.assay.checker.judge.OperationTally;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** The choices of the timeline's filters, and the logs below it. */
record TimelineSection(PageModel model, LogsSection logs) {
  /** The number of keys suggested in the filter; any other can be typed. */
  private static final int MOST_KEYS = 200;

  List<String> kinds() {
    return model.exercised().stream().map(OperationTally::f).toList();
  }

  List<String> clients() {
    return IntStream.range(0, model.rows()).mapToObj(Integer::toString).toList();
  }

  List<String> keys() {
    return model.history().operations().stream()
        .map(operation -> operation.invocation().key())
        .filter(Objects::nonNull)
        .distinct()
        .limit(MOST_KEYS)
        .toList();
  }
}
