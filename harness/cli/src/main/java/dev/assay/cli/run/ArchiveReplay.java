package dev.assay.cli.run;

import dev.assay.cli.output.ExitCode;
import dev.assay.cli.output.VerdictText;
import dev.assay.engine.Interruption;
import dev.assay.engine.JsonText;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.lab.Trials;
import dev.assay.lab.shrink.ArchivedFinding;
import dev.assay.lab.shrink.NearbySearch;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** What {@code run --replay} does for a finding's archive, besides the replay itself. */
record ArchiveReplay(ArchivedFinding finding, RunListener listener) {
  private static final Duration BUDGET = Duration.ofMinutes(2);
  private static final int NAMED_PROGRAMS = 5;

  void announce() {
    List<String> changed = finding.changed();
    listener.notice(
        changed.isEmpty()
            ? "all programs have the finding's checksums"
            : "different from the finding's programs: "
                + String.join(", ", changed.subList(0, Math.min(NAMED_PROGRAMS, changed.size())))
                + (changed.size() > NAMED_PROGRAMS
                    ? " and " + (changed.size() - NAMED_PROGRAMS) + " more"
                    : ""));
  }

  private static String tried(NearbySearch.Result result, Trials trials) {
    return "%s near the finding, of which %d were valid, with %s and %s in %d s."
        .formatted(
            Wording.count(result.runs(), "run"),
            result.valid(),
            Wording.count(result.faults(), "proven fault"),
            Wording.count(result.operations(), "successful operation"),
            trials.elapsedNanos() / 1_000_000_000);
  }

  /** Call if the replay had no violation. Returns the exit code. */
  int searchNearby(boolean differs, Path out, boolean json, PrintStream text)
      throws IOException, InterruptedException {
    listener.notice(
        "the replay has no violation; searching near the finding, for up to "
            + BUDGET.toMinutes()
            + " minutes");
    Trials trials = new Trials(Trials.CORES, BUDGET);
    NearbySearch.Result result;
    try (Interruption _ = trials.cancelOnInterrupt()) {
      result = NearbySearch.around(finding.files(), trials, out, listener);
    }
    RunResult found = result.found();
    if (found != null) {
      VerdictText.print(found, json);
    }
    // The same programs have the same bug, even if a replay that went astray has missed it.
    boolean astray = differs && finding.changed().isEmpty();
    boolean tested = !astray && result.runs() > 0 && 2 * result.valid() >= result.runs();
    String verdict = found != null ? "INVALID" : tested ? "valid" : "unknown";
    String unfixed =
        astray && found == null ? " That shows no fix, since the programs are the same." : "";
    String tried = tried(result, trials);
    String reason =
        (found == null ? "No violation in " : "A violation after ")
            + tried
            + finding.odds()
            + unfixed;
    text.printf("%n%s: %s%n", verdict, reason);
    if (json && found == null) {
      System.out.println(
          JsonText.of(Map.of("verdict", verdict, "reason", reason, "runs", result.runs())));
    }
    if (trials.cancelled()) {
      return ExitCode.INTERRUPTED;
    }
    return found != null ? ExitCode.INVALID : tested ? ExitCode.VALID : ExitCode.UNKNOWN;
  }
}
