package dev.assay.search;

import dev.assay.batch.ProgressFile;
import dev.assay.batch.Shard;
import dev.assay.batch.Trials;
import dev.assay.batch.Waivers;
import dev.assay.checker.verdict.Words;
import dev.assay.core.run.Seed;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.Interruption;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.ReplayOverrides;
import dev.assay.engine.Run;
import dev.assay.engine.Stopwatch;
import dev.assay.report.suite.Activity;
import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.Status;
import dev.assay.search.TrialRunner.Task;
import dev.assay.search.budget.Parallelism;
import dev.assay.search.budget.TimeBudget;
import dev.assay.search.finding.Finding;
import dev.assay.search.finding.Findings;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.UnprovenFaults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The search loop. It runs trials until the budget is spent or there are enough findings, then
 * shrinks the findings on all cores, and tries those from virtual time on real time. All of that
 * keeps to the {@link TimeBudget}, and what finds no time is listed.
 */
public final class Explorer {
  /** The search ends when the usual cluster fails to start this many times in a row. */
  private static final int MOST_ERRORS = 3;

  private static final int MOST_TRIALS = 100_000;

  /** Trials end too often to rewrite the summaries after each. */
  private static final long REWRITE_MILLIS = 3_000;

  private static final String UNFINISHED = "The search has not ended.";

  /** A finding is shrunk for this long: on virtual time, and on real time. */
  private static final long EXACT_SHRINK_MILLIS = 60_000;

  static final long REAL_SHRINK_MILLIS = 120_000;

  /** With less time left, a search gains nothing by beginning again on real time. */
  private static final long LEAST_REAL_MILLIS = 20_000;

  private final Hostings hostings;
  private final Target target;
  private final Seed seed;
  private final ExploreFiles files;
  private final SearchListener listener;
  private final ProgressFile progress;
  private final SearchRecord record;
  private final Findings findings;
  private final RunningTrials runs = new RunningTrials();

  /**
   * When a search ends, and how much it runs at once.
   *
   * @param loop needs as many threads as the parallelism can have
   * @param startup the time from the command's start to that of the loop
   * @param mostFindings the search ends once it has this many
   */
  public record Limits(Trials loop, Duration startup, Parallelism parallelism, int mostFindings) {}

  /**
   * Ends a new search that had chosen virtual time by itself, and has no finding, so that it can
   * begin again on real time. The message is a clause with the reason.
   */
  public static final class TooSlowException extends RuntimeException {
    private static final long serialVersionUID = 1;

    TooSlowException(String why) {
      super(why);
    }
  }

  /** Resumes the search whose journal is in {@code files}, if there is one. */
  public Explorer(
      Hostings hostings,
      Shard shard,
      ExploreFiles files,
      Waivers waivers,
      SearchListener listener) {
    this.hostings = hostings;
    this.target = hostings.usual();
    this.seed = new Seed(target.place().seed()).fork(shard.index());
    this.files = files;
    this.listener = listener;
    this.progress = new ProgressFile(files.resolve(""));
    this.record = new SearchRecord(hostings, shard, files, waivers, listener::announce);
    this.findings = record.findings;
  }

  /** Searches, and keeps the output folder up to date. May throw {@link TooSlowException}. */
  public SearchSummary run(Limits limits, TrialRunner.Watcher watcher)
      throws IOException, InterruptedException {
    var runner =
        new TrialRunner(
            hostings, files, record.generators.states, record.waivers, listener, watcher, runs);
    Search search = new Search(limits);
    try (Interruption interruption = Interruption.watch();
        progress) {
      interruption.then(search::interrupt);
      search.run(runner::run);
      search.requirePace();
      search.tryOnRealTime(new RealTimeCheck(runner));
      return search.finish();
    } finally {
      listener.progress("");
    }
  }

  /** Like {@link #run}, with any way to execute a trial, and without the runs on real time. */
  SearchSummary search(Limits limits, Trials.Trial<Task, Optional<TrialRunner.Result>> runner)
      throws IOException, InterruptedException {
    Search search = new Search(limits);
    try (progress) {
      search.run(runner);
      return search.finish();
    }
  }

  /** The part of a search that one command runs. */
  private final class Search {
    private final Limits limits;
    private final Trials loop;
    private final TimeBudget budget;
    private final long beforeMillis = record.endMillis();
    private final Set<Integer> announced = new HashSet<>();
    private final UndoneWork undone = new UndoneWork(hostings, files);

