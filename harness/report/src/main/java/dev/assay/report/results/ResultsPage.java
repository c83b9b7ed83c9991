package dev.assay.report.results;

import dev.assay.report.page.Page;
import dev.assay.report.results.Build.Kind;
import dev.assay.report.results.ResultsScan.Results;
import dev.assay.report.results.RunSummary.Standing;
import dev.assay.report.text.Templates;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * The index of a results folder. As {@code index.html} it opens from disk; under {@code assay
 * serve} it also shows the progress of live runs and compares two runs.
 */
public record ResultsPage(Results results, Path root, boolean served) {
  private static final List<String> STYLES = List.of("base", "sections", "suite", "results");

  /** Writes {@code index.html} atomically into the results folder. */
  public static void write(Results results, Path root) throws IOException {
    page(results, root, false).script(List.of("results")).write(root.resolve("index.html"));
  }

  public static String served(Results results, Path root) {
    return page(results, root, true).connecting().script(List.of("results", "live")).text();
  }

  private static Page page(Results results, Path root, boolean served) {
    String body =
        Templates.REPORT.render("results/index.jte", new ResultsPage(results, root, served));
    return new Page("Assay · all results", STYLES, body);
  }

  List<Build> running() {
    return results.builds().stream().filter(it -> it.standing() == Standing.RUNNING).toList();
  }

  List<Build> ended(Kind kind) {
    return results.of(kind).stream().filter(it -> it.standing() != Standing.RUNNING).toList();
  }
}
