package dev.assay.lab.explore;

import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.lab.explore.Outcome.Seen;
import dev.assay.lab.explore.Sources.Row;
import dev.assay.lab.explore.Sources.Stage;
import dev.assay.lab.explore.TrialSource.Turn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Gives each free lane to the source that is furthest behind its {@linkplain Sources share}. Time
 * is counted per stage, so a source's lead or lag in one stage does not affect another.
 */
final class TrialScheduler {
  /** Until a trial has ended, nothing predicts the duration of the running ones. */
  private static final long LEAST_TRIAL_MILLIS = 1_000;

  final TrialDurations durations = new TrialDurations();
  private final Target target;
  private final Sources sources;
  private final Findings findings;
  private final Avoidance avoidance;
  private final Map<Account, Long> spentMillis = new HashMap<>();
  private final List<Running> running = new ArrayList<>();
  private Stage stage;

  private record Account(Stage stage, Purpose purpose) {}

  /** Its account is charged the expected time at the start, and corrected at the end. */
  private record Running(Job job, Account account, long expectedMillis) {}

  TrialScheduler(Target target, Sources sources, Findings findings) {
    this.target = target;
    this.sources = sources;
    this.findings = findings;
    this.avoidance = new Avoidance(target, findings);
    this.stage = sources.stage();
  }

  /** Null if no trial may start before another ends. */
  @Nullable Job next(TimeBudget budget, Lanes lanes, int mostFindings, RandomGenerator random) {
    stage = sources.stage();
    List<Job> jobs = running.stream().map(Running::job).toList();
    boolean slow = stage == Stage.CHAINS && sources.stretches.isSlow();
    int open = open(lanes, budget, jobs, slow);
    if (jobs.size() >= open || jobs.stream().anyMatch(Job::alone)) {
      return null;
    }
    boolean closing = budget.isEnding() || findings.count(_ -> true) >= mostFindings;
    boolean enough = findings.count(each -> each.confirmed) >= mostFindings;
    Turn turn =
        new Turn(
            avoidance.next(jobs, random), budget.leftMillis(), closing, budget::admits, random);
    long live =
        jobs.stream().filter(job -> job.state() == null && job.purpose() != Purpose.LEARN).count();
    // On virtual time, no trial needs an idle processor.
    boolean crowded =
        !slow && !target.isDeterministic() && sources.states.isOn() && haveHalf(live, open);
    boolean full = crowded && live >= lanes.live;
    Job job =
        sources.table.stream()
            .filter(row -> !enough || row.purpose() == Purpose.REPLAY)
            .filter(row -> !full || !row.purpose().needsLiveLane())
            .sorted(
                Comparator.comparing((Row row) -> crowded && row.purpose().needsLiveLane())
                    .thenComparingDouble(row -> usage(row, turn)))
            .map(row -> row.source().next(turn))
            .filter(Objects::nonNull)
            .map(each -> each.with(target.placed(each.script(), false)))
            .filter(budget::admits)
            .findFirst()
            .orElse(null);
    return job != null && job.alone() && !jobs.isEmpty() ? whileDraining(jobs, turn) : job;
  }

  /** The number of trials that may run now. */
  private int open(Lanes lanes, TimeBudget budget, List<Job> jobs, boolean slow) {
    if (target.isDeterministic()) {
      return lanes.besides(jobs.stream().filter(job -> job.script().realTime()).count());
    }
    int usual =
        sources.states.isOn()
            ? lanes.open(budget.elapsedMillis(), jobs.size(), stage == Stage.CHAINS)
            : lanes.live;
    return slow ? Math.max(usual, lanes.waiting()) : usual;
  }

  /** The source with the lowest value is next. */
  private double usage(Row row, Turn turn) {
    if (row.source().isUrgent(turn)) {
      return -1;
    }
    return row.share(stage) == 0 ? Double.MAX_VALUE : (double) spent(row) / row.share(stage);
  }

  private long spent(Row row) {
    return spentMillis.getOrDefault(new Account(stage, row.purpose()), 0L);
  }

  /** Live trials get more than half of the lanes, or of a single one, only if no state can run. */
  private boolean haveHalf(long live, int open) {
    long leadMillis =
        sources.table.stream()
            .mapToLong(row -> row.purpose().needsLiveLane() ? spent(row) : -spent(row))
            .sum();
    return open > 1 ? live >= open / 2 : leadMillis > 0;
  }

  /** A trial waits to run alone. Crash states are short, and fill the time until live ones end. */
  private @Nullable Job whileDraining(List<Job> jobs, Turn turn) {
    Job state =
        jobs.stream().anyMatch(job -> job.state() == null)
            ? sources.states.nextUntried(turn)
            : null;
    return state != null && turn.fits().test(state) ? state : null;
  }

  void started(Job job) {
    Account account = new Account(stage, job.finding() > 0 ? Purpose.REPLAY : job.purpose());
    long expected = Math.max(LEAST_TRIAL_MILLIS, durations.expectedMillis(job));
    running.add(new Running(job, account, expected));
    spentMillis.merge(account, expected, Long::sum);
    sources.table.forEach(row -> row.source().started(job));
  }

  /** Records a finished trial, and returns its new coverage. */
  Seen ended(Outcome outcome) {
    Running trial =
        running.stream().filter(each -> each.job().equals(outcome.job())).findFirst().orElseThrow();
    running.remove(trial);
    spentMillis.merge(
        trial.account(), outcome.costMillis(target) - trial.expectedMillis(), Long::sum);
    Seen news = sources.ended(outcome);
    sources.states.dropRepeats(findings::knows);
    avoidance.ended(outcome);
    durations.ended(outcome);
    stage = sources.stage();
    return news;
  }
}
