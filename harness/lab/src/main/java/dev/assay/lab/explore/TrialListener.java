package dev.assay.lab.explore;

import dev.assay.engine.DataLimit;
import dev.assay.engine.RunListener;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** Passes a trial's messages on to the search's listener, and can end the trial. Thread-safe. */
final class TrialListener implements RunListener {
  private final RunListener search;
  private final boolean yields;
  private final boolean quiet;

  private volatile CompletableFuture<Boolean> abandoned = new CompletableFuture<>();

  /** A {@code quiet} one does not report dropped data, since a crash state is always kept. */
  TrialListener(RunListener search, boolean yields, boolean quiet) {
    this.search = search;
    this.yields = yields;
    this.quiet = quiet;
  }

  /** Interrupts its latest run, and any later one. */
  void abandon() {
    abandoned.complete(true);
  }

  boolean isAbandoned() {
    return abandoned.isDone();
  }

  @Override
  public void offerInterruption(Runnable interrupt) {
    // An action refers to its whole run, so only the latest is kept.
    abandoned = abandoned.isDone() ? abandoned : new CompletableFuture<>();
    var _ = abandoned.thenRun(interrupt);
  }

  @Override
  public void notice(String line) {
    if (!quiet) {
      search.notice(line);
    }
  }

  @Override
  public void status(String line) {}

  @Override
  public void dataDropped(String line) {
    if (!quiet) {
      search.dataDropped(line);
    }
  }

  @Override
  public DataLimit dataLimit() {
    return search.dataLimit();
  }

  @Override
  public void logTo(Path file) {

    search.logTo(file);
  }

  @Override
  public boolean yields() {
    return yields;
  }
}
