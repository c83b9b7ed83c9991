package dev.assay.suite;

import dev.assay.core.run.RunFiles;
import dev.assay.engine.DataLimit;
import dev.assay.engine.RunListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The listener of a suite's runs, through which the suite can interrupt them. Thread-safe. */
final class StoppableRuns implements RunListener {
  private final RunListener outer;
  private final Path suite;
  private final List<Runnable> interrupts = new ArrayList<>();

  StoppableRuns(RunListener outer, Path suite) {
    this.suite = suite;
    this.outer = outer;
  }

  /** Interrupts the runs that have begun, which has no effect on those that have ended. */
  synchronized void stop() {
    interrupts.forEach(Runnable::run);
    interrupts.clear();
  }

  @Override
  public synchronized void offerInterruption(Runnable interrupt) {
    interrupts.add(interrupt);
  }

  @Override
  public void created(RunFiles files) throws IOException {
    Files.writeString(files.suite(), suite.getFileName() + "\n");
  }

  @Override
  public void notice(String line) {
    outer.notice(line);
  }

  @Override
  public void heading(String line) {
    outer.heading(line);
  }

  @Override
  public void status(String line) {
    outer.status(line);
  }

  @Override
  public Duration statusEvery() {
    return outer.statusEvery();
  }

  @Override
  public void logTo(Path file) {
    outer.logTo(file);
  }

  @Override
  public DataLimit dataLimit() {
    return outer.dataLimit();
  }
}
