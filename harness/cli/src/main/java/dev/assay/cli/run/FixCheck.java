package dev.assay.cli.run;

import dev.assay.batch.Capacity;
import dev.assay.batch.Trials;
import dev.assay.checker.history.Events;
import dev.assay.checker.verdict.Verdict;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpecJson;
import dev.assay.engine.Backend;
import dev.assay.engine.Interruption;
import dev.assay.engine.JsonText;
import dev.assay.engine.ProgramChecksums;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.define.Replay;
import dev.assay.output.ExitCode;
import dev.assay.output.VerdictText;
import dev.assay.report.text.TerminalText;
import dev.assay.report.text.Wording;
import dev.assay.shrink.ArchivedFinding;
import dev.assay.shrink.NearbySearch;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Says how much a replay without a violation proves. If the earlier run had one, it searches near
 * that run.
 *
 * @param archive null unless the earlier run came from one
 */
record FixCheck(
    Replay replay,
    TestDefinition test,
    RunResult result,
    @Nullable ArchivedFinding archive,
    RunListener listener) {
  private static final Duration BUDGET = Duration.ofMinutes(2);

  /** Returns the exit code. */
  int conclude(Path out, boolean json, PrintStream text) throws IOException, InterruptedException {
    Verdict verdict = result.judgement().verdict();
    boolean violated = archive != null || replay.verdict() == Verdict.INVALID;
    if (violated && canSearch()) {
      return searchNearby(out, json, text);
    }
    String caveat = caveat(violated);
    if (verdict == Verdict.VALID && !caveat.isEmpty()) {
      text.printf("%n%s%n", caveat);
    }
    return ExitCode.of(verdict);
  }

  /** Only virtual time compares the programs. Elsewhere, only an option shows a change. */
  private boolean canSearch() {
    return test.state() == null
        && test.spec().own().endpoints().isEmpty()
        && (test.hosting().supports(Backend.Feature.NODE_EVENTS) || !replay.changes().isEmpty());
  }

  private String caveat(boolean violated) {
    if (test.state() != null) {
      return "This replay tested only the recovery from the saved data. To test the code that"
          + " writes them, search again.";
    }
    if (violated) {
      return "The violation did not recur, but one replay proves little: repeat it,"
          + " or search again.";
    }
    return replay.changes().isEmpty()
        ? ""
        : "This changed replay shows no fix, since the earlier run has no recorded violation.";
  }

  /** Whether the replay took another course although no option or program has changed. */
  private boolean wentAstray() throws IOException {
    boolean differs =
        result.judgement().guarantees().stream().anyMatch(it -> it.name().equals(Events.REPEATS));
    if (!differs || !replay.changes().isEmpty()) {
      return false;
    }
    if (archive != null) {
      return archive.changed().isEmpty();
    }
    Optional<ProgramChecksums> before = ProgramChecksums.read(replay.earlier().checksums());
    Optional<ProgramChecksums> now = ProgramChecksums.read(result.files().checksums());
    return before.isPresent() && now.isPresent() && now.get().changedSince(before.get()).isEmpty();
  }

  /** The replay's options with the recorded faults, even if a changed program has drawn others. */
  private RunDescription finding() throws IOException {
    RunDescription run = RunSpecJson.read(result.files().run());
    return test.faults().fixed()
        ? run
        : run.withPlan(RunSpecJson.read(replay.earlier().run()).plan());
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

  private int searchNearby(Path out, boolean json, PrintStream text)
      throws IOException, InterruptedException {
    listener.notice(
        "the replay has no violation; searching near the finding, for up to "
            + BUDGET.toMinutes()
            + " minutes");
    boolean exact = test.hosting().supports(Backend.Feature.EXACT_REPLAY);
    Trials trials = new Trials(exact ? Capacity.ofMachine().clusters() : 1, BUDGET);
    NearbySearch.Result near;
    try (Interruption _ = trials.cancelOnInterrupt()) {
      near = NearbySearch.around(finding(), trials, out, listener);
    }
    RunResult found = near.found();
    if (found != null) {
      VerdictText.print(found, json);
    }
    // The same programs have the same bug, even if a replay that went astray has missed it.
    boolean astray = wentAstray();
    boolean tested = !astray && near.runs() > 0 && 2 * near.valid() >= near.runs();
    String verdict = found != null ? "INVALID" : tested ? "valid" : "unknown";
    String unfixed =
        astray && found == null ? " That shows no fix, since the programs are the same." : "";
    String tried = tried(near, trials);
    String reason =
        (found == null ? "No violation in " : "A violation after ")
            + tried
            + " "
            + NearbySearch.odds(replay.earlier())
            + unfixed
            + (near.doubt().isEmpty() ? "" : " The first run without a verdict: " + near.doubt());
    text.printf("%n%s: %s%n", verdict, TerminalText.line(reason));
    if (json && found == null) {
      System.out.println(
          JsonText.of(Map.of("verdict", verdict, "reason", reason, "runs", near.runs())));
    }
    if (trials.cancelled()) {
      return ExitCode.INTERRUPTED;
    }
    return found != null ? ExitCode.INVALID : tested ? ExitCode.VALID : ExitCode.UNKNOWN;
  }
}
