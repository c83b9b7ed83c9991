package dev.assay.report.suite;

import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunFiles;
import dev.assay.report.page.Breadcrumbs;
import dev.assay.report.page.Page;
import dev.assay.report.page.VerdictBadge;
import dev.assay.report.text.Html;
import dev.assay.report.text.JUnitFile;
import dev.assay.report.text.JUnitFile.Problem;
import dev.assay.report.text.Names;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Writes the page and the {@code junit.xml} of a sharded command. */
public record MergedFiles(MergedParts merged, List<GroupedCase> cases, Path folder, Html html) {
  public static final String PAGE = "merged.html";
  private static final List<String> STYLES = List.of("base", "sections", "suite", "print");

  public static void write(MergedParts merged, Path folder) throws IOException {
    MergedFiles files = new MergedFiles(merged, merged.cases(), folder, new Html());
    String title = "Merged parts · " + Wording.title(merged.verdict());
    new Page(title, STYLES, files.body()).script(Page.COPYING).write(folder.resolve(PAGE));
    files.junit(folder.resolve("junit.xml"));
  }

  private String body() {
    Verdict verdict = merged.verdict();
    html.masthead("merged parts", Breadcrumbs.above(folder.resolve(PAGE)));
    html.leaf("a", "Results", "href", "#results");
    html.leaf("a", "Parts", "href", "#parts").close(2).open("main");
    VerdictBadge.openHeadline(html, verdict, Wording.title(verdict));
    html.text(" " + merged.reason()).close(3);
    html.repeat("Repeat all parts", merged.command()).close();
    html.open("section", "id", "results").leaf("h2", "Results").open("table", "class", "runs");
    html.headings("Outcome", "Name", "Result", "Details");
    cases.forEach(this::row);
    html.close(3).open("section", "id", "parts").leaf("h2", "Parts").open("table");
    html.headings("Part", "Done", "Started", "Took", "Exit code");
    merged.parts().values().forEach(this::row);
    return html.close(4).finished();
  }

  private void row(GroupedCase group) {
    Part.Case one = group.lead();
    one.status().badge(html.open("tr").open("td"), one.status().word()).close();
    html.leaf("th", one.name(), "scope", "row").open("td", "class", "found").leaf("p", reason(one));
    if (!MergedParts.passed(one) && !one.again().isEmpty()) {
      html.open("details").leaf("summary", "Repeat it").repeat("", one.again()).close();
    }
    for (GroupedCase.Member each : group.related()) {
      html.open("details").leaf("summary", each.sentence());
      html.open("p").text(reason(each.finding()) + " ");
      link(each.finding());
      html.close().command(each.finding().again()).close();
    }
    html.close().open("td", "class", "links");
    link(one);
    html.close(2);
  }

  private String reason(Part.Case one) {
    return Names.of(new RunFiles(folder.resolve(one.report()).resolveSibling(""))).in(one.reason());
  }

  private void link(Part.Case one) {
    if (!one.report().isEmpty()) {
      html.leaf("a", "report", "href", Page.link(one.report()));
    }
  }

  private void row(Part part) {
    html.open("tr").leaf("th", Integer.toString(part.index()), "scope", "row");
    html.leaf("td", Wording.count(part.done()) + " of " + Wording.count(part.planned()));
    html.leaf("td", part.began()).leaf("td", Wording.lasting(part.millis() * 1_000_000));
    html.leaf("td", part.finished() ? Integer.toString(part.exitCode()) : "unfinished").close();
  }

  private void junit(Path junitXml) throws IOException {
    JUnitFile file = new JUnitFile("assay " + merged.whole().command().split(" --", 2)[0]);
    file.property("repeat", merged.command());
    for (GroupedCase group : cases) {
      Part.Case one = group.lead();
      Problem problem = group.problem("repeat: ");
      String output = one.again().isEmpty() ? "" : "repeat: " + one.again();
      file.add(
          new JUnitFile.Case("assay." + merged.whole().unit(), one.name(), "", problem, output));
    }
    file.write(junitXml, "", "");
  }
}
