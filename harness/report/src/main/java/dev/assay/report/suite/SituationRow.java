package dev.assay.report.suite;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A situation that a suite or a search could reach, as in {@code suite.json} and {@code
 * explore.json}.
 *
 * @param required whether a valid verdict needs it
 * @param count how often the runs with a verdict have reached it
 * @param missed why the latest run that was aimed at it did not; empty if there was none
 * @param reports links to the pages of the first runs that reached it, if those are kept
 */
public record SituationRow(
    String id,
    String job,
    String text,
    boolean required,
    long count,
    String missed,
    List<String> reports) {
  /** In the order of the rows. */
  static Map<String, List<SituationRow>> byJob(List<SituationRow> rows) {
    return rows.stream()
        .collect(Collectors.groupingBy(SituationRow::job, LinkedHashMap::new, Collectors.toList()));
  }

  /** The same row among those of other systems. */
  public SituationRow on(String system) {
    return new SituationRow(id, job + " on " + system, text, required, count, missed, reports);
  }
}
