package dev.assay.search;

import dev.assay.batch.Circumstances;
import dev.assay.batch.Shard;
import dev.assay.batch.Trials;
import dev.assay.batch.Waivers;
import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.Status;
import dev.assay.search.budget.Parallelism;
import dev.assay.search.finding.Findings;
import dev.assay.search.finding.WaiverCheck;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Violations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** A whole search with one lane, whose trials only advance a clock. */
final class FakeSearch {
  Target target = Searches.target(3, true);
  final AtomicLong clockMillis = new AtomicLong();
  final List<Outcome> outcomes = new ArrayList<>();
  final List<String> lines = new CopyOnWriteArrayList<>();
  final List<String> found = new ArrayList<>();
  final List<Integer> foundNumbers = new ArrayList<>();
  Waivers waivers = Waivers.NONE;
  Duration startup = Duration.ZERO;
  int mostFindings = Findings.MOST;
  ToLongFunction<Job> millis = job -> 2_000L * (1 + job.trial().stretches().size());

  /** A trial's violation as {@code guarantee: anomaly}; empty if it is valid. */
  Function<Job, String> server = _ -> "";

  /** The error that ends a trial, if any. */
  Function<Job, Optional<Throwable>> error = _ -> Optional.empty();

  /** Whether a trial's cluster starts. */
  Predicate<Job> starts = _ -> true;

  private final Path folder;

  FakeSearch(Path folder) {
    this.folder = folder;
  }

  /** Resumes the search, if the folder has one. */
  SearchSummary run(Duration budget) throws IOException, InterruptedException {
    clockMillis.set(0);
    ExploreFiles files = new ExploreFiles(folder, 1, Hostings.only(target).command().toString());
    Trials loop = new Trials(1, budget, () -> clockMillis.get() * 1_000_000);
    return new Explorer(Hostings.only(target), new Shard(1, 1), files, waivers, new Lines())
        .search(
            new Explorer.Limits(loop, startup, Parallelism.exactly(1), mostFindings), this::run);
  }

  /** Notes the announcements, and for each finding how many trials had ended. */
  private final class Lines implements SearchListener {
    @Override
    public void notice(String line) {}

    @Override
    public void ended(String line) {}

    @Override
    public void progress(String line) {}

    @Override
    public void announce(String line) {
      lines.add(line);
    }

    @Override
    public void found(SearchSummary.Finding finding) {
      found.add(finding.name() + " after trial " + outcomes.size());
      foundNumbers.add(finding.number());
    }
  }

  private Optional<TrialRunner.Result> run(TrialRunner.Task task) throws IOException {
    Job job = task.job();
    ShrinkTrial shrinking = task.shrinking();
    long took = millis.applyAsLong(job);
    took = shrinking == null ? took : Math.min(took, shrinking.trials().budget().toMillis());
    clockMillis.addAndGet(took);
    Throwable thrown = error.apply(job).orElse(null);
    if (thrown != null || !starts.test(job)) {
      Outcome failed =
          thrown == null
              ? Outcome.of(job, Status.ERROR, false, "n1 exited", took)
              : TrialErrors.outcome(job, thrown, took);
      outcomes.add(failed);
      return Optional.of(new TrialRunner.Result(failed, null, thrown));
    }
    return Optional.of(new TrialRunner.Result(outcome(job, shrinking != null, took), null));
  }

  private Outcome outcome(Job job, boolean shrinks, long took) throws IOException {
    String violation = server.apply(job);
    String run = "runs/" + outcomes.size();
    Files.createDirectories(folder.resolve(run));
    boolean valid = violation.isEmpty();
    Status status = valid ? Status.VALID : Status.INVALID;
    Feedback seen = valid ? Searches.valid(job, target).feedback() : Feedback.NONE;
    String reason = violation + " in " + run;
    Outcome outcome = Outcome.of(job, status, true, reason, took).with(seen).in(run, took, null);
    if (!valid) {
      String workload = job.trial().workload();
      WaiverCheck check = new WaiverCheck(waivers, target.place().system());
      boolean waived = check.covers(workload, List.of(violation), Circumstances.NONE);
      outcome =
          outcome.violating(
              violation, "", new Violations(workload, List.of(violation), false, waived));
      if (shrinks) {
        outcome =
            outcome.with(
                job, Searches.shrunk(job.trial(), it -> !server.apply(job.with(it)).isEmpty()));
      }
    }
    outcome = target.isDeterministic() ? Searches.exact(outcome) : outcome;
    outcomes.add(outcome);
    return outcome;
  }
}
