package dev.assay.search;

import dev.assay.report.suite.SearchSummary;
import dev.assay.report.suite.Status;
import dev.assay.search.budget.Parallelism;
import dev.assay.search.budget.TimeBudget;
import dev.assay.search.budget.TrialDurations;
import dev.assay.search.finding.Avoidance;
import dev.assay.search.finding.Finding;
import dev.assay.search.protocol.CoveringTrials;
import dev.assay.search.trial.Feedback;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Hostings;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the next trial. A trial that checks a violation comes first, then one of the {@link
 * CoveringTrials} as far as their time allows, and then one that leads to crash points. Otherwise,
 * it comes from the generator that has had the least time for its {@linkplain Shares share}.
 */
final class TrialScheduler {
  /** A running trial is charged at least this. */
  private static final long LEAST_MILLIS = 3_000;

  /** The generators that lead to a crash point. A later one needs fewer trials to reach it. */
  private static final List<Purpose> TOWARDS_A_CRASH =
      List.of(Purpose.LEARN, Purpose.STATE, Purpose.CRASH);

  /** If this many of their trials have hit no crash point, they wait for their turns. */
  private static final int MAX_EARLY_TRIALS = 5;

  /** The replays that {@link #mayWait} get this part of one lane. */
  private static final double REPLAY_SHARE = 0.5;

  /** The required situations and those of holders get this part of the time. */
  private static final double BASIC_SHARE = 0.4;

  /** The others get this part, since walks and chains reach many of them in passing. */
  private static final double FURTHER_SHARE = 0.1;

  /** A trial that runs alone is charged for this many lanes. */
  private static final int ALONE_LANES = 4;

  final TrialDurations durations;
  final Shares shares;
  private final Hostings hostings;
  private final Lanes lanes;
  private final Generators generators;
  private final TrialErrors errors;
  private final Avoidance avoidance;
  private final Map<Purpose, Long> spentMillis = new EnumMap<>(Purpose.class);

  /**
   * The planned length of each generator's last proposal that has not started. It keeps a long
   * trial, which is costly to draw, from being drawn and declined at every turn.
   */
  private final Map<Purpose, Long> proposedMillis = new EnumMap<>(Purpose.class);

  /** Each is charged its expected time at the start, which is corrected at the end. */
  private final List<Running> running = new ArrayList<>();

  private int crashSearchTrials;
  private long replayMillis;
  private long furtherMillis;

  private record Running(Job job, long chargedMillis) {}

  TrialScheduler(Hostings hostings, Generators generators, TrialErrors errors) {
    this.errors = errors;
    this.hostings = hostings;
    this.lanes = new Lanes(hostings, generators.chains, generators.states);
    this.generators = generators;
    this.avoidance = new Avoidance(hostings.combined(), generators.findings);
    this.durations = new TrialDurations();
    this.shares = new Shares(hostings.combined());
  }

  /** Null if no trial may start before another ends. */
  @Nullable Job next(TimeBudget budget, Parallelism limits, RandomGenerator random) {
    List<Job> jobs = running.stream().map(Running::job).toList();
    if (jobs.stream().anyMatch(Job::alone)
        || jobs.size() >= lanes.open(limits, budget, jobs.size())) {
      return null;
    }
    Job urgent =
        generators.nextCheck(it -> mayWait(it, budget)).filter(budget::admitsCheck).orElse(null);
    if (urgent != null) {
      return urgent.alone() && !jobs.isEmpty() ? null : urgent;
    }
    Generator.Turn turn = new Generator.Turn(avoidance.next(jobs, random), budget::admits, random);
    return covering(budget, jobs, turn)
        .filter(it -> lanes.hasRoom(it, jobs, limits))
        .orElseGet(() -> drawn(budget, limits, jobs, turn));
  }

  private @Nullable Job drawn(
      TimeBudget budget, Parallelism limits, List<Job> jobs, Generator.Turn turn) {
    boolean early = needsCrashPoint(jobs);
    Job scenario = !early && needsScenario(jobs) ? proposal(Purpose.LEARN, turn) : null;
    if (scenario != null && budget.admits(scenario) && lanes.hasRoom(scenario, jobs, limits)) {
      return scenario;
    }
    Job next = null;
    double least = Double.MAX_VALUE;
    for (Purpose each : inTurn(early)) {
      if (next != null && (early || usage(each) >= least)) {
        break;
      }
      Job job = proposal(each, turn);
      if (job == null || !budget.admits(job)) {
        continue;
      }
      proposedMillis.put(each, plannedMillis(job));
      if (lanes.hasRoom(job, jobs, limits)) {
        double after = usage(each);
        next = after < least ? job : next;
        least = Math.min(least, after);
      } else if (hostings.isVirtual(job)) {
        // The room that is left is for real time, which must still wait for its turn.
        break;
      }
    }
    return next;
  }

  /** In the second half of a search without findings, nothing delays what its verdict needs. */
  private Optional<Job> covering(TimeBudget budget, List<Job> jobs, Generator.Turn turn) {
    boolean late = budget.isHalfSpent() && generators.findings.count() == 0;
    boolean yields = late && hostings.combined().triesCrashes() && needsCrashPoint(jobs);
    return (late ? generators.covering.required(turn) : Optional.<Job>empty())
        .map(generators::placed)
        .filter(budget::admits)
        .or(() ->
            Optional.ofNullable(yields ? null : proposal(Purpose.COVER, turn))
                .filter(this::isDue)
                .filter(budget::admits));
  }

