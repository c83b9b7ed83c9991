package dev.assay.engine;

import dev.assay.cluster.reaper.Reaper;
import dev.assay.core.run.OutputException;
import dev.assay.report.page.Breadcrumbs;
import dev.assay.report.results.DeadLinks;
import dev.assay.report.results.ResultsPage;
import dev.assay.report.results.ResultsScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The page {@code index.html} of a folder of results. */
public final class ResultsIndex {
  private ResultsIndex() {}

  /**
   * Rewrites the page, and the dead links of the pages that it lists. A failure is only a warning,
   * since each run has its own files.
   */
  public static void refresh(Path results, Consumer<String> warnings) {
    Path page = results.resolve("index.html");
    if (Files.exists(page) && !Breadcrumbs.isIndex(page)) {
      warnings.accept(page + " is not Assay's, so it stays; choose another --out to get an index");
      return;
    }
    try {
      ResultsPage.write(new ResultsScan(results, Reaper::lives).look(), results);
      DeadLinks.update(results, Reaper::lives);
    } catch (IOException failed) {
      warnings.accept("cannot update the list of runs (index.html): " + failed);
    }
  }

  /** Writes the page if there is none, so that the reports of the coming runs can link to it. */
  public static void create(Path results, Consumer<String> warnings) {
    if (Files.notExists(results.resolve("index.html"))) {
      OutputException.unlessWritten(results, () -> Files.createDirectories(results));
      refresh(results, warnings);
    }
  }

  /** Rewrites the page that lists a run or a search, if there is one. */
  public static void refreshAround(Path folder, Consumer<String> warnings) {
    Stream.of("..", "../..")
        .map(up -> folder.toAbsolutePath().resolve(up).normalize())
        .filter(results -> Breadcrumbs.isIndex(results.resolve("index.html")))
        .findFirst()
        .ifPresent(results -> refresh(results, warnings));
  }
}
