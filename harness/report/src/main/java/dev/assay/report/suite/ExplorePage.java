package dev.assay.report.suite;

import dev.assay.report.page.Page;
import dev.assay.report.page.VerdictBadge;
import dev.assay.report.suite.ExploreTable.Finding;
import dev.assay.report.suite.ExploreTable.Point;
import dev.assay.report.suite.ExploreTable.Related;
import dev.assay.report.suite.ExploreTable.Trial;
import dev.assay.report.suite.SuiteTable.Status;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** Writes {@code explore.html}: one file that opens from disk and needs no script. */
public record ExplorePage(ExploreTable table, Html html) {
  private static final List<String> STYLES = List.of("base", "sections", "explore", "print");
  private static final int WIDTH = 800;
  private static final int HEIGHT = 160;

  public static void write(ExploreTable table, Path file) throws IOException {
    String title = "Explore " + table.system() + " · " + Wording.title(table.overall());
    new Page(title, STYLES, new ExplorePage(table, new Html()).body()).write(file);
  }

  private String body() {
    html.masthead("explore " + table.system());
    html.leaf("a", "Coverage", "href", "#coverage").leaf("a", "Crash points", "href", "#points");
    html.close(2).open("main");
    VerdictBadge.openHeadline(html, table.overall(), Wording.title(table.overall()));
    long waived = table.findings().stream().filter(each -> each.status() == Status.WAIVED).count();
    String found = Wording.count(table.findings().size() - waived, "finding");
    html.text(" ").leaf("span", found + (waived == 0 ? "" : ", " + waived + " waived"));
    html.close().leaf("p", table.reason(), "class", "reason").close(2);
    html.open("dl", "class", "facts").fact("Took", Wording.lasting(table.millis() * 1_000_000));
    html.fact("Trials", Wording.count(table.trials().size()));
    html.fact("Crash points", Wording.count(table.points().size()));
    html.fact("Log templates", Wording.count(table.logTemplates()));
    html.fact("Role sequences", Wording.count(table.roleSequences()));
    html.fact("Seed", Long.toString(table.seed())).close();
    html.repeat("Repeat this search", table.command());
    table.notes().forEach(html::note);
    html.close();
    table.findings().forEach(this::finding);
    coverage();
    html.open("section", "id", "points").leaf("h2", "Crash points");
    html.note(
        "A crash point is a disk call in a given context: the node's role, the node's phase (such"
            + " as a leader change) and the previous call. A \"state\" is what a crash of all nodes"
            + " just before the call leaves on their disks. The other faults are injected live."
            + " \"Not reached\" means that the node did not make the call in that trial.");
    table.points().stream()
        .collect(Collectors.groupingBy(Point::phase, LinkedHashMap::new, Collectors.toList()))
        .forEach(this::phase);
    return html.close(2).finished();
  }

  private void finding(Finding finding) {
    html.open("section", "class", "finding")
        .leaf("h2", "Finding " + finding.number() + ": " + finding.name());
    evidence(finding);
    for (Related each : finding.related()) {
      html.open("div", "class", "same-cause");
      html.leaf("h3", Wording.capitalized(each.finding().title()));
      html.note(
          "Probably the same cause as finding %d, because %s."
              .formatted(finding.number(), each.why()));
      evidence(each.finding());
      html.close();
    }
    html.close();
  }

  private void evidence(Finding finding) {
    html.leaf("p", finding.reason());
    if (!finding.waiver().isEmpty()) {
      Status.WAIVED
          .badge(html.open("p"), Status.WAIVED.word())
          .text(" " + finding.waiver())
          .close();
    }
    finding.crash().forEach(line -> html.leaf("p", line));
    html.note(
        "Found after %d s, by the trial “%s”. Seen in %s; %s."
            .formatted(
                finding.foundMillis() / 1_000,
                finding.foundBy(),
                Wording.count(finding.hits(), "trial"),
                finding.state()));
    ExploreTable.OnRealTime real = finding.realTime();
    if (real != null) {
      html.open("p").leaf("b", "On real time:").text(" " + real.text() + ". ");
      if (!real.report().isEmpty()) {
        html.leaf("a", "The report of that run", "href", real.report());
      }
      html.close();
    }
    boolean live = finding.crash().isEmpty();

    if (!live) {
      html.leaf("h3", "The last disk calls before the crash");
    }
    html.open("div", "class", "schedule scroll");
    (live ? finding.schedule().lines().toList() : finding.lastCalls())
        .forEach(line -> html.leaf("div", line));
    html.close();
    if (!finding.report().isEmpty()) {
      html.open("p").leaf("a", "The report of this run", "href", finding.report()).close();
    }
    html.repeat(
        live ? "Run this fault schedule" : "Start the cluster on this data", finding.again());
  }

  private void coverage() {
    int most = Math.max(1, table.trials().isEmpty() ? 0 : table.trials().getLast().coverage());
    StringBuilder path = new StringBuilder("M0 " + HEIGHT);
    for (Trial trial : table.trials()) {
      long y = HEIGHT - (long) HEIGHT * trial.coverage() / most;
      path.append(" H").append(x(trial.endMillis())).append(" V").append(y);
    }
    html.open("section", "id", "coverage").leaf("h2", "Coverage over time");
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
    html.close(2);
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
    html.leaf(
        "summary",
        "%s: %d of %d crash points tried"
            .formatted(name, points.stream().filter(Point::hit).count(), points.size()));
    html.open("div", "class", "scroll").open("table", "class", "points");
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
