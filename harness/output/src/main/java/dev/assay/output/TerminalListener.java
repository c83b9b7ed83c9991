package dev.assay.output;

import dev.assay.engine.DataLimit;
import dev.assay.engine.RunListener;
import java.nio.file.Path;
import java.time.Duration;

/** Prints a run's messages and its status on stderr. */
public class TerminalListener implements RunListener {
  private final StatusLine screen = StatusLine.onStderr();
  private final DataLimit dataLimit;
  private final boolean keep;
  private final boolean stopEarly;

  public TerminalListener() {
    this(DataLimit.configured());
  }

  public TerminalListener(DataLimit dataLimit) {
    this(dataLimit, false, false);
  }

  public TerminalListener(DataLimit dataLimit, boolean keep, boolean stopEarly) {
    this.dataLimit = dataLimit;
    this.keep = keep;
    this.stopEarly = stopEarly;
  }

  @Override
  public DataLimit dataLimit() {
    return dataLimit;
  }

  @Override
  public boolean keep() {
    return keep;
  }

  @Override
  public boolean stopEarly() {
    return stopEarly;
  }

  @Override
  public void notice(String line) {
    screen.notice(line);
  }

  @Override
  public void status(String line) {
    screen.status(line);
  }

  @Override
  public Duration statusEvery() {
    return screen.terminal() ? Duration.ofSeconds(1) : RunListener.super.statusEvery();
  }

  @Override
  public void logTo(Path file) {
    RunLog.to(file);
  }
}
