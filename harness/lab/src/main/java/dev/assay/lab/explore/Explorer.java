package dev.assay.lab.explore;

import dev.assay.checker.exercise.Circumstance;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.cluster.disk.DiskLoss;
import dev.assay.core.run.PastedCommand;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.RunSpecJson;
import dev.assay.core.run.Seed;
import dev.assay.engine.CrashState;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.NoInputException;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.Stopwatch;
import dev.assay.lab.Shard;
import dev.assay.lab.Trials;
import dev.assay.lab.explore.Findings.Finding;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.lab.explore.Outcome.Seen;
import dev.assay.lab.suite.Waivers;
import dev.assay.report.suite.CauseGroup;
import dev.assay.report.suite.ExploreTable;
import dev.assay.report.suite.SuiteTable.Status;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The search loop: chooses trials, runs them, and keeps the output folder up to date. */
public final class Explorer {
  /** The search ends when the cluster fails to start this many times in a row. */
  private static final int MOST_ERRORS = 3;

  private static final int MOST_TRIALS = 100_000;

  /** Valid crash states end too often to rewrite the summaries after each. */
  private static final long REWRITE_MILLIS = 3_000;

  private final Target target;
  private final Seed seed;
  private final ExploreFiles files;
  private final Sources sources;
  private final WaiverCheck waivers;
  private final Findings findings;
  private final List<ExploreTable.Trial> trials = new ArrayList<>();
  private long started;
  private final TrialScheduler scheduler;
  private final Map<Integer, List<Entry>> crashes = new HashMap<>();
  private final Map<Integer, ExploreTable.OnRealTime> onRealTime = new HashMap<>();
  private int errors;
  private Stopwatch written = new Stopwatch();

  /** Runs since the last trial ended. */
  private Stopwatch between = new Stopwatch();

  /** {@code diagnosis} is null unless that is the job's purpose. */
  record Numbered(Job job, long seed, Stopwatch wall, DiagnosisTrial.@Nullable Input diagnosis) {}

  /** Receives the progress of a search, and of its runs on their threads. */
  public interface Listener extends RunListener {
    /** Reports a finished trial, or an overrun of the time budget. */
    void ended(String line);
  }

  /** Sees each finished run before its folder may be deleted; called on the trial's thread. */
  public interface Watcher {
    void checked(RunResult run) throws IOException;
  }

  /** Resumes the search whose journal is in {@code files}, if there is one. */
  public Explorer(Target target, Shard shard, ExploreFiles files, Waivers waivers) {
    this.target = target;
    this.seed = new Seed(target.place().seed()).fork(shard.index());
    this.files = files;
    this.waivers = new WaiverCheck(waivers, target.place().system());
    this.findings = new Findings(this.waivers);
    this.sources = new Sources(target, shard, findings);
    this.scheduler = new TrialScheduler(target, sources, findings);
    files.readJournal(
        target.hasTwoHostings(),
        outcome -> {
          start(outcome.job());
          var _ = record(outcome);
        });
  }

  /**
   * Searches until the loop's budget is spent.
   *
   * @param loop needs as many threads as there can be lanes
   * @param startup the time from the command's start to that of the loop
   * @param mostFindings the search ends once it has confirmed and shrunk this many
   */
  public ExploreTable run(
      Trials loop,
      Duration startup,
      Lanes lanes,
      int mostFindings,
      Listener listener,
      Watcher watcher)
      throws IOException, InterruptedException {
    var runner = new TrialRunner(target, files, sources.states, waivers, listener, watcher);
    ExploreTable table =
        search(
            loop,
            startup,
            lanes,
            mostFindings,
            listener::ended,
            trial ->
                trial.diagnosis == null
                    ? runner.run(trial.job(), trial.seed(), trial.wall())
                    : new DiagnosisTrial(runner, trial.job()).run(trial.diagnosis));
    return tryOnRealTime(new RealTimeCheck(runner), loop, listener) ? write() : table;
  }

  /** Returns false if virtual time has found nothing. */
  private boolean tryOnRealTime(RealTimeCheck check, Trials loop, Listener listener)
      throws IOException, InterruptedException {
    List<Finding> due =
        Stream.concat(findings.groups().stream().map(CauseGroup::lead), findings.all().stream())
            .distinct()
            .filter(each -> each.waivers.isEmpty() && hosting(each).isDeterministic())
            .toList();
    Stopwatch watch = new Stopwatch();
    for (Finding each : due) {
      String why =
          loop.cancelled()
              ? "the search was interrupted"
              : "the other findings took the time for that";
      onRealTime.put(each.number, RealTimeCheck.notTried(why));
      if (!loop.cancelled() && watch.millis() < RealTimeCheck.MOST_MILLIS) {
        listener.ended(
            "after the search: trying the faults of finding " + each.number + " on real time");
        try {
          onRealTime.put(each.number, check.of(each));
        } catch (InterruptedRunException _) {
          loop.cancel();
          onRealTime.put(each.number, RealTimeCheck.notTried("the search was interrupted"));
        }
      }
    }
    return !due.isEmpty();
  }

