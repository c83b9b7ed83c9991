package dev.assay.cli.output;

import dev.assay.engine.DataLimit;
import dev.assay.lab.explore.Explorer;
import dev.assay.report.text.TerminalText;
import java.nio.file.Path;

/** Prints one line for each trial of a search, and of the trials' own messages only warnings. */
public record ExploreProgress(DataLimit dataLimit) implements Explorer.Listener {

  @Override
  public void notice(String line) {
    if (line.startsWith("warning: ")) {
      System.err.println(TerminalText.line(line));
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
    System.err.println(TerminalText.line(line));
  }
}
