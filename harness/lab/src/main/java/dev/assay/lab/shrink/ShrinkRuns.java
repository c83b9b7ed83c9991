package dev.assay.lab.shrink;

import static dev.assay.lab.RunFindings.violations;

import dev.assay.checker.exercise.GapExcuses;
import dev.assay.checker.exercise.SuspectStretches;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.History;
import dev.assay.checker.judge.Judgement;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.cluster.EnvironmentException;
import dev.assay.core.run.RunDescription;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.UsageException;
import dev.assay.engine.define.RecordedRun;
import dev.assay.engine.define.TestSetup;
import dev.assay.lab.RunFindings;
import dev.assay.lab.Trials;
import dev.assay.lab.shrink.Shrinker.Outcome;
import dev.assay.lab.suite.OldRunPruning;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes the {@link Shrinker}'s candidates on real nodes. All runs stay on disk until the
 * original has failed again; then only the smallest failure and one per other anomaly.
 */
public final class ShrinkRuns {
  private final Trials trials;
  private final Path out;
  private final RunListener listener;
  private final Consumer<String> progress;
  private final Map<List<String>, Path> others = new LinkedHashMap<>();
  private @Nullable RunResult smallest;
  private String anomaly = "";
  private int started;
  private boolean stretches;
  private List<Long> suspects = List.of();

  /**
   * The result of shrinking. {@code run} is the smallest failing run, or null if it ran in memory
   * or the original did not fail again. {@code others} has one run for each other anomaly. It is
   * {@code minimal} if exact runs have shown that no single fault or operation can be removed.
   */
  public record Shrunk(
      String anomaly,
      ShrinkCandidate original,
      ShrinkCandidate smallest,
      @Nullable RunResult run,
      List<Path> others,
      int runs,
      boolean minimal) {
    public Shrunk(
        String anomaly,
        ShrinkCandidate original,
        ShrinkCandidate smallest,
        @Nullable RunResult run,
        List<Path> others,
        int runs) {
      this(anomaly, original, smallest, run, others, runs, false);
    }
  }

  ShrinkRuns(Trials trials, Path out, RunListener listener, Consumer<String> progress) {
    this.trials = trials;
    this.out = out;
    this.listener = listener;
    this.progress = progress;
  }

  /** Shrinks a recorded run. Throws {@link UsageException} if it did not fail. */
  Shrunk recorded(RecordedRun recorded, int attempts) throws IOException, InterruptedException {
    RunDescription run = recorded.description();
    Judgement judgement = recorded.judgement();
    anomaly = anomaly(recorded);
    RunSpec spec = TestSetup.withoutSecrets(run.spec());
    TestSetup.of(spec).requireReady(spec);
    List<Entry> history = recorded.history().entries();
    var replay = new ShrinkCandidate(spec, RecordedRun.replayed(run, history, judgement));
    Trials.Trial<ShrinkCandidate, Outcome> trial =
        candidate ->
            real(candidate, candidate.equals(replay) ? run.faultWords() : words(candidate));
    stretches = !replay.stretches().isEmpty();
    suspects = SuspectStretches.of(history, violations(judgement).getFirst().evidence());
    Shrinker shrinker =
        stretches
            ? StretchShrinker.of(replay, () -> suspects, trials, attempts, trial)
            : new Shrinker(trial.run(replay), trials, attempts, trial, _ -> {});
    if (shrinker.shrink() && smallest != null) {
      smallest.files().becomeLatest(out);
    }
    List<Path> kept = List.copyOf(others.values());
    ShrinkCandidate best = smallest == null ? replay : shrinker.best();
    return new Shrunk(anomaly, replay, best, smallest, kept, shrinker.runs());
  }

  /** The class of a run's first violation. Throws {@link UsageException} if it has none. */
  public static String anomaly(RecordedRun recorded) {
    List<Guarantee> violations = violations(recorded.judgement());
    String is = recorded.files().folder() + " is " + recorded.judgement().verdict().word();
    String reason = recorded.judgement().reason();
    String gap = reason.contains(GapExcuses.EXCUSE) ? ". " + reason : "";
    UsageException.refuse(
        violations.isEmpty(), "the run " + is + ": only an invalid run can be shrunk" + gap);
    return RunFindings.classOf(violations.getFirst());
  }

  private Outcome real(ShrinkCandidate candidate, List<String> words)
      throws IOException, InterruptedException {
    progress.accept("run " + ++started + ": " + candidate.text());
    RunResult run;
    try {
      run =
          TestSetup.of(candidate.spec())
              .test(candidate.spec(), words, candidate.plan())
              .run(out, listener);
    } catch (InterruptedRunException _) {
      return new Outcome(candidate, false, 0, 0);
    } catch (EnvironmentException | NotStartedException | IllegalStateException broken) {
      if (smallest == null) {
        throw broken;
      }
      progress.accept("not reproduced; this attempt ended with an error: " + broken.getMessage());
      return new Outcome(candidate, false, 0, 0);
    }
    if (run.healFailed()) {
      throw new EnvironmentException(
          "shrinking stopped, because a fault could not be healed; see " + run.files().report());
    }
    if (stretches) {
      follow(run);
    }
    List<String> found =
        violations(run.judgement()).stream().map(RunFindings::classOf).sorted().toList();
    boolean failed = found.stream().anyMatch(each -> isSame(each, anomaly));
    String verdict = run.judgement().verdict().word() + (found.isEmpty() ? "" : " " + found);
    progress.accept(failed ? "reproduced: " + anomaly : "not reproduced; the run is " + verdict);
    if (!failed && !found.isEmpty() && !others.containsKey(found)) {
      others.put(found, run.files().folder());
    } else if (smallest != null) {
      OldRunPruning.delete((failed ? smallest : run).files().folder());
    }
    smallest = failed ? run : smallest;
    return outcome(candidate, failed, run.judgement(), anomaly);
  }

  /** In stretches, one bug appears as several anomalies, so any of the same guarantee counts. */
  private void follow(RunResult run) throws IOException {
    for (Guarantee each : violations(run.judgement())) {
      if (each.name().equals(anomaly.split(": ", 2)[0])) {
        anomaly = RunFindings.classOf(each);
        suspects =
            SuspectStretches.of(History.read(run.files().history()).entries(), each.evidence());
      }
    }
  }

  /** A generic class such as {@code linearizable: non-linearizable} matches any specific one. */
  static boolean isSame(String found, String wanted) {
    String guarantee = wanted.split(": ", 2)[0];
    return found.equals(wanted)
        || (wanted.equals(guarantee + ": non-" + guarantee) && found.startsWith(guarantee + ": "));
  }

  /** Times of the history count from the start of the run, a little before the main phase. */
  public static Outcome outcome(
      ShrinkCandidate candidate, boolean failed, Judgement judgement, String anomaly) {
    Stream<Guarantee> same =
        violations(judgement).stream().filter(g -> isSame(RunFindings.classOf(g), anomaly));
    long shown = same.flatMap(g -> g.evidence().stream()).mapToLong(Entry::time).max().orElse(0);
    return new Outcome(candidate, failed, judgement.operationsInAll().all(), shown / 1_000_000);
  }

  private static List<String> words(ShrinkCandidate candidate) {
    return candidate.plan().isEmpty() ? List.of("none") : candidate.spec().faults();
  }
}
