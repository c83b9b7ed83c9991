package dev.assay.search.protocol;

import dev.assay.batch.Shard;
import dev.assay.batch.cover.CoverPlanner;
import dev.assay.batch.cover.CoverResult;
import dev.assay.batch.cover.Missing;
import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.checker.situation.SituationTable.Tier;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.run.RunFiles;
import dev.assay.engine.cover.CoverRun;
import dev.assay.engine.cover.CoverScope;
import dev.assay.engine.cover.SystemTraits;
import dev.assay.report.suite.SituationRow;
import dev.assay.report.suite.Status;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSetup;
import dev.assay.search.trial.UnprovenFaults;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Proposes trials for the situations and workloads that a search has not tested. Every shard covers
 * the required situations, so that its verdict stands alone, and the shards divide the rest.
 */
public final class CoveringTrials implements Generator {
  private static final long CALM_MILLIS = 2_000;
  private static final int MOST_CALM_TRIALS = 2;

  private final Target target;
  private final UnprovenFaults unproven;
  private final CoverPlanner planner;
  private final Set<Row> share;
  private final Set<String> tested = new HashSet<>();

  /** Of the trials without faults, by workload. */
  private final Map<String, Integer> attempts = new HashMap<>();

  private final Set<String> running = new HashSet<>();
  private final Set<String> linked = new HashSet<>();

  public CoveringTrials(Target target, Shard shard, UnprovenFaults unproven) {
    this.target = target;
    this.unproven = unproven;
    SystemTraits traits = target.scope().traits();
    planner =
        new CoverPlanner(
            new CoverScope(target.place(), traits, target.workloads(), target.kinds()));
    share = Set.copyOf(shard.dealt(planner.coverage.rows()));
  }

  @Override
  public @Nullable Job next(Turn turn) {
    return trial(row -> row.tier() == Tier.REQUIRED || share.contains(row), turn).orElse(null);
  }

  /** A trial for what a valid search must test; empty if none is worth trying. */
  public Optional<Job> required(Turn turn) {
    Turn whole = new Turn(Omission.NONE, turn.fits(), turn.random());
    return trial(row -> row.tier() == Tier.REQUIRED, whole)
        .or(() ->
            untested().stream()
                .filter(it -> attempts(it) < MOST_CALM_TRIALS && !running.contains(it))
                .min(Comparator.comparingInt(this::attempts))
                .map(it -> new Job(Purpose.COVER, Trial.of(it).work(CALM_MILLIS))));
  }

  private Optional<Job> trial(Predicate<Row> wanted, Turn turn) {
    Target allowed = turn.omission().from(target);
    List<String> kinds = unproven.worthTrying(allowed.kinds(), false);
    Predicate<Row> possible = row -> kinds.containsAll(row.kinds());
    return planner
        .next(
            wanted.and(possible),
            allowed.workloads(),
            run -> turn.fits().test(job(run)),
            turn.random())
        .map(CoveringTrials::job);
  }

  private static Job job(CoverRun run) {
    var setup = new TrialSetup(null, run.clients(), run.rate(), run.variety(), null);
    var faults = run.faults().stream().map(it -> it.with(PlanCodec.STEPWISE, true)).toList();
    Trial trial = Trial.of(run.workload()).with(setup).following(faults, run.millis());
    return Job.covering(trial, run.aims());
  }

  /** Whether a trial is aimed at situations that are neither required nor of holders. */
  public boolean isFurther(Job job) {
    return !target.scope().traits().hasHolders(job.trial().workload())
        && aims(job).anyMatch(row -> row.tier() != Tier.REQUIRED);
  }

  private Stream<Row> aims(Job job) {
    return planner.coverage.rows().stream()
        .filter(row -> job.situations().contains(row.situation().id()));
  }

  /** The folders to which the table links: those of the valid trials of required situations. */
  public Set<String> linkedRuns() {
    return Set.copyOf(linked);
  }

  private int attempts(String workload) {
    return attempts.getOrDefault(workload, 0);
  }

  /** The workloads that no trial with a verdict has run. */
  public List<String> untested() {
    return target.workloads().stream().filter(it -> !tested.contains(it)).toList();
  }

  /** What a valid search must still test. */
  public Missing missing() {
    return planner.coverage.missing(_ -> true, untested());
  }

  public List<SituationRow> table() {
    return planner.coverage.table();
  }

  @Override
  public void started(Job job) {
    String workload = job.trial().workload();
    if (!job.situations().isEmpty()) {
      planner.started(workload, job.situations());
    } else if (job.purpose() == Purpose.COVER) {
      running.add(workload);
      attempts.merge(workload, 1, Integer::sum);
    }
  }

  @Override
  public void ended(Outcome outcome) {
    Job job = outcome.job();
    String workload = job.trial().workload();
    if (job.purpose() == Purpose.COVER && job.situations().isEmpty()) {
      running.remove(workload);
    }
    if (outcome.status() == Status.VALID || outcome.status() == Status.INVALID) {
      tested.add(workload);
    }
    String report = "";
    if (outcome.status() == Status.VALID
        && !outcome.folder().isEmpty()
        && aims(job).anyMatch(row -> row.tier() == Tier.REQUIRED)) {
      linked.add(outcome.folder());
      report = new RunFiles(Path.of(outcome.folder())).report().toString();
    }
    planner.ended(
        new CoverResult(
            workload,
            job.situations(),
            outcome.status(),
            outcome.reason(),
            outcome.feedback().situations(),
            outcome.feedback().activity().proven().keySet(),
            outcome.millis(),
            report));
  }
}