    /** The findings that were shrunk after the search. */
    private final Set<Integer> finished = new HashSet<>();

    /** The running trials, oldest first. */
    private final List<Task> running = new ArrayList<>();

    private final VirtualPace pace = new VirtualPace(target.runsJvms());
    private final boolean isNew = record.size() == 0;

    /** Why the search is leaving virtual time; else empty. */
    private String tooSlow = "";

    private SearchSummary.Stopped stopped = SearchSummary.Stopped.NONE;
    private long started = record.size();
    private int failedStarts;
    private String obstacle = "";
    private volatile boolean interrupted;
    private Stopwatch written = new Stopwatch();

    /** Runs since the last trial ended. */
    private Stopwatch between = new Stopwatch();

    Search(Limits limits) {
      this.limits = limits;
      this.loop = limits.loop;
      this.budget = new TimeBudget(loop, limits.startup, record.scheduler.durations);
    }

    void interrupt() {
      interrupted = true;
      loop.cancel();
    }

    void run(Trials.Trial<Task, Optional<TrialRunner.Result>> runner)
        throws IOException, InterruptedException {
      try {
        loop.run(this::next, runner, this::ended, this::tick);
        if (budget.endedEarly()) {
          listener.announce("stopping early: the next trial would not end within the time budget");
        }
        loop.nested(1, Trials.UNLIMITED)
            .run(this::nextAfterSearch, runner, this::ended, this::tick);
      } catch (InterruptedRunException _) {
        interrupt();
      }
    }

    /** A violation that came in while the trials were stopping is worth more than the speed. */
    void requirePace() {
      if (!tooSlow.isEmpty() && !interrupted && findings.all().isEmpty()) {
        throw new TooSlowException(tooSlow);
      }
    }

    private void slow(String why) {
      boolean littleToLose = isNew && findings.all().isEmpty() && VirtualPace.isEarly(runs.cost());
      if (hostings.areTwo() && littleToLose && budget.leftMillis() > LEAST_REAL_MILLIS) {
        tooSlow = why;
      } else {
        String note =
            Words.sentence(why) + " A new search with --cluster namespace uses real time.";
        listener.announce(note);
        files.remark(note);
      }
    }

    private boolean isLeaving() {
      return !tooSlow.isEmpty() && findings.all().isEmpty();
    }

    void tryOnRealTime(RealTimeCheck check) throws IOException, InterruptedException {
      List<Finding> exact =
          findings.byImportance().stream().filter(it -> it.smallest().isExact()).toList();
      Queue<Finding> left = new ArrayDeque<>(exact);
      Map<Finding, RealTimeCheck.Result> results = new HashMap<>();
      try {
        loop.nested(1, Trials.UNLIMITED)
            .run(
                left::poll,
                each -> check.of(each, budget.graceMillis(), listener::announce),
                results::put,
                this::tick);
      } catch (InterruptedRunException _) {
        interrupt();
      }
      for (Finding each : exact) {
        RealTimeCheck.Result result = results.get(each);
        if (result == null) {
          result = interrupted ? RealTimeCheck.INTERRUPTED : check.of(each, 0, _ -> {});
        }
        record.triedOnRealTime(each, result.onRealTime());
        Optional.ofNullable(result.undone()).ifPresent(undone::add);
      }
    }

    SearchSummary finish() {
      running.forEach(task -> stopped(task, runs.remove(task)));
      undone.addFindings(findings.leads());
      record.generators.states.nextAlone().ifPresent(undone::addCheck);
      if (record.errors.nearlyAllFailed()) {
        obstacle = "Nearly all trials ended in an error.";
      }
      return record.write(ending(obstacle));
    }

    private SearchVerdict.Ending ending(String why) {
      return new SearchVerdict.Ending(
          interrupted, why, record.errors.all(), undone.all(), stopped, end());
    }

    private SearchSummary.End end() {
      if (hasEnough()) {
        return SearchSummary.End.MAX_FINDINGS;
      }
      return isPrevented() ? SearchSummary.End.OBSTACLE : SearchSummary.End.TIME;
    }

    private boolean isPrevented() {
      return record.generators.gaps.preventSearch()
          || record.errors.preventSearch()
          || !obstacle.isEmpty()
          || started >= MOST_TRIALS;
    }

    private boolean hasEnough() {
      return findings.count() >= limits.mostFindings;
    }

