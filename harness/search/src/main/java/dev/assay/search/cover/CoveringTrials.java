package dev.assay.search.cover;

import dev.assay.batch.Shard;
import dev.assay.checker.situation.SituationTable.Row;
import dev.assay.checker.situation.SituationTable.Tier;
import dev.assay.checker.situation.WorkloadJob;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Variety;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSetup;
import dev.assay.search.trial.UnprovenFaults;
import dev.assay.workloads.BuiltInWorkload;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Proposes trials for the situations and workloads that a search has not tested. A situation that a
 * trial has missed is tried again in a shorter trial. Every shard covers the required situations,
 * so that its verdict stands alone, and the shards divide the rest.
 */
public final class CoveringTrials implements Generator {
  /**
   * The most situations in a trial, for each attempt. One bad step can cost a trial its verdict.
   */
  private static final List<Integer> SIZES = List.of(8, 3, 1, 1, 1);

  /** A situation that is not required gets this number of attempts. */
  private static final int OPTIONAL_ATTEMPTS = 2;

  private static final long CALM_MILLIS = 2_000;
  private static final long LEAD_MILLIS = 200;

  /** Operations are most of a trial's cost, and a situation needs only a few. */
  private static final long RATE = 20;

  public final Coverage coverage;
  private final Target target;
  private final UnprovenFaults unproven;
  private final List<Row> own;

  /** By the id of a situation, or by workload. */
  private final Map<String, Integer> attempts = new HashMap<>();

  private final Set<String> running = new HashSet<>();
  private final Map<WorkloadJob, Integer> trials = new EnumMap<>(WorkloadJob.class);

  public CoveringTrials(Target target, Shard shard, UnprovenFaults unproven) {
    this.target = target;
    this.unproven = unproven;
    this.coverage = new Coverage(target);
    List<Row> all = coverage.rows();
    this.own =
        IntStream.range(0, all.size())
            .filter(at ->
                all.get(at).tier() == Tier.REQUIRED || at % shard.parts() == shard.index() - 1)
            .mapToObj(all::get)
            .toList();
  }

  @Override
  public @Nullable Job next(Turn turn) {
    return trial(open(turn.omission().from(target)), turn).orElse(null);
  }

  /** A trial for what a valid search must test; empty if none is worth trying. */
  public Optional<Job> required(Turn turn) {
    List<Row> rows = open(target).stream().filter(row -> row.tier() == Tier.REQUIRED).toList();
    return trial(rows, new Turn(Omission.NONE, turn.fits(), turn.random()))
        .or(() ->
            coverage.untestedWorkloads().stream()
                .filter(it -> attempts(it) < 2 && !running.contains(it))
                .min(Comparator.comparingInt(this::attempts))
                .map(it -> new Job(Purpose.COVER, Trial.of(it).work(CALM_MILLIS))));
  }

  /** The rows that are worth a trial, with the most urgent one first. */
  private List<Row> open(Target allowed) {
    List<String> kinds = unproven.worthTrying(allowed.kinds(), false);
    return own.stream()
        .filter(row -> !coverage.isReached(row) && !running.contains(id(row)))
        .filter(row ->
            attempts(id(row)) < (row.tier() == Tier.REQUIRED ? SIZES.size() : OPTIONAL_ATTEMPTS))
        .filter(row -> kinds.contains(row.kind()))
        .filter(
            row -> row.situation().beneath().isEmpty() || kinds.contains(row.situation().beneath()))
        .filter(row -> !workloads(row, allowed).isEmpty())
        .sorted(
            Comparator.comparing((Row row) -> row.tier() != Tier.REQUIRED)
                .thenComparingInt(row -> attempts(id(row)))
                .thenComparing(Row::tier)
                .thenComparingInt(row -> trials.getOrDefault(row.situation().job(), 0)))
        .toList();
  }

  private List<String> workloads(Row row, Target allowed) {
    return coverage.workloads(row).stream().filter(allowed.workloads()::contains).toList();
  }

  /** A trial of the first row, and of as many like it as fit. */
  private Optional<Job> trial(List<Row> rows, Turn turn) {
    if (rows.isEmpty()) {
      return Optional.empty();
    }
    Row first = rows.getFirst();
    WorkloadJob served = first.situation().job();
    int attempt = attempts(id(first));
    List<Row> alike =
        rows.stream()
            .filter(row -> row.situation().job() == served && row.tier() == first.tier())
            .filter(row -> attempts(id(row)) == attempt)
            .limit(SIZES.get(attempt))
            .toList();
    List<String> workloads = workloads(first, turn.omission().from(target));
    Trial trial = start(workloads.get(trials.getOrDefault(served, 0) % workloads.size()));
    SituationSteps steps = new SituationSteps(target, turn.random());
    List<String> aims = new ArrayList<>();
    Job job = null;
    for (Row row : alike) {
      trial = steps.add(trial, row);
      aims.add(id(row));
      Job longer = Job.covering(trial.work(LEAD_MILLIS), aims);
      if (job != null && !turn.fits().test(longer)) {
        break;
      }
      job = longer;
    }
    return Optional.ofNullable(job);
  }

  /** Two clients on each node are enough for a holder and a waiter there. */
  private Trial start(String workload) {
    RunSpec place = target.place();
    List<String> extras = new ArrayList<>(target.extras(workload));
    if (coverage.isResident(workload) && !extras.contains(BuiltInWorkload.LEASES)) {
      extras.add(BuiltInWorkload.LEASES);
    }
    int clients = Math.min(place.concurrency(), 2 * Math.max(2, place.nodes()));
    Long rate = place.rate() > 0 ? null : RATE;
    return Trial.of(workload)
        .with(new TrialSetup(null, clients, rate, Variety.USUAL.withExtras(extras), null))
        .work(LEAD_MILLIS);
  }

  private static String id(Row row) {
    return row.situation().id();
  }

  private int attempts(String aim) {
    return attempts.getOrDefault(aim, 0);
  }

  private static List<String> aims(Job job) {
    return job.situations().isEmpty() ? List.of(job.trial().workload()) : job.situations();
  }

  @Override
  public void started(Job job) {
    if (job.purpose() == Purpose.COVER) {
      running.addAll(aims(job));
      aims(job).forEach(it -> attempts.merge(it, 1, Integer::sum));
      trials.merge(WorkloadJob.of(job.trial().workload()), 1, Integer::sum);
    }
  }

  @Override
  public void ended(Outcome outcome) {
    if (outcome.job().purpose() == Purpose.COVER) {
      aims(outcome.job()).forEach(running::remove);
    }
    coverage.add(outcome);
  }
}