  private boolean isDue(Job covering) {
    long all = spentMillis.values().stream().mapToLong(it -> it).sum();
    // A further trial counts in advance, or else it would delay the first walks and chains.
    return generators.covering.isFurther(covering)
        ? furtherMillis + LEAST_MILLIS <= FURTHER_SHARE * all
        : spentMillis.getOrDefault(Purpose.COVER, 0L) <= BASIC_SHARE * all;
  }

  /**
   * On real time, a long trial keeps many short ones from its lane, so its length counts in
   * advance. On virtual time, the order of the trials must not depend on measured durations.
   */
  private long plannedMillis(Job job) {
    if (hostings.usual().isDeterministic()) {
      return 0;
    }
    return job.purpose() == Purpose.SHRINK ? Explorer.REAL_SHRINK_MILLIS : expectedMillis(job);
  }

  /** Even the first trial of its kind takes as long as its plan, unless time is virtual. */
  private long expectedMillis(Job job) {
    long planned = hostings.isVirtual(job) ? 0 : job.trial().workMillis();
    return Math.max(planned, durations.expectedMillis(job));
  }

  /**
   * On real time, a replay may take minutes, and that of a missed deadline keeps all other trials
   * waiting. Once another finding has made the search invalid, replays get only a part of its time.
   */
  private boolean mayWait(Job replay, TimeBudget budget) {
    Finding finding = generators.findings.numbered(replay.finding());
    long cost = replayCost(replay, finding.smallest().millis());
    long others = generators.findings.count() - (finding.status() == Status.INVALID ? 1 : 0);
    return cost > 0 && others > 0 && replayMillis + cost > REPLAY_SHARE * budget.elapsedMillis();
  }

  /** A crash state's replays are short, and are not charged. */
  private static long replayCost(Job job, long millis) {
    boolean live = job.purpose() == Purpose.REPLAY && job.state() == null;
    return job.alone() ? ALONE_LANES * millis : live ? millis : 0;
  }

  private List<Purpose> inTurn(boolean early) {
    Comparator<Purpose> urgency =
        Comparator.comparingInt(each -> early ? TOWARDS_A_CRASH.indexOf(each) : 0);
    return generators.all.keySet().stream()
        .sorted(urgency.reversed().thenComparingDouble(this::usage))
        .toList();
  }

  /**
   * A search without a crash point has no verdict, and a slow server may have time for only a few
   * trials. So from the second trial on, one lane works towards a crash point.
   */
  private boolean needsCrashPoint(List<Job> jobs) {
    return spentMillis.keySet().stream().anyMatch(it -> it != Purpose.COVER)
        && crashSearchTrials < MAX_EARLY_TRIALS
        && jobs.stream().noneMatch(each -> each.purpose().searchesCrashes())
        && generators.crashes.table().stream().noneMatch(SearchSummary.Point::hit);
  }

  /**
   * On real time, the share of the basic scenarios would spread them over many minutes, in which
   * the crashes would have only the points of the first few. So a third lane records them.
   */
  private boolean needsScenario(List<Job> jobs) {
    return !hostings.usual().isDeterministic()
        && generators.all.containsKey(Purpose.LEARN)
        && !generators.learning.isDone()
        && jobs.size() >= 2
        && jobs.stream().noneMatch(each -> each.purpose() == Purpose.LEARN);
  }

  private @Nullable Job proposal(Purpose purpose, Generator.Turn turn) {
    try {
      Generator generator = generators.all.getOrDefault(purpose, generators.covering);
      Job job = errors.hasGivenUp(purpose) ? null : generator.next(turn);
      return job == null ? null : generators.placed(job);
    } catch (RuntimeException | AssertionError | StackOverflowError error) {
      errors.failed(purpose, error);
      return null;
    }
  }

  private double usage(Purpose generator) {
    long proposed = proposedMillis.getOrDefault(generator, 0L);
    return (spentMillis.getOrDefault(generator, 0L) + proposed) / shares.of(generator);
  }

  /** Beside trials on virtual time, one on real time mostly waits, and so counts half. */
  private static long charged(Job job, long millis) {
    return job.trial().realTime() ? millis / 2 : millis;
  }

  void started(Job job) {
    long expected = charged(job, Math.max(LEAST_MILLIS, expectedMillis(job)));
    running.add(new Running(job, expected));
    proposedMillis.remove(job.purpose());
    spentMillis.merge(job.purpose(), expected, Long::sum);
    crashSearchTrials += job.purpose().searchesCrashes() ? 1 : 0;
    generators.started(job);
  }

  /** Records a finished trial, and returns its new feedback. */
  Feedback ended(Outcome outcome) {
    Job job = outcome.job();
    Running trial = running.stream().filter(each -> each.job.equals(job)).findFirst().orElseThrow();
    running.remove(trial);
    long cost = charged(job, outcome.costMillis(hostings.usual()));
    spentMillis.merge(job.purpose(), cost - trial.chargedMillis, Long::sum);
    Feedback news = generators.ended(outcome);
    shares.add(outcome, news, cost);
    replayMillis += replayCost(job, outcome.millis());
    furtherMillis += generators.covering.isFurther(job) ? cost : 0;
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
