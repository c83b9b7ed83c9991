package dev.assay.lab.explore;

import dev.assay.lab.Shard;
import dev.assay.lab.Trials;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.suite.Waivers;
import dev.assay.report.suite.ExploreTable;
import dev.assay.report.suite.SuiteTable.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** A whole search with one lane, whose trials only advance a clock. */
final class FakeSearch {
  final Target target = Searches.target(3, true);
  final AtomicLong clockMillis = new AtomicLong();
  final List<Outcome> outcomes = new ArrayList<>();
  final List<String> lines = new CopyOnWriteArrayList<>();
  Waivers waivers = Waivers.NONE;
  Duration startup = Duration.ZERO;
  int mostFindings = Findings.MOST;
  ToLongFunction<Job> millis = job -> 2_000L * (1 + job.script().stretches().size());

  /** A trial's violation as {@code guarantee: anomaly}; empty if it is valid. */
  Function<Job, String> server = _ -> "";

  private final Path folder;

  FakeSearch(Path folder) {
    this.folder = folder;
  }

  /** Resumes the search, if the folder has one. */
  ExploreTable run(Duration budget) throws IOException, InterruptedException {
    clockMillis.set(0);
    ExploreFiles files = new ExploreFiles(folder, 1, target.command().toString());
    Trials loop = new Trials(1, budget, () -> clockMillis.get() * 1_000_000);
    return new Explorer(target, new Shard(1, 1), files, waivers)
        .search(loop, startup, Lanes.exactly(1), mostFindings, lines::add, each -> run(each.job()));
  }

  private TrialRunner.Result run(Job job) throws IOException {
    long took = millis.applyAsLong(job);
    clockMillis.addAndGet(took);
    String violation = server.apply(job);
    String run = "runs/" + outcomes.size();
    Files.createDirectories(folder.resolve(run));
    boolean valid = violation.isEmpty();
    Status status = valid ? Status.VALID : Status.INVALID;
    Outcome.Seen seen = valid ? Searches.valid(job, target).seen() : Outcome.Seen.NOTHING;
    String reason = violation + " in " + run;
    Outcome outcome = new Outcome(job, status, true, violation, "", reason, seen, run, took, 0);
    if (!valid) {
      String workload = job.script().workload();
      WaiverCheck check = new WaiverCheck(waivers, target.place().system());
      boolean waived = check.find(workload, violation, false).isPresent();
      outcome = outcome.with(new Violations(workload, List.of(violation), false, waived));
    }
    outcomes.add(outcome);
    return new TrialRunner.Result(outcome, null);
  }
}
