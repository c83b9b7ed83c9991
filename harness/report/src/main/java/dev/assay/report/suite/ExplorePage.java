package dev.assay.report.suite;

import dev.assay.core.run.RunFiles;
import dev.assay.report.history.PlainWords;
import dev.assay.report.page.Breadcrumbs;
import dev.assay.report.page.MessageDiagram;
import dev.assay.report.page.Page;
import dev.assay.report.page.VerdictBadge;
import dev.assay.report.suite.SearchSummary.Finding;
import dev.assay.report.suite.SearchSummary.Point;
import dev.assay.report.suite.SearchSummary.Related;
import dev.assay.report.suite.SearchSummary.Trial;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Writes {@code explore.html}: one file that opens from disk. It begins with the findings, or else
 * with what the search has reached.
 */
public final class ExplorePage {
  private static final List<String> STYLES =
      List.of("base", "sections", "message-diagram", "explore", "print");
  private static final List<String> SCRIPTS =
      List.of("helpers", "copy", "message-diagram", "explore");

  /** Further findings only link to their reports, so that the page stays small. */
  private static final int MOST_DIAGRAMS = 5;

  private static final int WIDTH = 800;
  private static final int HEIGHT = 160;

  private final SearchSummary table;
  private final Path file;
  private final Html html = new Html();

  /** The data of each diagram, by its id. */
  private final Map<String, String> diagrams = new LinkedHashMap<>();

  private ExplorePage(SearchSummary table, Path file) {
    this.table = table;
    this.file = file;
  }

  /**
   * Of the findings' runs, which are relative to the page, it reads only the diagrams' excerpts.
   */
  public static void write(SearchSummary table, Path file) throws IOException {
    String title = "Explore " + table.system() + " · " + Wording.title(table.overall());
    ExplorePage content = new ExplorePage(table, file);
    Page page = new Page(title, STYLES, content.body());
    content.diagrams.forEach((id, data) -> page.data("text/plain", id, data));
    page.script(content.diagrams.isEmpty() ? Page.COPYING : SCRIPTS).write(file);
  }

  private String body() {
    List<Finding> open = table.findings().stream().filter(each -> !isWaived(each)).toList();
    List<Finding> waived = table.findings().stream().filter(ExplorePage::isWaived).toList();
    html.masthead("search of " + table.system(), Breadcrumbs.above(file)).close(2).open("main");
    headline(open.size(), waived.size());
    if (open.isEmpty()) {
      html.open("section", "id", "reached").leaf("h2", "What the search reached");
      reached();
      html.close();
    }
    open.forEach(this::finding);
    waived.forEach(this::finding);
    unfinished();
    html.open("section", "id", "search").leaf("h2", "The search");
    html.repeat("Repeat this search", table.command());
    table.notes().forEach(html::note);
    if (!open.isEmpty()) {
      folded("What the search reached", this::reached);
    }
    folded("Trials and coverage", this::counts);
    if (!table.points().isEmpty()) {
      folded("Crash points", this::points);
    }
    return html.close(2).finished();
  }

  private void unfinished() {
    if (!table.failures().isEmpty()) {
      html.open("section", "id", "errors").leaf("h2", "Trials that ended in an error");
      for (SearchSummary.Failure each : table.failures()) {
        html.leaf("p", each.text());
        html.repeat("Repeat the first", each.again());
        folded("Its stack trace", () -> lines(each.stack().lines().toList()));
      }
      html.close();
    }
    if (!table.undone().isEmpty()) {
      html.open("section", "id", "undone").leaf("h2", "Left undone");
      table.undone().forEach(each -> html.repeat(Wording.capitalized(each.what()), each.command()));
      html.close();
    }
  }

  private void lines(List<String> lines) {
    html.open("div", "class", "schedule scroll");
    lines.forEach(line -> html.leaf("div", line));
    html.close();
  }

  private static boolean isWaived(Finding finding) {
    return finding.status() == Status.WAIVED;
  }

  private void folded(String title, Runnable content) {
    html.open("details").leaf("summary", title);
    content.run();
    html.close();
  }

