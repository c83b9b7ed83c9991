package dev.assay.search;

import dev.assay.batch.Trials;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.define.RecordedRun;
import dev.assay.report.suite.Activity;
import dev.assay.report.suite.Status;
import dev.assay.search.finding.TrialVerdict;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Trial;
import dev.assay.shrink.Reduction;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Shrinks a finding with the reducer of {@code assay shrink}, as one trial.
 *
 * @param from the finding's smallest run so far
 * @param same whether a run has the finding's violation
 * @param passedOver the violations that are not the finding's
 * @param trials its threads and its time
 * @param findsMoment whether the time that is left over goes to the deciding moment
 */
record ShrinkTrial(
    Outcome from,
    Predicate<Outcome> same,
    Predicate<String> passedOver,
    Trials trials,
    boolean findsMoment) {
  /** On real time, a smaller run may need a second attempt to meet the same moment. */
  private static final int ATTEMPTS = 2;

  /** Empty if it was ended before the violation had recurred. */
  Optional<Outcome> run(Job job, TrialRunner runner, RunListener listener)
      throws IOException, InterruptedException {
    Stopwatch watch = new Stopwatch();
    ExploreFiles files = runner.files();
    Path folder = files.findingFolder(job.finding());
    Path source = files.resolve(from.folder());
    Path earlier = files.runs().resolve("earlier-" + folder.getFileName());
    Reduction reduction = new Reduction(trials, files.runs(), listener, _ -> {}, passedOver);
    // The result replaces that of an earlier shrinking, or of a search that was killed.
    deleteIfPresent(earlier);
    if (Files.exists(folder)) {
      Files.createDirectories(files.runs());
      Files.move(folder, earlier);
    }
    try {
      RecordedRun recorded = RecordedRun.read(source.equals(folder) ? earlier : source);
      Optional<Reduction.Result> result =
          reduction.shrink(recorded, ATTEMPTS, run -> isSame(job, run, runner), folder);
      if (result.isEmpty()) {
        String reason = "the violation did not recur";
        return trials.cancelled()
            ? Optional.empty()
            : Optional.of(Outcome.of(job, Status.UNKNOWN, false, reason, watch.millis()));
      }
      boolean minimal = result.get().minimal() || (!from.isExact() && !trials.over());
      if (findsMoment && from.isExact() && minimal && !trials.over()) {
        reduction.findMoment(folder);
      }
      Outcome shrunk = outcome(job, result.get(), minimal, runner);
      return Optional.of(shrunk.in(files.link(folder), watch.millis(), null));
    } finally {
      if (Files.exists(earlier) && !Files.exists(folder)) {
        Files.move(earlier, folder);
      }
      deleteIfPresent(earlier);
    }
  }

  private static void deleteIfPresent(Path folder) throws IOException {
    if (Files.exists(folder)) {
      RunFiles.delete(folder);
    }
  }

  private boolean isSame(Job job, Run.Checked run, TrialRunner runner) {
    return same.test(new TrialVerdict(run, runner.waivers(), passedOver).of(job));
  }

  private Outcome outcome(Job job, Reduction.Result result, boolean minimal, TrialRunner runner)
      throws IOException {
    Trial small = job.trial().shrunkTo(result.plan().spec(), result.plan().plan());
    Outcome outcome =
        new TrialVerdict(result.run(), runner.waivers(), passedOver).of(job.with(small));
    Feedback feedback =
        Feedback.suspecting(small.stretches()).with(from.feedback().trace(), Activity.NONE);
    return outcome.with(feedback).with(job, new Outcome.Shrunk(small, minimal, result.needed()));
  }
}