    private @Nullable Task next() {
      if (isPrevented() || isLeaving() || hasEnough()) {
        return null;
      }
      budget.reserve(findings.leads().stream().anyMatch(Finding::needsShrinking));
      RandomGenerator random = seed.fork(started).fork("choice").random();
      Job job = record.scheduler.next(budget, limits.parallelism, random);
      return job == null ? null : start(job, 1, budget.shrinkingMillis(), false);
    }

    /**
     * Replays that decide whether a violation counts come first. The findings that lead their
     * groups then share the time that is left for shrinking.
     */
    private @Nullable Task nextAfterSearch() {
      Job check = record.generators.nextCheck(_ -> false).filter(budget::admitsCheck).orElse(null);
      if (check != null && !isLeaving() && (check.finding() > 0 || !hasEnough())) {
        return start(check, 1, 0, false);
      }
      List<Finding> leads = findings.leads();
      List<Finding> large =
          leads.stream()
              .filter(it -> it.needsShrinking() && !finished.contains(it.number()))
              .toList();
      if (!large.isEmpty() && budget.graceMillis() > 0) {
        Finding finding = large.getFirst();
        finished.add(finding.number());
        int threads = finding.smallest().isExact() ? limits.parallelism.virtual() : 1;
        long millis = budget.shrinkingMillis(large.size(), otherMillis(leads));
        // A user who has asked for a number of findings is waiting for the command to end.
        return start(finding.shrinking(), threads, millis, !hasEnough());
      }
      return leads.stream()
          .filter(Finding::needsReplay)
          .map(Finding::replay)
          .filter(budget::admitsCheck)
          .findFirst()
          .map(it -> start(it, 1, 0, false))
          .orElse(null);
    }

    /** The time for the replays and the runs on real time, which follow the shrinking. */
    private long otherMillis(List<Finding> leads) {
      long millis = 0;
      for (Finding each : leads) {
        if (each.needsReplay() && !each.needsShrinking()) {
          millis += record.scheduler.durations.expectedMillis(each.replay());
        }
        millis += each.smallest().isExact() && !each.ofState() ? RealTimeCheck.USUAL_MILLIS : 0;
      }
      return millis;
    }

    /** The last three arguments matter only for shrinking. */
    private Task start(Job job, int threads, long mostMillis, boolean findsMoment) {
      record.scheduler.started(job);
      budget.started();
      Task task = task(job, threads, mostMillis, findsMoment);
      running.add(task);
      return task;
    }

    private Task task(Job job, int threads, long mostMillis, boolean findsMoment) {
      long drawn = seed.fork(started++).fork("run").random().nextInt(Integer.MAX_VALUE);
      Predicate<String> passedOver = findings.passedOver(job);
      if (job.finding() == 0) {
        return new Task(job, drawn, ReplayOverrides.NONE, between, passedOver, null);
      }
      Finding finding = findings.numbered(job.finding());
      Outcome smallest = finding.smallest();
      if (job.purpose() != Purpose.SHRINK) {
        long same = files.exactSeed(smallest).orElse(drawn);
        return new Task(job, same, files.variation(smallest), between, passedOver, null);
      }
      long millis =
          Math.min(mostMillis, smallest.isExact() ? EXACT_SHRINK_MILLIS : REAL_SHRINK_MILLIS);
      Trials own = loop.nested(threads, Duration.ofMillis(millis));
      var shrinking =
          new ShrinkTrial(smallest, finding::sameSignature, passedOver, own, findsMoment);
      return new Task(job, drawn, ReplayOverrides.NONE, between, passedOver, shrinking);
    }

    private void tick() {
      pace.tooSlow(runs.cost()).ifPresent(this::slow);
      if (isLeaving()) {
        runs.abandon();
      }
      switch (budget.phase()) {
        case SEARCHING -> {}
        case ENDING -> runs.endEarly();
        case STOPPING -> {
          loop.cancel();
          runs.abandon();
        }
        case OVER -> {
          runs.abandon();
          loop.leave();
        }
      }
      String line =
          "%d s of %d: %s%s"
              .formatted(
                  budget.elapsedMillis() / 1_000,
                  loop.budget().toSeconds(),
                  record.counts(runs.counts()),
                  activity());
      listener.progress(line);
      progress.show(line);
    }

    private String activity() {
      for (Task each : running) {
        if (each.job().finding() > 0) {
          String verb = each.shrinking() != null ? "shrinking" : "replaying";
          return "; %s finding %d".formatted(verb, each.job().finding());
        }
      }
      return running.isEmpty() ? "" : "; running: " + running.getFirst().job().title();
    }

