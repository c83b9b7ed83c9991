package dev.assay.search;

import dev.assay.batch.Shard;
import dev.assay.batch.Trials;
import dev.assay.search.budget.Parallelism;
import dev.assay.search.budget.TimeBudget;
import dev.assay.search.finding.Findings;
import dev.assay.search.finding.WaiverCheck;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Omission;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Target;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** A search without a deadline, whose trials the test ends one by one. */
final class OneLane {
  static final long SEED = 44;

  final Generators generators;
  final TrialScheduler scheduler;
  final TimeBudget budget;
  final RandomGenerator random = new SplittableRandom(SEED);

  OneLane(Target target, Shard shard) {
    this(Hostings.only(target), shard);
  }

  OneLane(Hostings hostings, Shard shard) {
    Findings findings = new Findings(WaiverCheck.NONE);
    generators = new Generators(hostings, shard, findings);
    Path nowhere = Path.of("/dev/null");
    // An error of a generator cannot be recorded there, and so fails the test.
    var files = new ExploreFiles(nowhere, SEED, hostings.command().toString());
    scheduler = new TrialScheduler(hostings, generators, new TrialErrors(hostings, files, _ -> {}));
    Trials loop = new Trials(1, Duration.ofDays(1), () -> 0);
    budget = new TimeBudget(loop, Duration.ZERO, scheduler.durations);
  }

  /** Leaves all further time to the other generators. */
  OneLane covered() {
    Generator.Turn turn = Searches.turn(Omission.NONE);
    for (Job job; (job = generators.covering.next(turn)) != null; ) {
      generators.covering.started(job);
      generators.covering.ended(Searches.valid(job, Searches.virtual()));
    }
    return this;
  }

  Job start() {
    Job job = Objects.requireNonNull(scheduler.next(budget, Parallelism.exactly(1), random));
    scheduler.started(job);
    return job;
  }

  void end(Outcome outcome) {
    var _ = scheduler.ended(outcome);
  }
}