  /** Like {@link #run}, with any way to execute a trial. */
  ExploreTable search(
      Trials loop,
      Duration startup,
      Lanes lanes,
      int mostFindings,
      Consumer<String> progress,
      Trials.Trial<Numbered, TrialRunner.Result> runner)
      throws IOException, InterruptedException {
    between = new Stopwatch();
    long before = trials.isEmpty() ? 0 : trials.getLast().endMillis();
    TimeBudget budget = new TimeBudget(loop, startup, scheduler.durations, progress);
    try {
      loop.run(
          () -> next(budget, lanes, mostFindings),
          runner,
          (trial, result) -> {
            budget.ended(trial.job());
            ended(result, before + budget.elapsedMillis(), progress);
            budget.check();
          },
          budget::check);
      budget.finished();
    } catch (InterruptedRunException _) {
      loop.cancel();
    }
    return write();
  }

  private @Nullable Numbered next(TimeBudget budget, Lanes lanes, int mostFindings) {
    Seed own = seed.fork(started);
    Job job =
        started >= MOST_TRIALS || sources.gaps.preventSearch()
            ? null
            : scheduler.next(budget, lanes, mostFindings, own.fork("choice").random());
    if (job == null) {
      return null;
    }
    start(job);
    budget.started(job);
    long drawn =
        Objects.requireNonNullElse(
            job.script().seed(), own.fork("run").random().nextInt(Integer.MAX_VALUE));
    Optional<Finding> repeated =
        findings.all().stream().filter(it -> it.number == job.finding()).findFirst();
    var diagnosis =
        repeated
            .filter(_ -> job.purpose() == Purpose.DIAGNOSE)
            .map(it -> new DiagnosisTrial.Input(it.smallest, budget.graceMillis()));
    return new Numbered(
        job, repeated.flatMap(this::exactSeed).orElse(drawn), between, diagnosis.orElse(null));
  }

  /** On virtual time, a finding is replayed and shrunk with the seed that showed it. */
  private Optional<Long> exactSeed(Finding finding) {
    if (finding.diagnosis().isPresent()) {
      return finding.diagnosis().map(Trace.Shrunk::seed);
    }
    Path file = new RunFiles(files.resolve(finding.smallest.folder())).run();
    return hosting(finding).isDeterministic() && Files.exists(file)
        ? Optional.of(NoInputException.unlessRead(file, () -> RunSpecJson.read(file)).spec().seed())
        : Optional.empty();
  }

  private Target hosting(Finding finding) {
    return target.hosting(finding.smallest.job().script());
  }

  private void start(Job job) {
    started++;
    scheduler.started(job);
  }

  /**
   * A crash state's violation counts only if neither the method nor the load can have caused it.
   */
  private Outcome vetted(Outcome outcome) {
    Job job = outcome.job();
    if (job.state() == null || outcome.status() != Status.INVALID) {
      return outcome;
    }
    if (job.state().control()) {
      return outcome.doubted("the live restart had passed");
    }
    if (job.state().loss() == DiskLoss.FOLDERS && !target.reach().syncsFolders()) {
      return outcome.doubted("only a note, since file-system: posix is not claimed");
    }
    return outcome.missedDeadline() && !job.alone() && !findings.knows(outcome)
        ? outcome.doubted("this counts only if it also happens alone")
        : outcome;
  }

  private void ended(TrialRunner.Result result, long endMillis, Consumer<String> progress) {
    between = new Stopwatch();
    Seen seen = result.outcome().seen();
    Outcome outcome =
        vetted(result.outcome())
            .with(files.hasRoom() ? seen : seen.with(seen.points(), List.of()), endMillis);
    errors = outcome.status() == Status.ERROR ? errors + 1 : 0;
    if (errors > 0 && (errors >= MOST_ERRORS || (trials.isEmpty() && !seen.ignoresClocks()))) {
      String hint =
          target.watchesDisks() && !target.isDeterministic()
              ? "; explore puts the server's data on a FUSE file system: if the server cannot run"
                  + " on FUSE, pass --faults mixed, which leaves out the disk faults"
              : "";
      throw new UncheckedIOException(new NotStartedException(outcome.reason() + hint));
    }
    files.append(record(outcome));
    Set<String> evidence = new HashSet<>(sources.states.recordings());
    for (Finding each : findings.all()) {
      evidence.addAll(List.of(each.first.folder(), each.smallest.folder()));
    }
    files.prune(outcome.folder(), evidence, outcome.status());
    Run.Checked run = result.run();
    if (run != null
        && outcome.status() != Status.VALID
        && Files.exists(files.resolve(outcome.folder()))) {
      run.result().write(run.history());
    }
    if (outcome.job().purpose() != Purpose.STATE
        || outcome.status() != Status.VALID
        || written.millis() > REWRITE_MILLIS) {
      var _ = write();
    }
    String status = trials.getLast().status().name().toLowerCase(Locale.ROOT);
    String what =
        outcome.job().title() + (outcome.status() == Status.VALID ? "" : ": " + outcome.reason());
    progress.accept("%4d %4d s  %-7s %s".formatted(trials.size(), endMillis / 1_000, status, what));
  }

