package dev.assay.report.suite;

import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.report.history.PlainWords;
import dev.assay.report.page.Breadcrumbs;
import dev.assay.report.page.Page;
import dev.assay.report.page.VerdictBadge;
import dev.assay.report.suite.SuiteTable.Kind;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Writes {@code suite.html}: the failures by their probable cause, and then all other runs. */
public record SuitePage(SuiteTable table, Path file, Html html) {
  private static final List<String> STYLES = List.of("base", "sections", "suite", "print");

  /** Writes the page atomically. */
  public static void write(SuiteTable table, Path file) throws IOException {
    String title = "Suite · " + Wording.title(table.verdict());
    String body = new SuitePage(table, file, new Html()).body();
    new Page(title, STYLES, body).script(Page.COPYING).write(file);
  }

  private String body() {
    html.masthead("suite, " + table.subject(), Breadcrumbs.above(file));
    html.leaf("a", "Runs", "href", "#runs").leaf("a", "Faults", "href", "#faults");
    html.leaf("a", "How to read this", "href", "#reading").close(2);
    html.open("main");
    Map<String, List<Case>> causes = causes();
    summary(causes.size());
    causes.forEach(this::failures);
    html.open("section", "id", "runs").leaf("h2", causes.isEmpty() ? "Runs" : "The other runs");
    runs(table.rows().stream().filter(row -> !failed(row)).toList());
    html.close();
    faults();
    reading();
    return html.close().finished();
  }

  private static boolean failed(Case row) {
    return row.status() == Status.INVALID && !row.run().violations().isEmpty();
  }

  private Map<String, List<Case>> causes() {
    Map<String, List<Case>> causes = new LinkedHashMap<>();
    for (Case row : table.rows().stream().filter(SuitePage::failed).toList()) {
      Guarantee first = row.run().violations().getFirst();
      String cause = PlainWords.ofCause(first.name(), first.anomaly());
      causes.computeIfAbsent(cause, _ -> new ArrayList<>()).add(row);
    }
    return causes;
  }

  private void summary(int causes) {
    VerdictBadge.openHeadline(html, table.verdict(), Wording.title(table.verdict()));
    html.text(" ").leaf("span", headline(causes)).close();
    if (table.verdict() == Verdict.UNKNOWN) {
      html.leaf("p", table.reason(), "class", "reason");
    }
    html.close(2).open("dl", "class", "facts");
    for (Status status : Status.values()) {
      if (table.count(status) > 0) {
        html.fact(Wording.capitalized(status.word()), Wording.count(table.count(status)));
      }
    }
    int proven = table.kinds().size() - table.notProven().size();
    html.fact("Fault kinds proven", proven + " of " + table.kinds().size());
    html.fact("Took", Wording.lasting(table.millis() * 1_000_000));
    html.fact("Time budget", table.budget());
    html.fact("Seed", Long.toString(table.seed()));
    html.close().repeat("Repeat this suite", table.command()).close();
  }

  private String headline(int causes) {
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
                  + (table.count(Status.LEFT_OUT) == 0
                      ? "every run"
                      : "the runs that fit into the budget")
              : "all violations are waived";
      case UNKNOWN -> "no violation was found, but the suite is inconclusive";
    };
  }

  private void failures(String cause, List<Case> rows) {
    html.open("section", "class", "cause").leaf("h2", Wording.capitalized(cause));
    runs(rows);
    html.close();
  }

  private void runs(List<Case> rows) {
    new CaseTable(file, html).write("Workload and faults", "Run", rows);
  }

  private void faults() {
    html.open("section", "id", "faults").leaf("h2", "Faults");
    html.leaf(
        "p",
        table.kinds().isEmpty()
            ? "No fault was requested."
            : "In how many of the runs that requested a kind it was proven to take effect:");
    html.open("ul", "class", "kinds");
    for (Kind kind : table.kinds()) {
      html.open("li", "class", kind.proven() == 0 ? "lacking" : "proven").text(kind.word() + " ");
      html.leaf("b", kind.proven() + "/" + kind.asked()).close();
    }
    html.close();
    if (table.verdict() != Verdict.UNKNOWN) {
      html.note(table.reason());
    }
    table.notes().forEach(html::note);
    html.close();
  }

  private void reading() {
    html.open("section", "id", "reading").leaf("h2", "How to read this");
    html.leaf(
        "p",
        "Each run tests one workload under a set of fault kinds. Invalid: the run violated a"
            + " guarantee, and its report has the counterexample. Unknown: no violation was found,"
            + " but too little was exercised or a check was cut short. Not run: the run did not fit"
            + " into the time budget, or the suite was cancelled. Left out: likewise, but the suite"
            + " had chosen that run itself, and another seed selects others. Error: the harness or"
            + " the machine failed, which implies nothing about the system under test. Waived: the"
            + " run violated only guarantees listed in the waiver file. The suite is valid if every"
            + " run is valid, waived or left out, and every fault kind was proven to be in effect"
            + " at least once.");
    html.open("dl", "class", "details").fact("Started", table.began()).versions(table.versions());
    html.close().related(List.of("suite.json", "suite.md", "junit.xml"));
    html.close();
  }
}
