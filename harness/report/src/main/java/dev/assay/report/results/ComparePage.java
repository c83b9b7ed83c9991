package dev.assay.report.results;

import dev.assay.report.page.Breadcrumbs;
import dev.assay.report.page.Page;
import dev.assay.report.page.VerdictBadge;
import dev.assay.report.results.Comparison.Row;
import dev.assay.report.text.Html;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The page of a {@link Comparison}; it opens from disk and needs no script. */
public record ComparePage(Comparison comparison, Function<Path, String> links, Html html) {
  private static final List<String> STYLES =
      List.of("base", "sections", "results", "compare", "print");

  /** Writes the page atomically, creating its folder if needed. */
  public static void write(Comparison comparison, Path file) throws IOException {
    Path folder = file.toAbsolutePath().normalize().getParent();
    if (folder == null) {
      throw new IOException(file + " is not a file");
    }
    Files.createDirectories(folder);
    Function<Path, String> links =
        run -> folder.relativize(run.toAbsolutePath().normalize()).toString();
    page(comparison, links, Breadcrumbs.above(file)).write(file);
  }

  /** The page as text; {@code links} maps a run's folder to its path from the page. */
  public static String text(Comparison comparison, Function<Path, String> links) {
    return page(comparison, links, Map.of("All results", "./")).text();
  }

  private static Page page(
      Comparison runs, Function<Path, String> links, Map<String, String> above) {
    return new Page(
        "Two " + runs.things() + " compared",
        STYLES,
        new ComparePage(runs, links, new Html()).body(above));
  }

  private String body(Map<String, String> above) {
    html.masthead("two " + comparison.things() + " compared", above);
    List<String> groups = comparison.rows().stream().map(Row::group).distinct().toList();
    groups.forEach(group -> html.leaf("a", group, "href", "#" + group));
    html.close(2).open("main");
    html.open("section", "id", "runs").open("div", "class", "pair");
    run("First", comparison.first());
    run("Second", comparison.second());
    html.close();
    html.note(
        "● marks a row in which they differ. A factor is the second value divided by the first.");
    html.close();
    groups.forEach(this::group);
    return html.close().finished();
  }

  private void run(String which, Comparison.Side run) {
    String folder = Page.link(links.apply(run.folder()).replace('\\', '/'));
    html.open("article").leaf("h2", which);
    html.open("p");
    VerdictBadge.word(html, run.verdict());
    html.text(" ").leaf("a", "open", "href", folder + "/" + run.page()).close();
    html.leaf("p", run.reason(), "class", "reason");
    html.leaf("code", run.folder().toString()).close();
  }

  private void group(String group) {
    html.open("section", "id", group).leaf("h2", group, "class", "group-title");
    html.open("div", "class", "scroll").open("table", "class", "compared");
    html.headings("", "First", "Second", "");
    comparison.rows().stream()
        .filter(row -> row.group().equals(group) && !row.blank())
        .forEach(this::row);
    html.close(4);
  }

  private void row(Row row) {
    html.open("tr", "class", row.differs() ? "differs" : "same").open("th", "scope", "row");
    html.leaf("span", row.differs() ? "●" : "", "class", "mark", "aria-hidden", "true");
    html.text(row.name()).close();
    html.open("td").value(row.words(row.first())).close();
    html.open("td").value(row.words(row.second())).close();
    html.number(row.change()).close();
  }
}