  private void headline(int open, int waived) {
    VerdictBadge.openHeadline(html, table.overall(), Wording.title(table.overall()));
    String found = open == 0 ? "no finding" : Wording.count(open, "finding");
    String besides = waived == 0 ? "" : ", besides " + waived + " waived,";
    String time = table.millis() == 0 ? "" : " in " + lasting(table.millis());
    String result = table.trials().isEmpty() ? "no trial finished" : found + besides;
    html.text(" ").leaf("span", result + time).close();
    boolean early = table.interrupted() || table.reached().end() != SearchSummary.End.TIME;
    if (open == 0 || early || !table.failures().isEmpty()) {
      html.leaf("p", table.reason(), "class", "reason");
    }
    html.close(3);
  }

  private static String lasting(long millis) {
    return Wording.lasting(millis * 1_000_000);
  }

  private void reached() {
    html.open("div").open("table", "class", "reached stacked");
    html.headings("What", "Result", "How to reach the rest, and notes");
    for (ReachedRows.Row row : table.rows().withWorkloads()) {
      html.open("tr").open("th", "scope", "row");
      switch (row.extent()) {
        case ALL -> html.badge("valid", "✓", row.what());
        case SOME -> html.badge("unknown", "◐", row.what());
        case NONE -> html.badge("unknown", "○", row.what());
      }
      html.close().leaf("td", row.result()).open("td").command(row.advice(), "class", "advice");
      row.details().forEach(html::note);
      html.close(2);
    }
    html.close(3);
  }

  private void finding(Finding finding) {
    html.open("section", "class", "finding", "id", "finding-" + finding.number())
        .leaf("h2", heading(finding));
    evidence(finding, true);
    for (Related each : finding.related()) {
      html.open("details", "class", "same-cause");
      html.leaf("summary", heading(each.finding()));
      html.note(
          "Probably the same cause as finding %d, because %s."
              .formatted(finding.number(), each.why()));
      evidence(each.finding(), false);
      html.close();
    }
    html.close();
  }

  private String heading(Finding finding) {
    return "Finding %d: %s%s"
        .formatted(
            finding.number(), PlainWords.ofFinding(finding.name()), table.distinction(finding));
  }

  private RunFiles run(Finding finding) {
    return new RunFiles(file.resolveSibling(finding.report()).resolveSibling(""));
  }

  private void evidence(Finding finding, boolean withDiagram) {
    html.open("p", "class", "broke").leaf("span", finding.name(), "class", "tag").text(" ");
    html.text(finding.reason()).close();
    if (!finding.exit().isEmpty()) {
      lines(finding.exit());
    }
    if (!finding.waiver().isEmpty()) {
      Status.WAIVED
          .badge(html.open("p"), Status.WAIVED.word())
          .text(" " + finding.waiver())
          .close();
    }
    steps(finding);
    if (withDiagram) {
      diagram(finding);
    }
    boolean live = finding.crash().isEmpty();
    html.repeat(live ? "Replay" : "Start the cluster on this data", finding.again());
    origin(finding);
    folded(
        live ? "The fault schedule, with Assay's waits" : "The last disk calls before the crash",
        () -> lines(live ? finding.schedule().lines().toList() : finding.lastCalls()));
  }

  private void steps(Finding finding) {
    if (!finding.steps().isEmpty()) {
      html.open("ol", "class", "finding-steps");
      finding.steps().forEach(step -> html.leaf("li", step));
      html.close();
    }
    (finding.steps().isEmpty() ? finding.crash() : finding.notes()).forEach(html::note);
  }

  private void diagram(Finding finding) {
    if (finding.report().isEmpty() || diagrams.size() == MOST_DIAGRAMS) {
      return;
    }
    MessageDiagram.readExcerpt(run(finding))
        .ifPresent(data -> {
          String id = MessageDiagram.ID + "-" + finding.number();
          diagrams.put(id, data);
          MessageDiagram.frame(html, id);
        });
  }

  private void origin(Finding finding) {
    html.open("p", "class", "note");
    html.text("Found after " + lasting(finding.foundMillis()) + "; " + finding.state() + ". ");
    if (!finding.report().isEmpty()) {
      // The run may have further violations, of which its report puts the earliest first.
      String link = Page.link(finding.report()) + "#" + Page.anchor(finding.symptom().guarantee());
      html.leaf("a", "The full report of this run", "href", link);
    }
    html.close();
    SearchSummary.OnRealTime real = finding.realTime();
    if (real != null) {
      html.open("p", "class", "note").text("On real time: " + real.text() + ". ");
      if (!real.report().isEmpty()) {
        html.leaf("a", "The report of that run", "href", Page.link(real.report()));
      }
      html.close();
    }
  }

