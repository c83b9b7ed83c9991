package dev.assay.search;

import dev.assay.batch.Shard;
import dev.assay.batch.Trials;
import dev.assay.cluster.disk.DiskLoss;
import dev.assay.report.suite.Status;
import dev.assay.search.budget.Parallelism;
import dev.assay.search.budget.TimeBudget;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Goal;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.StateCut;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/** A search on a fake clock, whose trials are all valid and may overlap. */
final class FakeMachine {
  /** The share of the processors that a trial keeps busy. */
  private static final double LOAD = 0.35;

  final List<Outcome> outcomes = new ArrayList<>();
  private final Queue<Outcome> running =
      new PriorityQueue<>(Comparator.comparingLong(Outcome::endMillis));
  private final Hostings hostings;
  private final Target target;

  private final long stretchMillis;
  private long nowMillis;
  Parallelism lanes = new Parallelism(1, 2, 8, () -> LOAD * (running.size() + 1));

  FakeMachine(Target target, long stretchMillis) {
    this(Hostings.only(target), stretchMillis);
  }

  FakeMachine(Hostings hostings, long stretchMillis) {
    this.hostings = hostings;
    this.target = hostings.combined();
    this.stretchMillis = stretchMillis;
  }

  void search(Duration length) {
    Trials loop = new Trials(lanes.most(), length, () -> nowMillis * 1_000_000);
    TrialScheduler scheduler = new OneLane(hostings, new Shard(1, 1)).scheduler;
    TimeBudget budget = new TimeBudget(loop, Duration.ZERO, scheduler.durations);
    RandomGenerator random = new SplittableRandom(1);
    while (true) {
      Job job = loop.over() ? null : scheduler.next(budget, lanes, random);
      if (job != null) {
        scheduler.started(job);
        budget.started();
        running.add(outcome(job));
      } else if (running.isEmpty()) {
        return;
      } else {
        Outcome outcome = running.remove();
        nowMillis = outcome.endMillis();
        outcomes.add(outcome);
        var _ = scheduler.ended(outcome);
      }
    }
  }

  /** The time that trials of this purpose took between two moments of the search. */
  long seconds(Purpose purpose, long from, long to) {
    return outcomes.stream()
            .filter(each -> each.job().purpose() == purpose)
            .mapToLong(each ->
                Math.clamp(each.endMillis(), 1_000 * from, 1_000 * to)
                    - Math.clamp(each.endMillis() - each.millis(), 1_000 * from, 1_000 * to))
            .sum()
        / 1_000;
  }

  private Outcome outcome(Job job) {
    Trial trial = job.trial();
    long millis =
        trial.stretches().isEmpty()
            ? trial.workMillis() + (1_000 + stretchMillis / 2) * (1 + trial.faults().size())
            : stretchMillis * (1 + trial.stretches().size());
    Feedback seen = Searches.valid(job, target).feedback();
    if (job.purpose() == Purpose.LEARN && target.computesStates()) {
      seen = seen.with(states(job.title()));
    }
    return Outcome.of(job, Status.VALID, true, "", millis).with(seen).endedAt(nowMillis + millis);
  }

  private static List<StateCut> states(String phase) {
    List<StateCut> cuts = new ArrayList<>(List.of(StateTrialsTest.CONTROL));
    for (int at = 0; at < 60; at++) {
      List<String> point = List.of(phase + "|leader|write:" + at / 3 + "|");
      List<String> nodes = List.of("n1", "n3");
      List<String> features = List.of("a", "b", "c", "d");
      cuts.add(
          new StateCut(
              phase,
              at,
              DiskLoss.KILL,
              "n1",
              nodes,
              point,
              point.stream().map(Goal::read).toList(),
              features,
              1,
              false));
    }
    return cuts;
  }

  /** The number of trials on virtual time that were running at a second of the search. */
  long virtualAt(long second) {
    long at = 1_000 * second;
    return outcomes.stream()
        .filter(it ->
            !it.job().trial().realTime()
                && it.endMillis() - it.millis() <= at
                && at < it.endMillis())
        .count();
  }
}
