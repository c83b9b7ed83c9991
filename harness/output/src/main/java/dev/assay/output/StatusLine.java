package dev.assay.output;

import dev.assay.report.text.TerminalText;
import java.io.PrintStream;

/**
 * Prints the progress of every command. On a terminal the status is one line below the messages
 * that is overwritten; elsewhere each status is a line of its own. Thread-safe.
 */
public final class StatusLine {
  private static final String ERASE = "\r\033[K";

  /** Text that does not fit is cut off at the margin instead of wrapping. */
  private static final String CUT = "\033[?7l";

  private static final String WRAP = "\033[?7h";

  private final PrintStream out;
  private final boolean terminal;
  private boolean shown;

  public StatusLine(PrintStream out, boolean terminal) {
    this.out = out;
    this.terminal = terminal;
  }

  public static StatusLine onStderr() {
    return new StatusLine(System.err, Screen.ERR.terminal());
  }

  public boolean terminal() {
    return terminal;
  }

  /** Prints a line that stays. */
  public synchronized void notice(String line) {
    out.println((shown ? ERASE : "") + TerminalText.line(line));
    out.flush();
    shown = false;
  }

  /** Replaces the status; an empty one erases it. */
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
}
