package dev.assay.tools.hunt;

import dev.assay.checker.verdict.Verdict;
import dev.assay.engine.Versions;
import dev.assay.report.page.Breadcrumbs;
import dev.assay.report.page.Page;
import dev.assay.report.page.VerdictBadge;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import dev.assay.testbed.bugs.SearchTarget;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** Writes {@code hunt.html}: one file that opens from disk. */
record HuntPage(SearchFiles hunt, Html html) {
  private static final List<String> STYLES = List.of("base", "sections", "hunt", "print");
  private static final Comparator<SearchScore> FAILURES_FIRST =
      Comparator.comparingInt((SearchScore score) -> Wording.badness(score.verdict()))
          .thenComparing(score -> score.target().name());

  /** The table of the page that a target belongs to. */
  private enum Kind {
    BUG(
        "bugs",
        "Bugs",
        "Assay must catch each of these bugs. The rate is the share of searches (one per base seed)"
            + " that caught the bug."),
    CONTROL(
        "twins",
        "Negative controls",
        "The server is correct in these runs. The rate is the share of searches that raised a false"
            + " alarm."),
    EQUIVALENT(
        "not-visible",
        "Not visible",
        "These bugs violate no guarantee, because another part of the server compensates.");

    final String id;
    final String title;
    final String caption;

    Kind(String id, String title, String caption) {
      this.id = id;
      this.title = title;
      this.caption = caption;
    }

    static Kind of(SearchTarget target) {
      return target.isControl() ? CONTROL : target.isEquivalent() ? EQUIVALENT : BUG;
    }
  }

  /** Writes the page atomically. */
  static void write(SearchFiles hunt) throws IOException {
    String title = "Seeded bugs · " + Wording.title(hunt.verdict());
    new Page(title, STYLES, new HuntPage(hunt, new Html()).body())
        .script(Page.COPYING)
        .write(hunt.page());
  }

  private String body() {
    String where = SearchMethod.on(hunt.backend()).setup().where();
    html.masthead("search for seeded bugs in " + where, Breadcrumbs.above(hunt.page()));
    List.of(Kind.values()).forEach(this::link);
    html.leaf("a", "How to read this", "href", "#reading").close(2);
    html.open("main");
    summary();
    List.of(Kind.values()).forEach(this::rows);
    reading();
    return html.close().finished();
  }

  private List<SearchScore> of(Kind kind) {
    return hunt.scores().stream()
        .filter(row -> Kind.of(row.target()) == kind)
        .sorted(FAILURES_FIRST)
        .toList();
  }

  private void link(Kind kind) {
    if (!of(kind).isEmpty()) {
      html.leaf("a", kind.title, "href", "#" + kind.id);
    }
  }

  private void summary() {
    VerdictBadge.openHeadline(html, hunt.verdict(), word(hunt.verdict()));
    String clean = good(Kind.CONTROL) + " negative controls clean";
    html.text(" ").leaf("span", good(Kind.BUG) + " bugs caught, " + clean).close();
    html.leaf("p", failures(), "class", "reason").close(2);
    html.open("dl", "class", "facts");
    html.fact("Bugs caught", good(Kind.BUG));
    html.fact("Controls clean", good(Kind.CONTROL));
    html.fact("Not visible", Long.toString(of(Kind.EQUIVALENT).size()));
    html.fact("Runs", Wording.count(hunt.runs()));
    html.fact("Took", Wording.lasting(hunt.millis() * 1_000_000));
    html.fact("Seed", Long.toString(hunt.seed()));
    html.close().repeat("Repeat this search", hunt.command()).close();
  }

  private String good(Kind kind) {
    List<SearchScore> rows = of(kind);
    long good = rows.stream().filter(row -> row.verdict() == Verdict.VALID).count();
    return good + " of " + rows.size();
  }

  private String failures() {
    List<String> bad =
        hunt.scores().stream()
            .filter(row -> row.verdict() != Verdict.VALID)
            .sorted(FAILURES_FIRST)
            .map(row -> row.target().name() + " (" + row.outcome().word() + ")")
            .toList();
    return bad.isEmpty()
        ? "Every verdict is based on run histories alone, without access to the server's internal"
            + " state."
        : "Unexpected results: " + String.join(", ", bad) + ".";
  }

  private void rows(Kind kind) {
    List<SearchScore> rows = of(kind);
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

  private void row(SearchScore row) {
    html.open("tr").open("th", "scope", "row").leaf("div", row.target().name(), "class", "value");
    html.leaf("p", row.target().about().change(), "class", "about");
    if (row.target().isEquivalent()) {
      html.leaf("p", row.target().equivalent(), "class", "why");
    }
    details(row);
    html.close().open("td");
    html.badge(row.verdict().word(), Wording.mark(row.verdict()), row.outcome().word());
    html.close().open("td").open("ul", "class", "seen");
    row.seen().forEach(anomaly -> html.leaf("li", anomaly));
    html.close(2).open("td").open("ul", "class", "seen");
    row.searches()
        .forEach(one -> html.leaf("li", one.text(), "class", one.outcome().verdict().word()));
    html.close(2).number(Math.round(row.rate() * 100) + " %").close();
  }

  private void details(SearchScore row) {
    html.open("details");
    if (row.verdict() != Verdict.VALID) {
      html.with("open", "open");
    }
    html.leaf("summary", "Search details").open("dl", "class", "figures");
    row.facts().forEach(html::fact);
    for (BugSearch one : row.searches()) {
      if (!one.reason().isEmpty()) {
        html.fact("Base seed " + one.base(), Wording.shortened(one.reason(), 400));
      }
      if (!one.replay().isEmpty()) {
        html.open("div").leaf("dt", "Repeat this run").open("dd");
        html.command(one.replay()).close(2);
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
    html.fact("Started", hunt.began().toString());
    html.fact("Base seeds", String.join(", ", hunt.bases().stream().map(String::valueOf).toList()));
    html.versions(new TreeMap<>(Versions.all()))
        .close()
        .open("p", "class", "note")
        .text("Related files: ");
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