    private void ended(Task task, Optional<TrialRunner.Result> result) {
      between = new Stopwatch();
      running.remove(task);
      Optional<TrialListener> run = runs.remove(task);
      // The signal of Ctrl-C also reaches the programs of a trial.
      if (result.isEmpty() || (interrupted && result.get().error() != null)) {
        record.scheduler.abandoned(task.job());
        stopped(task, run);
      } else {
        requireStart(result.get());
        guarded(task, result.get());
      }
      tick();
    }

    private void stopped(Task task, Optional<TrialListener> run) {
      if (!interrupted && !hasEnough() && !isLeaving()) {
        undone.addTrial(task.job(), task.seed());
      }
      if (task.job().finding() == 0 && !hasEnough()) {
        stopped =
            stopped.plus(
                new SearchSummary.Stopped(
                    1,
                    run.map(TrialListener::millis).orElse(0L),
                    beforeMillis + budget.elapsedMillis(),
                    hostings.isVirtual(task.job()),
                    run.map(TrialListener::activity).orElse(Activity.NONE)));
      }
    }

    /** An error in the use of a trial's result counts like one in its run. */
    private void guarded(Task task, TrialRunner.Result result) {
      Throwable error = result.error();
      try {
        add(result);
      } catch (RuntimeException | AssertionError | StackOverflowError later) {
        TrialErrors.rethrowIfFatal(later);
        error = error == null ? later : error;
      }
      if (error == null) {
        record.errors.passed(task.job());
      } else {
        record.errors.failed(task.job(), task.seed(), error);
      }
    }

    private void add(TrialRunner.Result result) {
      int known = findings.all().size();
      long counted = findings.count();
      Outcome timed = result.outcome().endedAt(beforeMillis + budget.elapsedMillis());
      Outcome outcome = record.add(timed, result.error() != null);
      if (hasEnough()) {
        runs.abandon();
      }
      boolean valid = outcome.status() == Status.VALID;
      listener.ended(
          "%4d %4d s  %-7s %s"
              .formatted(
                  record.size(),
                  outcome.endMillis() / 1_000,
                  record.status(outcome).name().toLowerCase(Locale.ROOT),
                  outcome.job().title() + (valid ? "" : ": " + outcome.reason())));
      boolean news =
          findings.all().size() > known
              || findings.count() > counted
              || outcome.job().finding() > 0;
      if (news || record.size() == 1 || written.millis() > REWRITE_MILLIS) {
        publish();
      }
      // The report of a long run takes seconds, for which the finding does not wait.
      Run.Checked run = result.run();
      boolean shown = !valid || record.generators.covering.linkedRuns().contains(outcome.folder());
      if (run != null && shown && Files.exists(files.resolve(outcome.folder()))) {
        run.result().write(run.history());
        publish();
      }
    }

    private void publish() {
      written = new Stopwatch();
      // These files are what remains if the process is killed.
      record.write(ending(obstacle.isEmpty() ? UNFINISHED : obstacle)).findings().stream()
          .filter(each -> each.status() == Status.INVALID && announced.add(each.number()))
          .forEach(listener::found);
    }

    /**
     * A search that has no verdict yet fails like a run, if the user's cluster does not start or
     * the user has made a mistake. Later, several failed starts in a row end it with its summary.
     */
    private void requireStart(TrialRunner.Result result) {
      Outcome outcome = result.outcome();
      Integer nodes = outcome.job().trial().shape().nodes();
      if (nodes != null && nodes != target.place().nodes()) {
        return;
      }
      Throwable error = result.error();
      if (error != null && record.size() == 0 && TrialErrors.isOfUser(error)) {
        throw error instanceof IOException io
            ? new UncheckedIOException(io)
            : (RuntimeException) error;
      }
      failedStarts = outcome.status() == Status.ERROR ? failedStarts + 1 : 0;
      boolean first = record.size() == 0 && !UnprovenFaults.failedByClocks(outcome);
      if (failedStarts >= MOST_ERRORS && record.hasVerdict()) {
        obstacle = "The cluster no longer starts: " + outcome.reason().replaceFirst("\\.?$", ".");
      } else if (failedStarts >= MOST_ERRORS || (failedStarts > 0 && first)) {
        String hint =
            target.watchesDisks() && !target.isDeterministic()
                ? "; explore puts the server's data on a FUSE file system: if the server cannot run"
                    + " on FUSE, pass --faults mixed, which leaves out the disk faults"
                : "";
        throw new UncheckedIOException(new NotStartedException(outcome.reason() + hint));
      }
    }
  }
}
