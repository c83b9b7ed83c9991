package dev.assay.report.results;

import dev.assay.report.page.Page;
import dev.assay.report.results.RunSummary.Standing;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The list of all runs, newest first, which {@code results.js} filters. */
record RunsSection(List<RunSummary> runs, Path root, boolean served) {
  /** The others begin hidden, since a browser needs seconds to lay out thousands of rows. */
  static final int FIRST = 25;

  static long count(List<RunSummary> runs, Standing standing) {
    return runs.stream().filter(run -> run.standing() == standing).count();
  }

  /** The choices of a filter. */
  List<String> words(Function<RunSummary, List<String>> of) {
    return runs.stream()
        .map(of)
        .flatMap(List::stream)
        .filter(word -> !word.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  /** Formats as {@code 2026-11-20 23:35:55}, in UTC like the folder names. */
  static String began(String started) {
    return started.length() < 19 ? started : started.substring(0, 19).replace('T', ' ');
  }

  /** The run's path relative to the results folder, with forward slashes. */
  String path(RunSummary run) {
    return root.relativize(run.folder()).toString().replace('\\', '/');
  }

  /** Null if its files were pruned. */
  @Nullable String link(RunSummary run) {
    if (!run.kept()) {
      return null;
    }
    String folder = Page.link(path(run)) + "/";
    return run.standing().checked() ? folder + "report.html" : folder;
  }
}
