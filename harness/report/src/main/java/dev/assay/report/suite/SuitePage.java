package dev.assay.report.suite;

import dev.assay.checker.verdict.Guarantee;
import dev.assay.report.history.PlainWords;
import dev.assay.report.page.Page;
import dev.assay.report.text.Templates;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes {@code suite.html}: the failures by their probable cause, and then all other runs. */
public record SuitePage(SuiteTable table, Path file) {
  private static final List<String> STYLES =
      List.of("base", "sections", "suite", "scorecard", "print");

  /** Writes the page atomically. */
  public static void write(SuiteTable table, Path file) throws IOException {
    String title = "Suite · " + Wording.title(table.verdict());
    String body = Templates.REPORT.render("suite/suite.jte", new SuitePage(table, file));
    new Page(title, STYLES, body).script(Page.COPYING).write(file);
  }

  List<Case> others() {
    return table.rows().stream().filter(row -> !failed(row)).toList();
  }

  private static boolean failed(Case row) {
    return row.status() == Status.INVALID && !row.run().violations().isEmpty();
  }

  Map<String, List<Case>> causes() {
    Map<String, List<Case>> causes = new LinkedHashMap<>();
    for (Case row : table.rows().stream().filter(SuitePage::failed).toList()) {
      Guarantee first = row.run().violations().getFirst();
      String where = table.scorecard().columns().size() > 1 ? " on " + row.run().system() : "";
      String cause = PlainWords.ofCause(first.name(), first.anomaly()) + where;
      causes.computeIfAbsent(cause, _ -> new ArrayList<>()).add(row);
    }
    return causes;
  }

  String headline(int causes) {
    return switch (table.verdict()) {
      case INVALID ->
          Wording.count(table.count(Status.INVALID), "run")
              + " violated a guarantee"
              + (table.count(Status.INVALID) > 1
                  ? ", with " + Wording.count(causes, "probable cause")
                  : "");
      case VALID ->
          table.count(Status.WAIVED) == 0
              ? "all guarantees held in "
                  + (table.count(Status.LEFT_OUT) == 0 ? "every run" : "every run with a verdict")
              : "all violations are waived";
      case UNKNOWN -> "no violation was found, but the suite is inconclusive";
    };
  }
}
