package dev.assay.lab.explore;

import dev.assay.core.run.Seed;
import dev.assay.engine.InterruptedRunException;
import dev.assay.engine.NotStartedException;
import dev.assay.engine.Run;
import dev.assay.engine.RunListener;
import dev.assay.engine.RunResult;
import dev.assay.engine.Stopwatch;
import dev.assay.engine.define.TestSetup;
import dev.assay.lab.Shard;
import dev.assay.lab.Trials;
import dev.assay.lab.explore.Findings.Finding;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Seen;
import dev.assay.report.suite.ExploreTable;
import dev.assay.report.suite.SuiteTable.Status;
import dev.assay.report.text.Wording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The search loop: chooses trials, runs them, and keeps the output folder up to date. */
public final class Explorer {
  /** The search ends when the cluster fails to start this many times in a row. */
  private static final int MOST_ERRORS = 3;

  private static final int MOST_TRIALS = 100_000;

  private final Target target;
  private final Seed seed;
  private final ExploreFiles files;
  private final Frontier frontier;
  private final Findings findings = new Findings();
  private final List<ExploreTable.Trial> trials = new ArrayList<>();
  private long started;
  private long followUpMillis;
  private long allMillis;
  private int errors;

  /** Runs since the last trial ended. */
  private Stopwatch between = new Stopwatch();

  private record Numbered(Job job, long seed, Stopwatch wall) {}

  /** Receives the progress of a search, and of its runs on their threads. */
  public interface Listener extends RunListener {

    void ended(String line);
  }

  /** Sees each finished run before its folder may be deleted; called on the trial's thread. */
  public interface Watcher {
    void checked(RunResult run) throws IOException;
  }

  /** Resumes the search whose journal is in {@code files}, if there is one. */
  public Explorer(Target target, Shard shard, ExploreFiles files) {
    this.target = target;
    this.seed = new Seed(target.place().seed()).fork(shard.index());
    this.files = files;
    this.frontier = new Frontier(target, shard);
    files.readJournal(outcome -> {
      start(outcome.job());
      var _ = record(outcome);
    });
  }

  /**
   * Searches until the loop's budget is spent.
   *
   * @param mostFindings the search ends once it has confirmed and shrunk this many
   */
  public ExploreTable run(Trials loop, int mostFindings, Listener listener, Watcher watcher)
      throws IOException, InterruptedException {
    between = new Stopwatch();
    long before = trials.isEmpty() ? 0 : trials.getLast().endMillis();
    try {
      loop.run(
          () -> next(loop, mostFindings),
          (Numbered trial) -> trial(trial, listener, watcher),
          (_, outcome) -> ended(outcome, before + loop.elapsedNanos() / 1_000_000, listener));
    } catch (InterruptedRunException _) {
      loop.cancel();
    }
    return write();
  }

  /** Replays and shrinking get a tenth of the time, and the last tenth of the budget. */
  private @Nullable Numbered next(Trials loop, int mostFindings) {
    boolean enough =
        findings.distinct().stream().filter(each -> each.confirmed).count() >= mostFindings;
    boolean late = loop.elapsedNanos() / 1e6 > 0.9 * loop.budget().toMillis();
    Seed own = seed.fork(started);
    frontier.timeLeft(loop.budget().toMillis() - loop.elapsedNanos() / 1_000_000);
    boolean due =
        late || findings.distinct().size() >= mostFindings || followUpMillis < allMillis / 10;
    Job job =
        (due ? findings.next() : Optional.<Job>empty())
            .orElseGet(() ->
                enough || started >= MOST_TRIALS
                    ? null
                    : frontier.next(own.fork("choice").random()));
    if (job == null) {
      return null;
    }
    start(job);
    return new Numbered(job, own.fork("run").random().nextInt(Integer.MAX_VALUE), between);
  }

  private void start(Job job) {
    started++;
    frontier.started(job);
    findings.started(job);
  }

