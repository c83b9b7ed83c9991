package dev.assay.lab.explore;

import dev.assay.lab.explore.budget.Parallelism;
import dev.assay.lab.explore.budget.TimeBudget;
import dev.assay.lab.explore.budget.TrialDurations;
import dev.assay.lab.explore.finding.Avoidance;
import dev.assay.lab.explore.protocol.ChainTrials;
import dev.assay.lab.explore.trial.Feedback;
import dev.assay.lab.explore.trial.Generator;
import dev.assay.lab.explore.trial.Job;
import dev.assay.lab.explore.trial.Outcome;
import dev.assay.lab.explore.trial.Purpose;
import dev.assay.lab.explore.trial.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next trial. A trial that checks a violation comes first. Otherwise, it comes from the
 * generator that has had the least time for its {@linkplain Generators.Share share}.
 */
final class TrialScheduler {
  /** Each generator starts with this much time, so that the larger shares have the first trials. */
  private static final long FIRST_MILLIS = 3_000;

  final TrialDurations durations;
  private final Target target;
  private final Generators generators;
  private final TrialErrors errors;
  private final Avoidance avoidance;
  private final Map<Purpose, Long> spentMillis = new EnumMap<>(Purpose.class);

  /** Each is charged its expected time at the start, which is corrected at the end. */
  private final List<Running> running = new ArrayList<>();

  private record Running(Job job, long chargedMillis) {}

  TrialScheduler(Target target, Generators generators, TrialErrors errors) {
    this.errors = errors;
    this.target = target;
    this.generators = generators;
    this.avoidance = new Avoidance(target, generators.findings);
    this.durations = new TrialDurations();
  }

  /** Null if no trial may start before another ends. */
  @Nullable Job next(TimeBudget budget, Parallelism limits, RandomGenerator random) {
    List<Job> jobs = running.stream().map(Running::job).toList();
    if (jobs.stream().anyMatch(Job::alone) || jobs.size() >= open(limits, budget, jobs.size())) {
      return null;
    }
    Job check = generators.nextCheck().filter(budget::admitsCheck).orElse(null);
    if (check != null) {
      return check.alone() && !jobs.isEmpty() ? null : check;
    }
    Generator.Turn turn = new Generator.Turn(avoidance.next(jobs, random), budget::admits, random);
    for (Generators.Share each :
        generators.shares.stream().sorted(Comparator.comparingDouble(this::usage)).toList()) {
      Job job = proposal(each, turn);
      if (job != null && budget.admits(job)) {
        if (hasRoom(job, jobs, limits)) {
          return job;
        } else if (isVirtual(job)) {
          // The room that is left is for real time, which must still wait for its turn.
          return null;
        }
      }
    }
    return null;
  }

  private @Nullable Job proposal(Generators.Share share, Generator.Turn turn) {
    try {
      Job job = errors.hasGivenUp(share.purpose()) ? null : share.generator().next(turn);
      return job == null ? null : job.with(target.placed(job.trial(), false));
    } catch (RuntimeException | AssertionError | StackOverflowError error) {
      errors.failed(share.purpose(), error);
      return null;
    }
  }

  private double usage(Generators.Share share) {
    long spent = FIRST_MILLIS + spentMillis.getOrDefault(share.purpose(), 0L);
    boolean usual = target.isDeterministic() && !target.startsSlowly();
    return (double) spent / (usual ? share.virtual() : share.real());
  }

  private int open(Parallelism limits, TimeBudget budget, int count) {
    ChainTrials chains = generators.chains;
    if (target.isDeterministic()) {
      return limits.most();
    }
    int timed = limits.timed(chains.areSlow() && chains.areNew());
    return generators.states.isOn()
        ? Math.max(timed, limits.open(budget.elapsedMillis(), count, chains.areNew()))
        : timed;
  }

  private boolean hasRoom(Job job, List<Job> jobs, Parallelism limits) {
    if (target.isDeterministic()) {
      long alike = jobs.stream().filter(each -> isVirtual(each) == isVirtual(job)).count();
      return alike < (isVirtual(job) ? limits.virtual() : limits.besideVirtual());
    }
    long timed = jobs.stream().filter(each -> each.purpose().dependsOnTiming()).count();
    return !job.purpose().dependsOnTiming() || timed < limits.timed(generators.chains.areSlow());
  }

  private boolean isVirtual(Job job) {
    return target.isDeterministic() && !job.trial().realTime();
  }

  void started(Job job) {
    long expected = Math.max(FIRST_MILLIS, durations.expectedMillis(job));
    running.add(new Running(job, expected));
    spentMillis.merge(job.purpose(), expected, Long::sum);
    generators.started(job);
  }

  /** Records a finished trial, and returns its new feedback. */
  Feedback ended(Outcome outcome) {
    Job job = outcome.job();
    Running trial = running.stream().filter(each -> each.job.equals(job)).findFirst().orElseThrow();
    running.remove(trial);
    long cost = outcome.costMillis(target);
    spentMillis.merge(job.purpose(), cost - trial.chargedMillis, Long::sum);
    Feedback news = generators.ended(outcome);
    avoidance.ended(outcome);
    durations.ended(outcome);
    return news;
  }

  /** Forgets a trial that was abandoned. */
  void abandoned(Job job) {
    running.removeIf(each -> each.job.equals(job));
    generators.findings.abandoned(job);
  }
}
