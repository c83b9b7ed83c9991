package dev.assay.tools.hunt;

import dev.assay.checker.verdict.Verdict;
import dev.assay.report.page.Breadcrumbs;
import dev.assay.report.page.Page;
import dev.assay.report.page.VerdictBadge;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import dev.assay.tools.hunt.HuntTable.Kind;
import dev.assay.tools.hunt.HuntTable.Row;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** Writes {@code hunt.html}: one file that opens from disk. */
public record HuntPage(HuntTable table, Path file, Html html) {
  private static final List<String> STYLES = List.of("base", "sections", "hunt", "print");
  private static final Comparator<Row> FAILURES_FIRST =
      Comparator.comparingInt((Row row) -> Wording.badness(row.verdict())).thenComparing(Row::name);

  /** Writes the page atomically. */
  public static void write(HuntTable table, Path file) throws IOException {
    String title = "Seeded bugs · " + Wording.title(table.verdict());
    new Page(title, STYLES, new HuntPage(table, file, new Html()).body())
        .script(Page.COPYING)
        .write(file);
  }

  private String body() {
    html.masthead("search for seeded bugs in " + table.where(), Breadcrumbs.above(file));
    List.of(Kind.values()).forEach(this::link);
    html.leaf("a", "How to read this", "href", "#reading").close(2);
    html.open("main");
    summary();
    List.of(Kind.values()).forEach(this::rows);
    reading();
    return html.close().finished();
  }

  private List<Row> of(Kind kind) {
    return table.rows().stream().filter(row -> row.kind() == kind).sorted(FAILURES_FIRST).toList();
  }

  private void link(Kind kind) {
    if (!of(kind).isEmpty()) {
      html.leaf("a", kind.title, "href", "#" + kind.id);
    }
  }

  private void summary() {
    VerdictBadge.openHeadline(html, table.verdict(), word(table.verdict()));
    String clean = good(Kind.TWIN) + " negative controls clean";
    html.text(" ").leaf("span", good(Kind.BUG) + " bugs caught, " + clean).close();
    html.leaf("p", failures(), "class", "reason").close(2);
    html.open("dl", "class", "facts");
    html.fact("Bugs caught", good(Kind.BUG));
    html.fact("Controls clean", good(Kind.TWIN));
    html.fact("Not visible", Long.toString(of(Kind.EQUIVALENT).size()));
    html.fact("Runs", Wording.count(table.runs()));
    html.fact("Took", Wording.lasting(table.millis() * 1_000_000));
    html.fact("Seed", Long.toString(table.seed()));
    html.close().repeat("Repeat this search", table.command()).close();
  }

  private String good(Kind kind) {
    List<Row> rows = of(kind);
    long good = rows.stream().filter(row -> row.verdict() == Verdict.VALID).count();
    return good + " of " + rows.size();
  }

  private String failures() {
    List<String> bad =
        table.rows().stream()
            .filter(row -> row.verdict() != Verdict.VALID)
            .sorted(FAILURES_FIRST)
            .map(row -> row.name() + " (" + row.word() + ")")
            .toList();
    return bad.isEmpty()
        ? "Every verdict is based on run histories alone, without access to the server's internal"
            + " state."
        : "Unexpected results: " + String.join(", ", bad) + ".";
  }

  private void rows(Kind kind) {
    List<Row> rows = of(kind);
    if (rows.isEmpty()) {
      return;
    }
    html.open("section", "id", kind.id).leaf("h2", kind.title);
    html.note(kind.caption);
    html.open("div").open("table", "class", "hunt stacked");
    html.headings("Name", "Outcome", "Anomalies seen", "Per base seed", "Rate");
    rows.forEach(this::row);
    html.close(4);
  }

  private void row(Row row) {
    html.open("tr").open("th", "scope", "row").leaf("div", row.name(), "class", "value");
    html.leaf("p", row.about(), "class", "about");
    if (!row.why().isEmpty()) {
      html.leaf("p", row.why(), "class", "why");
    }
    details(row);
    html.close().open("td");
    html.badge(row.verdict().word(), Wording.mark(row.verdict()), row.word());
    html.close().open("td").open("ul", "class", "seen");
    row.seen().forEach(anomaly -> html.leaf("li", anomaly));
    html.close(2).open("td").open("ul", "class", "seen");
    row.tries().forEach(one -> html.leaf("li", one.text(), "class", one.verdict().word()));
    html.close(2).number(Math.round(row.rate() * 100) + " %").close();
  }

  private void details(Row row) {
    html.open("details");
    if (row.verdict() != Verdict.VALID) {
      html.with("open", "open");
    }
    html.leaf("summary", "Search details").open("dl", "class", "figures");
    row.facts().forEach(html::fact);
    for (HuntTable.Try one : row.tries()) {
      if (!one.reason().isEmpty()) {
        html.fact("Base seed " + one.base(), Wording.shortened(one.reason(), 400));
      }
      if (!one.command().isEmpty()) {
        html.open("div").leaf("dt", "Repeat this run").open("dd");
        html.command(one.command()).close(2);
      }
    }
    html.close(2);
  }

  private void reading() {
    html.open("section", "id", "reading").leaf("h2", "How to read this");
    html.leaf(
        "p",
        "A seeded bug is a defect, known from a real system, that can be enabled in the reference"
            + " server. A search starts from a base seed, and tries one seed after another until a"
            + " run is invalid or the bug's budget of runs is used up. The bug counts as caught if"
            + " the invalid run shows an anomaly that the bug is expected to cause, and is no"
            + " longer invalid with the bug switched off. A negative control is a scenario in which"
            + " the server behaves unusually but correctly, so an invalid run is a false alarm. A"
            + " bug is listed as “not visible” if other parts of the server compensate for it, so"
            + " its runs must not be invalid either.");
    html.open("dl", "class", "details");
    html.fact("Started", table.began());
    html.fact(
        "Base seeds", String.join(", ", table.bases().stream().map(String::valueOf).toList()));
    html.versions(table.versions()).close().open("p", "class", "note").text("Related files: ");
    html.leaf("a", "hunt.json", "href", "hunt.json").close(2);
  }

  private static String word(Verdict verdict) {
    return switch (verdict) {
      case VALID -> "Passed";
      case INVALID -> "Failed";
      case UNKNOWN -> "Not finished";
    };
  }
}
