package dev.assay.cli.run;

import dev.assay.core.run.OutputException;
import dev.assay.report.suite.Case;
import dev.assay.report.suite.Status;
import dev.assay.report.suite.SuiteTable;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Reports a suite or a run to GitHub Actions: annotations, which are lines of the step's output,
 * and the job summary, which is a file. Does nothing outside GitHub Actions.
 *
 * @param environment the environment variables
 */
record GitHubActions(Map<String, String> environment) {
  /** GitHub keeps ten annotations of each level per step. */
  private static final int MOST = 10;

  private static final int LONGEST = 900;

  /** The lines that become annotations; empty outside GitHub Actions. */
  List<String> annotations(SuiteTable table) {
    if (!"true".equals(environment.get("GITHUB_ACTIONS"))) {
      return List.of();
    }
    List<String> errors = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    for (Case row : table.rows()) {
      String title = row.status().word() + ": " + row.run().title();
      String text = row.reason() + "\nfaults: " + String.join(", ", row.run().kinds());
      String again = row.again().isEmpty() ? "" : "\nagain: " + row.again();
      switch (row.status()) {
        case INVALID, ERROR -> errors.add(line("error", title, text + again));
        case UNKNOWN -> warnings.add(line("warning", title, text + again));
        case NOT_RUN, LEFT_OUT, WAIVED, VALID -> {}
      }
    }
    long notRun = table.rows().stream().filter(row -> row.status() == Status.NOT_RUN).count();
    if (notRun > 0) {
      warnings.addFirst(line("warning", "suite", table.reason()));
    }
    if (!table.notProven().isEmpty()) {
      String missing = String.join(", ", table.notProven());
      String text = "these fault kinds were requested, but never observed to take effect: ";
      warnings.addFirst(line("warning", "suite", text + missing));
    }
    table.notes().forEach(note -> warnings.addFirst(line("warning", "suite", note)));
    return Stream.of(errors, warnings).flatMap(lines -> lines.stream().limit(MOST)).toList();
  }

  /** An annotation, escaped so that the texts cannot break its syntax. */
  static String line(String level, String title, String text) {
    String cut = text.length() <= LONGEST ? text : text.substring(0, LONGEST) + "…";
    String safe = escaped("Assay: " + title).replace(":", "%3A").replace(",", "%2C");
    return "::" + level + " title=" + safe + "::" + escaped(cut);
  }

  private static String escaped(String text) {
    return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
  }

  /** Appends to the job summary, if there is one. */
  void summarize(String markdown) {
    String name = environment.getOrDefault("GITHUB_STEP_SUMMARY", "");
    if (!name.isEmpty()) {
      Path file = Path.of(name);
      OpenOption[] how = {StandardOpenOption.CREATE, StandardOpenOption.APPEND};
      OutputException.unlessWritten(file, () -> Files.writeString(file, markdown + "\n", how));
    }
  }
}
