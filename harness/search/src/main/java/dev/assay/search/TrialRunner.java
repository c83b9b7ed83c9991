package dev.assay.search;

import dev.assay.checker.history.Voters;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpec;
import dev.assay.engine.CrashState;
import dev.assay.engine.NoInputException;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.ScriptedRun;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.TestDefinition;
import dev.assay.engine.define.TestSetup;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.suite.Activity;
import dev.assay.report.suite.Status;
import dev.assay.search.crash.CrashPointReader;
import dev.assay.search.crash.RecordedDisks;
import dev.assay.search.crash.StateTrials;
import dev.assay.search.finding.TrialVerdict;
import dev.assay.search.finding.WaiverCheck;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Load;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.StateCut;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trace;
import dev.assay.shrink.ShrinkCandidate;
import dev.assay.shrink.UnusedFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Executes single trials, on any thread. An error in a trial becomes a part of its result. */
public record TrialRunner(
    Hostings hostings,
    ExploreFiles files,
    StateTrials states,
    WaiverCheck waivers,
    RunListener listener,
    Watcher watcher,
    RunningTrials running) {
  /** Sees each finished run before its folder may be deleted; called on the trial's thread. */
  public interface Watcher {
    void checked(RunResult run) throws IOException;
  }

  /**
   * A finished trial.
   *
   * @param run null if the cluster did not start, or its reports are written
   * @param error null unless that has kept the trial from its verdict or its feedback
   */
  record Result(Outcome outcome, Run.@Nullable Checked run, @Nullable Throwable error) {
    Result(Outcome outcome, Run.@Nullable Checked run) {
      this(outcome, run, null);
    }
  }

  /**
   * A trial with all that its run depends on.
   *
   * @param wall has run since the search began to choose this trial
   * @param shrinking null unless that is the job's purpose
   */
  record Task(
      Job job,
      long seed,
      ReplayOverrides variation,
      Stopwatch wall,
      Predicate<String> passedOver,
      @Nullable ShrinkTrial shrinking) {}

  /** The same runner for another hosting, whose runs are not watched. */
  TrialRunner on(Target other) {
    return new TrialRunner(
        Hostings.only(other), files, states, waivers, listener, _ -> {}, running);
  }

  /** Empty if it was abandoned. The trial stays among the running ones until it is removed. */
  Optional<Result> run(Task task) throws InterruptedException {
    Stopwatch watch = new Stopwatch();
    Job job = task.job;
    var own = new TrialListener(listener, hostings.areTwo(), job);
    running.add(task, own);
    try {
      return task.shrinking == null
          ? Optional.of(checked(task, execute(task, own)))
          : task.shrinking.run(job, this, own).map(outcome -> new Result(outcome, null));
    } catch (NotStartedException failed) {
      Outcome error =
          Outcome.of(job, Status.ERROR, false, ErrorText.message(failed), watch.millis());
      return Optional.of(new Result(error, null));
    } catch (IOException | RuntimeException | Error error) {
      if (own.isAbandoned()) {
        return Optional.empty();
      }
      TrialErrors.rethrowIfFatal(error);
      Outcome outcome = TrialErrors.outcome(job, error, watch.millis());
      Path left = task.shrinking == null ? own.folder() : null;
      String folder = left == null ? "" : files.link(left);
      return Optional.of(new Result(outcome.in(folder, watch.millis(), null), null, error));
    }
  }

  /** Like {@link #run}, for a trial that the search's loop does not follow. */
  Optional<Result> runAlone(Task task) throws InterruptedException {
    try {
      return run(task);
    } finally {
      var _ = running.remove(task);
    }
  }

  private Run.Checked execute(Task task, RunListener own) throws IOException, InterruptedException {
    Job job = task.job;
    if (job.state() != null) {
      return recover(job.state(), own);
    }
    ScriptedRun script = hostings.schedule(job.trial()).run(task.seed);
    TestDefinition test = TestSetup.define(script);
    boolean records =
        job.finding() == 0 && states.isOn() && hostings.of(job.trial()).records(job.trial());
    return Run.trial(test.with(task.variation), files.runs(), own, records);
  }

  /** A new violation loses the faults that never began, and so does the name of its run. */
  private Result checked(Task task, Run.Checked run) throws IOException {
    watcher.checked(run.result());
    Outcome verdict = new TrialVerdict(run, waivers, task.passedOver).of(task.job);
    if (verdict.status() != Status.INVALID || task.job.state() != null || task.job.finding() > 0) {
      return withFeedback(task, verdict, run);
    }
    RunSpec spec = run.result().spec();
    var whole = new ShrinkCandidate(spec, run.result().description().plan());
    ShrinkCandidate reached = UnusedFaults.dropped(whole, run.history());
    if (reached.equals(whole)) {
      return withFeedback(task, verdict, run);
    }
    var shrunk = new Outcome.Shrunk(task.job.trial().shrunkTo(spec, reached.plan()), false);
    RunFiles renamed = run.result().files().namedAfter(spec, reached.spec().faults());
    return withFeedback(
        task,
        verdict.with(task.job, shrunk),
        new Run.Checked(run.result().in(renamed), run.history()));
  }

  /** A violation counts even if the run's feedback cannot be read. */
  private Result withFeedback(Task task, Outcome verdict, Run.Checked run) {
    try {
      return new Result(withFeedback(verdict, run, task.wall), run);
    } catch (IOException | RuntimeException error) {
      String folder = files.link(run.result().files().folder());
      return new Result(verdict.in(folder, verdict.millis(), null), run, error);
    }
  }

  private Outcome withFeedback(Outcome outcome, Run.Checked checked, Stopwatch wall)
      throws IOException {
    Job job = outcome.job();
    RunFiles run = checked.result().files();
    String folder = files.link(run.folder());
    Feedback feedback = outcome.feedback();
    if (outcome.status() != Status.INVALID && job.trial().seeksCrashPoints()) {
      var reader = new CrashPointReader(hostings.of(job.trial()), job.trial(), checked);
      feedback = reader.feedback(outcome.proven()).with(reader.states(folder, states::covers));
    }
    Activity activity = Activity.of(run, checked.history());
    Load load = Load.of(job.trial());
    activity = load.equals(Load.NONE) ? activity : activity.under(load.text());
    Trace trace = Trace.of(checked, activity);
    // On virtual time, the history's times say nothing about the wall time.
    Long own = trace == null ? OwnCost.millis(wall.millis(), checked.history()) : null;
    // A node that has just joined may lack its vote only for now.
    if (!job.trial().kinds().contains(FaultKind.MEMBERSHIP.word())) {
      feedback = feedback.withNonVoters(Voters.othersAtEnd(checked.history()));
    }
    feedback = feedback.withSituations(checked.result().sample().counts());
    return outcome.with(feedback.with(trace, activity)).in(folder, outcome.millis(), own);
  }

  private Run.Checked recover(StateCut cut, RunListener own)
      throws IOException, InterruptedException {
    Path recording = files.resolve(cut.recording());
    if (!Files.isDirectory(recording)) {
      throw new NoInputException(
          "the recording " + recording + " is missing: start a new search", null);
    }
    Path folder = Files.createTempDirectory(files.runs(), "state");
    try {
      CrashState state = compute(cut, recording, folder);
      TestDefinition test = TestSetup.define(new ScriptedRun(state.spec(), List.of())).on(state);
      return Run.trial(test, files.runs(), own, true);
    } finally {
      RunFiles.delete(folder);
    }
  }

  private static CrashState compute(StateCut cut, Path recording, Path folder) throws IOException {
    try (RecordedDisks disks = new RecordedDisks(recording)) {
      return disks.write(cut, folder);
    }
  }
}
