package dev.assay.tools.published;

import static dev.assay.tools.detection.MarkdownTable.column;

import dev.assay.checker.verdict.Verdict;
import dev.assay.tools.detection.MarkdownTable;
import dev.assay.tools.published.Reproduction.Outcome;
import dev.assay.tools.published.Reproduction.Run;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Formats the output of {@code bugs published} as a Markdown table or as JSON. */
final class PublishedTable {
  private PublishedTable() {}

  static String text(List<Reproduction> all) {
    return MarkdownTable.of(
            List.of(
                column("bug", all.stream().map(it -> it.bug().name())),
                column("violates", all.stream().map(it -> it.bug().field("breaks"))),
                column("affected", all.stream().map(it -> it.bug().affected())),
                column(
                    "reproduced in", all.stream().map(it -> cell(it.onAffected(), Outcome.SHOWN))),
                column("fixed in", all.stream().map(it -> it.bug().fixed())),
                column("fix valid in", all.stream().map(it -> cell(it.onFixed(), Outcome.VALID)))))
        .strip();
  }

  private static String cell(List<Run> runs, Outcome wanted) {
    if (runs.isEmpty()) {
      return "not run";
    }
    return "%d of %d runs, %d s"
        .formatted(
            Reproduction.count(runs, wanted),
            runs.size(),
            Math.round(Reproduction.millis(runs) / 1000.0));
  }

  /** A bug's catalogue entry as text. */
  static String entry(PublishedBug bug) {
    String cause = bug.field("cause").replaceAll("(\\S.{0,97})(?: +|\\z)", "$1\n").indent(2);
    return "%s, present in %s, fixed in %s%n%s%s"
        .formatted(bug.name(), bug.affected(), bug.fixed(), cause, bug.field("plan").indent(4))
        .stripTrailing();
  }

  /** A bug's catalogue entry as JSON. */
  static Map<String, Object> json(PublishedBug bug) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("bug", bug.name());
    fields.put("has", bug.affected());
    fields.put("mends", bug.fixed());
    fields.put("cause", bug.field("cause"));
    fields.put("guarantee", bug.field("breaks"));
    fields.put("workload", bug.field("workload"));
    fields.put("drill", bug.field("plan").strip().replace('\n', ' '));
    return fields;
  }

  static Map<String, Object> json(Reproduction result) {
    Map<String, Object> fields = json(result.bug());
    fields.put("reproduced", result.verdict() == Verdict.VALID);
    fields.put("onHas", result.onAffected().stream().map(PublishedTable::json).toList());
    fields.put("onMends", result.onFixed().stream().map(PublishedTable::json).toList());
    return fields;
  }

  private static Map<String, Object> json(Run run) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("outcome", run.outcome().word());
    fields.put("reason", run.reason());
    fields.put("folder", run.folder());
    fields.put("millis", run.millis());
    return fields;
  }
}
