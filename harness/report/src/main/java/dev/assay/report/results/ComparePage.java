package dev.assay.report.results;

import dev.assay.checker.verdict.Verdict;
import dev.assay.report.page.Breadcrumbs;
import dev.assay.report.page.Page;
import dev.assay.report.suite.Scorecard;
import dev.assay.report.text.Templates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The page of a {@link Comparison}; it opens from disk and needs no script. */
public record ComparePage(
    Comparison comparison, Function<Path, String> links, Map<String, String> above) {
  private static final List<String> STYLES =
      List.of("base", "sections", "results", "compare", "suite", "scorecard", "print");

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
        Templates.REPORT.render("results/compare.jte", new ComparePage(runs, links, above)));
  }

  /** With links to those runs that have not been pruned. */
  Scorecard scorecard() {
    UnaryOperator<String> link =
        report -> {
          Path file = Path.of(report.replace("\0", "")).normalize();
          Path run = file.getParent();
          return run != null && Files.isRegularFile(file)
              ? links.apply(run).replace('\\', '/') + "/" + file.getFileName()
              : "";
        };
    return new Scorecard(
        comparison.scorecard().columns().stream().map(it -> it.moved(it.system(), link)).toList());
  }

  String link(Comparison.Side side) {
    return Page.link(links.apply(side.folder()).replace('\\', '/')) + "/" + side.page();
  }

  /** An unrecognized word counts as unknown. */
  static Verdict verdict(Comparison.Side side) {
    return Stream.of(Verdict.values())
        .filter(each -> each.word().equals(side.verdict()))
        .findAny()
        .orElse(Verdict.UNKNOWN);
  }
}
