package dev.assay.lab.explore;

import dev.assay.core.run.Seed;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.Run;
import dev.assay.engine.Stopwatch;
import dev.assay.lab.Shard;
import dev.assay.lab.Trials;
import dev.assay.lab.explore.budget.Parallelism;
import dev.assay.lab.explore.budget.TimeBudget;
import dev.assay.lab.explore.finding.Finding;
import dev.assay.lab.explore.finding.Findings;
import dev.assay.lab.explore.trial.Job;
import dev.assay.lab.explore.trial.Outcome;
import dev.assay.lab.explore.trial.Purpose;
import dev.assay.lab.explore.trial.Target;
import dev.assay.lab.explore.trial.UnprovenFaults;
import dev.assay.lab.suite.Waivers;
import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.SuiteTable.Status;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The search loop. It runs trials until the budget is spent or there are enough findings, then
 * shrinks the findings on all cores, and tries those from virtual time on real time.
 */
public final class Explorer {
  /** The search ends when the cluster fails to start this many times in a row. */
  private static final int MOST_ERRORS = 3;

  private static final int MOST_TRIALS = 100_000;

  /** Trials end too often to rewrite the summaries after each. */
  private static final long REWRITE_MILLIS = 3_000;

  /** A finding is shrunk for this long: on virtual time, and on real time. */
  private static final long EXACT_SHRINK_MILLIS = 60_000;

  private static final long REAL_SHRINK_MILLIS = 120_000;

  private final Target target;
  private final Seed seed;
  private final ExploreFiles files;
  private final SearchRecord record;
  private final Findings findings;

  /** {@code shrinking} is null unless that is the job's purpose. */
  record Task(
      Job job,
      long seed,
      Stopwatch wall,
      Predicate<String> passedOver,
      @Nullable ShrinkTrial shrinking) {}

  /**
   * When a search ends, and how much it runs at once.
   *
   * @param loop needs as many threads as the parallelism can have
   * @param startup the time from the command's start to that of the loop
   * @param mostFindings the search ends once it has this many
   */
  public record Limits(Trials loop, Duration startup, Parallelism parallelism, int mostFindings) {}

  /** Resumes the search whose journal is in {@code files}, if there is one. */
  public Explorer(Target target, Shard shard, ExploreFiles files, Waivers waivers) {
    this.target = target;
    this.seed = new Seed(target.place().seed()).fork(shard.index());
    this.files = files;
    this.record = new SearchRecord(target, shard, files, waivers);
    this.findings = record.findings;
  }

  /** Searches, and keeps the output folder up to date. */
  public SearchSummary run(Limits limits, SearchListener listener, TrialRunner.Watcher watcher)
      throws IOException, InterruptedException {

    var runner =
        new TrialRunner(target, files, record.generators.states, record.waivers, listener, watcher);
    Search search = new Search(limits, listener, runner::abandon);
    try {
      search.run(task ->
          task.shrinking == null
              ? runner.run(task.job, task.seed, task.wall, task.passedOver)
              : Optional.of(new TrialRunner.Result(task.shrinking.run(task.job, runner), null)));
      new RealTimeCheck(runner)
          .tryAll(findings.byImportance(), limits.loop, listener, record::triedOnRealTime);
    } finally {
      listener.progress("");
    }
    return record.write();
  }

  /** Like {@link #run}, with any way to execute a trial, and without the runs on real time. */
  SearchSummary search(
      Limits limits,
      SearchListener listener,
      Trials.Trial<Task, Optional<TrialRunner.Result>> runner)
      throws IOException, InterruptedException {
    new Search(limits, listener, () -> {}).run(runner);
    return record.write();
  }

  /** The part of a search that one command runs. */
  private final class Search {
    private final Limits limits;
    private final Trials loop;
    private final SearchListener listener;
    private final TimeBudget budget;
    private final long beforeMillis = record.endMillis();
    private final Set<Integer> announced = new HashSet<>();

    /** The findings that were shrunk after the search. */
    private final Set<Integer> finished = new HashSet<>();

    /** Ends the running trials, once there are enough findings. */
    private final Runnable abandon;

    private long started = record.size();
    private int errors;

    /** The running trials, oldest first. */
    private final List<Job> running = new ArrayList<>();

    private Stopwatch written = new Stopwatch();

    /** Runs since the last trial ended. */
    private Stopwatch between = new Stopwatch();

    Search(Limits limits, SearchListener listener, Runnable abandon) {
      this.abandon = abandon;
      this.limits = limits;
      this.loop = limits.loop;
      this.listener = listener;
      this.budget =
          new TimeBudget(loop, limits.startup, record.scheduler.durations, listener::announce);
    }

