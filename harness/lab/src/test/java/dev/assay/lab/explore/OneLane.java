package dev.assay.lab.explore;

import dev.assay.lab.Shard;
import dev.assay.lab.Trials;
import dev.assay.lab.explore.Outcome.Job;
import java.time.Duration;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** A search without a deadline, whose trials the test ends one by one. */
final class OneLane {
  static final long SEED = 44;

  final Sources sources;
  final TrialScheduler scheduler;
  final TimeBudget budget;
  final RandomGenerator random = new SplittableRandom(SEED);

  OneLane(Target target, Shard shard) {
    Findings findings = new Findings(WaiverCheck.NONE);
    sources = new Sources(target, shard, findings);
    scheduler = new TrialScheduler(target, sources, findings);
    Trials loop = new Trials(1, Duration.ofDays(1), () -> 0);
    budget = new TimeBudget(loop, Duration.ZERO, scheduler.durations, _ -> {});
  }

  Job start() {
    Job job = Objects.requireNonNull(scheduler.next(budget, Lanes.exactly(1), 1, random));
    scheduler.started(job);
    return job;
  }

  void end(Outcome outcome) {
    var _ = scheduler.ended(outcome);
  }
}
