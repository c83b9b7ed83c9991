package dev.assay.output;

import dev.assay.engine.DataLimit;
import dev.assay.engine.Stopwatch;
import dev.assay.report.suite.SearchSummary;
import dev.assay.search.SearchListener;
import java.nio.file.Path;

/**
 * Prints a search's findings as they appear, and its progress: on a terminal as one line that is
 * overwritten, and elsewhere as a line at intervals. Of the trials' own messages, it prints only
 * warnings. If it is {@code verbose}, it prints a line for each trial instead of the progress.
 */
public final class ExploreProgress implements SearchListener {
  private static final long EVERY_MILLIS = 15_000;

  private final StatusLine screen = StatusLine.onStderr();
  private final DataLimit dataLimit;
  private final boolean verbose;
  private Stopwatch printed = new Stopwatch();

  public ExploreProgress(DataLimit dataLimit, boolean verbose) {
    this.dataLimit = dataLimit;
    this.verbose = verbose;
  }

  @Override
  public DataLimit dataLimit() {
    return dataLimit;
  }

  @Override
  public void notice(String line) {
    if (line.startsWith("warning: ")) {
      announce(line);
    }
  }

  @Override
  public void dataDropped(String line) {
    ended(line);
  }

  @Override
  public void logTo(Path file) {
    RunLog.to(file);
  }

  @Override
  public void ended(String line) {
    if (verbose) {
      announce(line);
    }
  }

  @Override
  public void announce(String line) {
    screen.notice(line);
  }

  @Override
  public void progress(String line) {
    if (!verbose && (screen.terminal() || printed.millis() >= EVERY_MILLIS)) {
      printed = new Stopwatch();
      screen.status(line);
    }
  }

  @Override
  public void found(SearchSummary.Finding finding) {
    announce("after %d s, %s".formatted(finding.foundMillis() / 1_000, finding.title()));
    announce("  " + finding.reason());
    finding.exit().forEach(line -> announce("  " + line));
    announce("  again: " + finding.again());
  }
}