  private Outcome trial(Numbered trial, Listener listener, Watcher watcher)
      throws IOException, InterruptedException {
    Job job = trial.job();
    Stopwatch watch = new Stopwatch();
    try {
      Run.Checked checked =
          Run.trial(
              TestSetup.define(target.run(job.script(), trial.seed())), files.runs(), listener);
      RunResult run = checked.result();
      watcher.checked(run);
      return new Observer(target, job.script(), run, checked.history())
          .outcome(job, files.link(run.files().folder()))
          .withOwnMillis(OwnCost.millis(trial.wall().millis(), checked.history()));
    } catch (NotStartedException failed) {
      // Some servers do not start with the library that fakes their clock.
      Seen seen = new Seen(List.of(), List.of(), "", 0, !job.script().clockKinds().isEmpty());
      String reason = String.valueOf(failed.getMessage());
      return new Outcome(job, Status.ERROR, false, "", "", reason, seen, "", watch.millis(), 0);
    }
  }

  private void ended(Outcome result, long endMillis, Listener listener) {
    between = new Stopwatch();
    Outcome outcome = result.with(result.seen(), endMillis);
    errors = outcome.status() == Status.ERROR ? errors + 1 : 0;
    if (errors > 0 && (errors >= MOST_ERRORS || trials.isEmpty())) {
      String hint =
          target.watchesDisks()
              ? "; explore puts the server's data on a FUSE file system: if the server cannot run"
                  + " on FUSE, pass --faults mixed, which leaves out the disk faults"
              : "";
      throw new UncheckedIOException(new NotStartedException(outcome.reason() + hint));
    }
    files.append(record(outcome));
    Set<String> evidence = new HashSet<>();
    for (Finding each : findings.distinct()) {
      evidence.addAll(List.of(each.first.folder(), each.smallest.folder()));
    }
    files.prune(outcome.folder(), evidence, outcome.status());
    var _ = write();
    String status = outcome.status().name().toLowerCase(Locale.ROOT);
    String what =
        title(outcome.job()) + (outcome.status() == Status.VALID ? "" : ": " + outcome.reason());
    listener.ended("%4d %4d s  %-7s %s".formatted(trials.size(), endMillis / 1_000, status, what));
  }

  /** Records an outcome, and returns it reduced to its new coverage. */
  private Outcome record(Outcome outcome) {
    Outcome news = outcome.with(frontier.ended(outcome), outcome.endMillis());
    findings.ended(outcome);
    allMillis += outcome.millis();
    followUpMillis += outcome.job().finding() > 0 ? outcome.millis() : 0;
    String purpose = outcome.job().purpose().name().toLowerCase(Locale.ROOT);
    trials.add(
        new ExploreTable.Trial(
            purpose,
            outcome.status(),
            outcome.proven(),
            outcome.endMillis(),
            frontier.coverage(),
            outcome.ownMillis()));
    return news;
  }

  private static String title(Job job) {
    Script script = job.script();
    return switch (job.purpose()) {
      case LEARN ->
          "learn "
              + script.steps().stream()
                  .map(Script.Step::phase)
                  .filter(phase -> !phase.isEmpty())
                  .reduce((one, other) -> one + ", " + other)
                  .orElse("sustained writes");
      case CRASH -> Frontier.describe(job);
      case MIX, VARY -> Mutations.pair(script.workload(), String.join(", ", script.kinds()));
      case SWARM -> script.workload() + " in " + script.stretches().size() + " stretches";
      case REPLAY -> "replay finding " + job.finding();
      case SHRINK ->
          "shrink finding %d to %s"
              .formatted(job.finding(), Wording.count(script.faults().size(), "fault"));
    };
  }

  private ExploreTable write() {
    List<ExploreTable.Finding> found = findings.distinct().stream().map(this::describe).toList();
    return files.write(target, found, frontier, List.copyOf(trials));
  }

  private ExploreTable.Finding describe(Finding finding) {
    Outcome smallest = finding.smallest;
    String state =
        finding.confirmed
            ? "confirmed by a replay, "
                + (finding.shrunk() ? "then shrunk" : "but not fully shrunk")
            : finding.replays == 0
                ? "not replayed yet"
                : "not reproduced in " + Wording.count(finding.replays, "replay");
    String name =
        finding.first.anomaly() + (smallest.cause().isEmpty() ? "" : " (" + smallest.cause() + ")");
    return new ExploreTable.Finding(
        finding.number,
        name,
        finding.status(),
        smallest.reason(),
        title(finding.first.job()),
        finding.first.endMillis(),
        finding.hits,
        state,
        target.schedule(smallest.job().script()),
        files.again(target, finding.number),
        smallest.folder() + "/report.html");
  }
}