  /** Records an outcome, and returns it reduced to its new coverage. */
  private Outcome record(Outcome outcome) {
    Outcome news = outcome.with(scheduler.ended(outcome), outcome.endMillis());
    if (!news.seen().states().isEmpty()) {
      files.keepRecording(outcome.folder(), target.place().nodeNames());
    }
    trials.add(
        new ExploreTable.Trial(
            outcome.job().purpose().word(),
            isWaived(outcome) ? Status.WAIVED : outcome.status(),
            outcome.proven(),
            outcome.endMillis(),
            sources.coverage.size(),
            outcome.ownMillis()));
    return news;
  }

  private boolean isWaived(Outcome outcome) {
    return outcome.status() == Status.INVALID
        && !waivers.covering(List.of(outcome.allViolations())).isEmpty();
  }

  private ExploreTable write() {
    written = new Stopwatch();
    List<ExploreTable.Finding> found = findings.all().stream().map(this::describe).toList();
    return files.write(target, found, sources, List.copyOf(trials));
  }

  /** The run's first event, which names its hosting, and then its crashes. */
  private static List<Entry> outline(List<Entry> history) {
    return Stream.concat(Events.of(history, Events.RUN).limit(1), Events.crashes(history).stream())
        .toList();
  }

  private static String progress(Finding finding) {
    if (finding.replays == 0) {
      return finding.waivers.isEmpty() ? "not replayed yet" : "not replayed";
    }
    if (finding.ofState()) {
      return "shown by %d of %s on identical data"
          .formatted(finding.reproduced, Wording.count(finding.replays, "replay"));
    }
    return finding.confirmed
        ? "confirmed by a replay, " + (finding.shrunk() ? "then shrunk" : "but not fully shrunk")
        : "not reproduced in " + Wording.count(finding.replays, "replay");
  }

  private String schedule(Finding finding) {
    return exactSeed(finding).map(it -> "# Needs --cluster virtual --seed " + it + "\n").orElse("")
        + hosting(finding).schedule(finding.smallest.job().script());
  }

  /** Only a replay restores the nodes' environment, on which a run on virtual time depends. */
  private String again(Finding finding) {
    Path run = files.resolve(finding.smallest.folder());
    return hosting(finding).isDeterministic() && Files.exists(new RunFiles(run).run())
        ? replay(run)
        : files.again(hosting(finding), finding.number);
  }

  private static String replay(Path folder) {
    return PastedCommand.of("run", "--replay", folder.toString());
  }

  private ExploreTable.Finding describe(Finding finding) {
    Outcome smallest = finding.smallest;
    CrashState state =
        finding.ofState()
            ? files.state(finding.number, smallest.folder(), target.place().nodeNames())
            : null;
    List<Entry> events =
        state == null
            ? List.of()
            : crashes.computeIfAbsent(finding.number, _ -> outline(state.history()));
    return new ExploreTable.Finding(
        finding.number,
        finding.name(),
        finding.status(),
        smallest.reason(),
        finding.first.job().title(),
        finding.first.endMillis(),
        finding.hits,
        progress(finding),
        state == null ? schedule(finding) : "state=" + state.folder().getFileName() + "\n",
        state == null ? again(finding) : replay(state.folder()),
        // Older versions deleted the runs of a finding that duplicated another.
        Files.exists(files.resolve(smallest.folder())) ? smallest.folder() + "/report.html" : "",
        Circumstance.ofCrashes(events),
        events.isEmpty() ? List.of() : Events.texts(Events.fields(events.getLast()), "calls"),
        finding.waivers.stream()
            .map(each -> each.reason() + " (until " + each.until() + ")")
            .collect(Collectors.joining("; ")),
        finding.symptom(),
        List.of(),
        onRealTime.get(finding.number));
  }
}
