package dev.assay.engine;

import dev.assay.cluster.reaper.Reaper;
import dev.assay.report.results.ResultsPage;
import dev.assay.report.results.ResultsScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** The page {@code index.html} of a folder of results. */
public final class ResultsIndex {
  private ResultsIndex() {}

  /** Rewrites the page. A failure is only a warning, since each run has its own files. */
  public static void refresh(Path results, Consumer<String> warnings) {
    try {
      ResultsPage.write(new ResultsScan(results, Reaper::lives).look(), results);
    } catch (IOException failed) {
      warnings.accept("cannot update the list of runs (index.html): " + failed);
    }
  }

  /** Rewrites the page that lists a run, if there is one. */
  public static void refreshAround(Path run, Consumer<String> warnings) {
    Path results = run.toAbsolutePath().resolve("../..").normalize();
    if (Files.isRegularFile(results.resolve("index.html"))) {
      refresh(results, warnings);
    }
  }
}
