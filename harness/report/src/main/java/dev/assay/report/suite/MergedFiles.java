package dev.assay.report.suite;

import dev.assay.checker.verdict.Verdict;
import dev.assay.report.page.Breadcrumbs;
import dev.assay.report.page.Page;
import dev.assay.report.page.VerdictBadge;
import dev.assay.report.text.Html;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Writes the page and the {@code junit.xml} of a sharded command. */
public record MergedFiles(MergedParts merged, Path folder, Html html) {
  public static final String PAGE = "merged.html";
  private static final List<String> STYLES = List.of("base", "sections", "suite", "print");

  public static void write(MergedParts merged, Path folder) throws IOException {
    MergedFiles files = new MergedFiles(merged, folder, new Html());
    String title = "Merged parts · " + Wording.title(merged.verdict());
    new Page(title, STYLES, files.body()).script(Page.COPYING).write(folder.resolve(PAGE));
    merged.list().writeJUnit(folder.resolve("junit.xml"));
  }

  private String body() {
    Verdict verdict = merged.verdict();
    html.masthead("merged parts", Breadcrumbs.above(folder.resolve(PAGE)));
    html.leaf("a", "Results", "href", "#results");
    html.leaf("a", "Parts", "href", "#parts").close(2).open("main");
    VerdictBadge.openHeadline(html, verdict, Wording.title(verdict));
    html.text(" " + merged.reason()).close(3);
    html.repeat("Repeat all parts", merged.command()).close();
    html.open("section", "id", "results").leaf("h2", "Results");
    new CaseTable(folder.resolve(PAGE), html).write("Name", "Details", merged.cases());
    html.close().open("section", "id", "parts").leaf("h2", "Parts").open("table");
    html.headings("Part", "Done", "Started", "Took", "Exit code");
    merged.parts().values().forEach(this::row);
    return html.close(4).finished();
  }

  private void row(Part part) {
    html.open("tr").leaf("th", Integer.toString(part.index()), "scope", "row");
    html.leaf("td", Wording.count(part.done()) + " of " + Wording.count(part.planned()));
    html.leaf("td", part.began()).leaf("td", Wording.lasting(part.millis() * 1_000_000));
    html.leaf("td", part.finished() ? Integer.toString(part.exitCode()) : "unfinished").close();
  }
}
