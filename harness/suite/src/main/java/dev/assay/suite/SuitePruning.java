package dev.assay.suite;

import dev.assay.cluster.reaper.Reaper;
import dev.assay.core.run.OutputException;
import dev.assay.engine.ResultsIndex;
import dev.assay.engine.Stopwatch;
import dev.assay.suite.OldRunPruning.Keep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Prunes the old runs before each run of a suite, and once more at its end. Thread-safe. */
public final class SuitePruning {
  /** Between very short runs, pruning is skipped so that it takes only a tenth of the time. */
  private static final int PAUSE_FACTOR = 10;

  private final Stopwatch watch = new Stopwatch();
  private final Path results;
  private final Keep keep;
  private final Consumer<String> notices;
  private long dueMillis;
  private int deleted;

  public SuitePruning(Path results, Keep keep, Consumer<String> notices) {
    this.results = results;
    this.keep = keep;
    this.notices = notices;
  }

  /** Cleans up after killed commands, whose runs could not be deleted otherwise, and makes room. */
  public void begin() throws IOException, InterruptedException {
    if (keep.hasLimit()) {
      Reaper.clean(results).forEach(notices);
      makeRoom();
    }
  }

  /** Deletes the runs that would be beyond the limits after one more. */
  synchronized void makeRoom() throws InterruptedException {
    long began = watch.millis();
    if (keep.hasLimit() && began >= dueMillis) {
      prune(new Keep(keep.runs() == null ? null : Math.max(0, keep.runs() - 1), keep.age()));
      dueMillis = began + PAUSE_FACTOR * (watch.millis() - began);
    }
  }

  public synchronized void end() throws InterruptedException {
    if (keep.hasLimit()) {
      prune(keep);
      notices.accept("deleted " + deleted + " old runs");
    }
  }

  private void prune(Keep limits) throws InterruptedException {
    try {
      int count = OldRunPruning.prune(results, limits, watch.began()).size();
      deleted += count;
      if (count > 0) {
        ResultsIndex.refresh(results, notices);
      }
    } catch (IOException e) {
      throw OutputException.cannotWrite(results, e);
    }
  }
}