  private void counts() {
    if (table.findings().stream().anyMatch(each -> !isWaived(each))) {
      html.note(table.reason());
    }
    html.open("dl", "class", "facts").fact("Trials", Wording.count(table.trials().size()));
    html.fact("Log templates", Wording.count(table.logTemplates()));
    html.fact("Role sequences", Wording.count(table.roleSequences()));
    html.fact("Seed", Long.toString(table.seed())).close();
    sources();
    for (Finding each : table.everyFinding()) {
      html.note(
          "Finding %d was first seen in the trial “%s”, and in %s in all."
              .formatted(each.number(), each.foundBy(), Wording.count(each.hits(), "trial")));
    }
    coverage();
  }

  private void sources() {
    if (table.reached().sources().isEmpty()) {
      return;
    }
    html.open("table", "class", "sources").headings("Source", "Trials", "Time", "Findings");
    for (SearchSummary.Source each : table.reached().sources()) {
      html.open("tr")
          .leaf("td", SearchSummary.Source.plain(each.name()))
          .number(Wording.count(each.trials()));
      html.number(each.millis() == 0 ? "" : lasting(each.millis()));
      html.number(Wording.count(each.findings())).close();
    }
    html.close(2);
  }

  private void points() {
    html.note(
        "A crash point is a disk call in a given context: the node's role, the node's phase (such"
            + " as a leader change) and the previous call. A \"state\" is what a crash of all nodes"
            + " just before the call leaves on their disks. The other faults are injected live."
            + " \"Not reached\" means that the node did not make the call in that trial.");
    table.points().stream()
        .collect(Collectors.groupingBy(Point::phase, LinkedHashMap::new, Collectors.toList()))
        .forEach(this::phase);
  }

  private void coverage() {
    int most = Math.max(1, table.trials().isEmpty() ? 0 : table.trials().getLast().coverage());
    StringBuilder path = new StringBuilder("M0 " + HEIGHT);
    for (Trial trial : table.trials()) {
      long y = HEIGHT - (long) HEIGHT * trial.coverage() / most;
      path.append(" H").append(x(trial.endMillis())).append(" V").append(y);
    }
    html.note(
        "Coverage is the number of crash points, kinds of log line (log templates) and sequences of"
            + " leaders (role sequences) seen so far. A dashed line marks the time of a finding.");
    html.open(
        "svg", "class", "coverage", "viewBox", "-50 -14 %d %d".formatted(WIDTH + 70, HEIGHT + 40));
    html.with("role", "img", "aria-label", "Coverage grew to " + most);
    html.open("path", "class", "axis", "d", "M0 0 V" + HEIGHT + " H" + WIDTH).close();
    html.open("path", "class", "growth", "d", path.toString()).close();
    for (Finding finding : table.findings()) {
      html.open("path", "class", "found", "d", "M" + x(finding.foundMillis()) + " 0 V" + HEIGHT)
          .close();
      label("" + finding.number(), x(finding.foundMillis()) + 3, -3);
    }
    label("" + most, -6, 8);
    label("0", -6, HEIGHT);
    label(table.millis() / 1_000 + " s", WIDTH, HEIGHT + 18);
    html.close();
  }

  private long x(long millis) {
    return WIDTH * millis / Math.max(1, table.millis());
  }

  private void label(String text, long x, long y) {
    html.leaf("text", text, "x", "" + x, "y", "" + y, "text-anchor", "end");
  }

  private void phase(String name, List<Point> points) {
    html.open("details");
    if (points.stream().anyMatch(point -> point.tried().containsValue(Status.INVALID))) {
      html.with("open", "open");
    }
    long hit = points.stream().filter(Point::hit).count();
    html.leaf("summary", name + ": " + Wording.share(hit, points.size()) + " tested");
    html.open("div").open("table", "class", "points stacked");
    html.headings("Role", "Point", "Previous call", "Faults tried");
    for (Point point : points) {
      html.open("tr").leaf("td", point.role()).open("td");
      html.value(point.event().isEmpty() ? "(end of the phase)" : point.event());
      html.close().open("td").value(point.previous()).close().open("td");
      point.tried().forEach(this::tried);
      html.close(2);
    }
    html.close(4);
  }

  private void tried(String fault, Status status) {
    status.badge(html, fault + (status == Status.NOT_RUN ? " (not reached)" : "")).text(" ");
  }
}
