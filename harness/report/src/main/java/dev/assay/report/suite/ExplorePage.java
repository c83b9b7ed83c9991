package dev.assay.report.suite;

import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunFiles;
import dev.assay.report.history.PlainWords;
import dev.assay.report.page.MessageDiagram;
import dev.assay.report.page.Page;
import dev.assay.report.suite.SearchSummary.Finding;
import dev.assay.report.suite.SearchSummary.Point;
import dev.assay.report.text.Templates;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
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

  final SearchSummary table;
  final Path file;

  /** The findings that are not waived. */
  final List<Finding> open;

  /** Those, and then the waived ones. */
  final List<Finding> findings;

  /** The data of each diagram, by its id. */
  final Map<String, String> diagrams = new LinkedHashMap<>();

  private ExplorePage(SearchSummary table, Path file) {
    this.table = table;
    this.file = file;
    findings =
        table.findings().stream().sorted(Comparator.comparing(ExplorePage::isWaived)).toList();
    open = findings.stream().filter(each -> !isWaived(each)).toList();
    for (Finding each : findings) {
      if (!each.report().isEmpty() && diagrams.size() < MOST_DIAGRAMS) {
        MessageDiagram.readExcerpt(run(each))
            .ifPresent(data -> diagrams.put(diagramId(each), data));
      }
    }
  }

  /**
   * Of the findings' runs, which are relative to the page, it reads only the diagrams' excerpts.
   */
  public static void write(SearchSummary table, Path file) throws IOException {
    String title = "Explore " + table.system() + " · " + Wording.title(table.overall());
    ExplorePage content = new ExplorePage(table, file);
    Page page = new Page(title, STYLES, Templates.REPORT.render("suite/explore.jte", content));
    content.diagrams.forEach((id, data) -> page.data("text/plain", id, data));
    page.script(content.diagrams.isEmpty() ? Page.COPYING : SCRIPTS).write(file);
  }

  private static boolean isWaived(Finding finding) {
    return finding.status() == Status.WAIVED;
  }

  String headline() {
    int waived = findings.size() - open.size();
    String found = open.isEmpty() ? "no finding" : Wording.count(open.size(), "finding");
    String besides = waived == 0 ? "" : ", besides " + waived + " waived,";
    String time = table.millis() == 0 ? "" : " in " + lasting(table.millis());
    return (table.trials().isEmpty() ? "no trial finished" : found + besides) + time;
  }

  boolean endedEarly() {
    return table.interrupted() || table.reached().end() != SearchSummary.End.TIME;
  }

  static String lasting(long millis) {
    return Wording.lasting(millis * 1_000_000);
  }

  String heading(Finding finding) {
    return "Finding %d: %s%s"
        .formatted(
            finding.number(), PlainWords.ofFinding(finding.name()), table.distinction(finding));
  }

  private RunFiles run(Finding finding) {
    return new RunFiles(file.resolveSibling(finding.report()).resolveSibling(""));
  }

  /** The link to the file with which another machine can replay it; empty if there is none. */
  String pack(Finding finding) {
    String link = "finding-" + finding.number() + "/finding.zip";
    return Files.exists(file.resolveSibling(link)) ? link : "";
  }

  String resume() {
    return table.command() + " --resume " + PastedCommand.quoted("" + file.resolveSibling(""));
  }

  static String diagramId(Finding finding) {
    return MessageDiagram.ID + "-" + finding.number();
  }

  /** The crash points by their phases. */
  Map<String, List<Point>> phases() {
    return table.points().stream()
        .collect(Collectors.groupingBy(Point::phase, LinkedHashMap::new, Collectors.toList()));
  }
}
