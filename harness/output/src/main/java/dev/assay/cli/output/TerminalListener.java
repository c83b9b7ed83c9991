package dev.assay.cli.output;

import dev.assay.engine.DataLimit;
import dev.assay.engine.RunListener;
import dev.assay.report.text.TerminalText;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Prints a run's messages on stderr. On a terminal the status is one line below them that is
 * overwritten; elsewhere each status is a line of its own. Thread-safe.
 */
public class TerminalListener implements RunListener {
  private static final String ERASE = "\r\033[K";

  /** Text that does not fit is cut off at the margin instead of wrapping. */
  private static final String CUT = "\033[?7l";

  private static final String WRAP = "\033[?7h";

  private final DataLimit dataLimit;
  private final boolean keep;
  private final boolean stopEarly;
  private final PrintStream out;
  private final boolean terminal;
  private boolean shown;

  public TerminalListener() {
    this(DataLimit.configured());
  }

  public TerminalListener(DataLimit dataLimit) {
    this(dataLimit, false, false);
  }

  public TerminalListener(DataLimit dataLimit, boolean keep, boolean stopEarly) {
    this(dataLimit, keep, stopEarly, System.err, Screen.ERR.terminal());
  }

  TerminalListener(
      DataLimit dataLimit, boolean keep, boolean stopEarly, PrintStream out, boolean terminal) {
    this.dataLimit = dataLimit;
    this.keep = keep;
    this.stopEarly = stopEarly;
    this.out = out;
    this.terminal = terminal;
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
  public synchronized void notice(String line) {
    out.println((shown ? ERASE : "") + TerminalText.line(line));
    out.flush();
    shown = false;
  }

  @Override
  public synchronized void status(String line) {
    if (line.isEmpty()) {
      out.print(shown ? ERASE : "");
    } else if (terminal) {
      out.print(ERASE + CUT + TerminalText.line(line) + WRAP);
    } else {
      out.println(TerminalText.line(line));
    }
    out.flush();
    shown = terminal && !line.isEmpty();
  }

  @Override
  public Duration statusEvery() {
    return terminal ? Duration.ofSeconds(1) : RunListener.super.statusEvery();
  }

  @Override
  public void logTo(Path file) {
    RunLog.to(file);
  }
}