    void run(Trials.Trial<Task, Optional<TrialRunner.Result>> runner)
        throws IOException, InterruptedException {
      try {
        loop.run(this::next, runner, this::ended, this::tick);
        budget.finished();

        loop.nested(1, Trials.UNLIMITED)
            .run(this::nextAfterSearch, runner, this::ended, this::tick);
      } catch (InterruptedRunException _) {
        loop.cancel();
      }
    }

    private boolean hasEnough() {
      return findings.count() >= limits.mostFindings;
    }

    private @Nullable Task next() {
      if (started >= MOST_TRIALS || record.generators.gaps.preventSearch() || hasEnough()) {
        return null;
      }
      budget.reserve(findings.leads().stream().anyMatch(Finding::needsShrinking));
      RandomGenerator random = seed.fork(started).fork("choice").random();
      Job job = record.scheduler.next(budget, limits.parallelism, random);
      return job == null ? null : start(job, 1, budget.leftMillis(), false);
    }

    /**
     * Replays are exempt from the budget, except those that only repeat a known cause exactly. The
     * findings that lead their groups share the time that is left for shrinking.
     */
    private @Nullable Task nextAfterSearch() {
      Job check = record.generators.nextCheck().orElse(null);
      if (check != null && (check.finding() > 0 || !hasEnough())) {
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
        // A user who has asked for a number of findings is waiting for the command to end.
        return start(
            finding.shrinking(), threads, budget.graceMillis() / large.size(), !hasEnough());
      }
      return leads.stream()
          .filter(Finding::needsReplay)
          .findFirst()
          .map(it -> start(it.replay(), 1, 0, false))
          .orElse(null);
    }

    /** The last three arguments matter only for shrinking. */
    private Task start(Job job, int threads, long mostMillis, boolean findsMoment) {
      long drawn = seed.fork(started++).fork("run").random().nextInt(Integer.MAX_VALUE);
      record.scheduler.started(job);
      budget.started(job);
      running.add(job);
      Predicate<String> passedOver = findings.passedOver(job);
      if (job.finding() == 0) {
        return new Task(job, drawn, between, passedOver, null);
      }
      Finding finding = findings.numbered(job.finding());
      Outcome smallest = finding.smallest();
      if (job.purpose() != Purpose.SHRINK) {
        return new Task(job, files.exactSeed(smallest).orElse(drawn), between, passedOver, null);
      }
      long millis =
          Math.min(mostMillis, smallest.isExact() ? EXACT_SHRINK_MILLIS : REAL_SHRINK_MILLIS);
      Trials own = loop.nested(threads, Duration.ofMillis(millis));
      return new Task(
          job,
          drawn,
          between,
          passedOver,
          new ShrinkTrial(smallest, finding::sameSignature, passedOver, own, findsMoment));
    }

    private void tick() {
      budget.check();
      listener.progress(
          "%d s of %d: %s%s"
              .formatted(
                  budget.elapsedMillis() / 1_000,
                  loop.budget().toSeconds(),
                  record.counts(),
                  activity()));
    }

    /** The counts stand still during a long trial, so the progress line names it. */
    private String activity() {
      for (Job job : running) {
        if (job.finding() > 0) {
          String verb = job.purpose() == Purpose.SHRINK ? "shrinking" : "replaying";
          return "; %s finding %d".formatted(verb, job.finding());
        }
      }
      return running.isEmpty() ? "" : "; running: " + running.getFirst().title();
    }

    private void ended(Task task, Optional<TrialRunner.Result> result) {
      between = new Stopwatch();
      budget.ended(task.job);
      running.remove(task.job);
      result.ifPresentOrElse(this::ended, () -> record.scheduler.abandoned(task.job));
      tick();
    }

    private void ended(TrialRunner.Result result) {
      requireStart(result.outcome());

      int known = findings.all().size();
      long counted = findings.count();
      Outcome outcome = record.add(result.outcome().endedAt(beforeMillis + budget.elapsedMillis()));
      if (hasEnough()) {
        abandon.run();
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
      if (run != null && !valid && Files.exists(files.resolve(outcome.folder()))) {
        run.result().write(run.history());
        publish();
      }
    }

    private void publish() {
      written = new Stopwatch();
      record.write().findings().stream()
          .filter(each -> each.status() == Status.INVALID && announced.add(each.number()))
          .forEach(listener::found);
    }

    /** Ends the search if its first cluster does not start, or several in a row. */
    private void requireStart(Outcome outcome) {
      errors = outcome.status() == Status.ERROR ? errors + 1 : 0;
      boolean first = record.size() == 0 && !UnprovenFaults.failedByClocks(outcome);
      if (errors >= MOST_ERRORS || (errors > 0 && first)) {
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
