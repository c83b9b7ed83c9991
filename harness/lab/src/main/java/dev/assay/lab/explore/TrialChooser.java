package dev.assay.lab.explore;

import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Divides the machine among live trials, recordings and crash states, and replays of findings. */
final class TrialChooser {
  /**
   * A shorter search favours stretches, which would otherwise not get through their chains. Fault
   * mixes come first once less than this is left.
   */
  static final Duration LONG_SEARCH = Duration.ofMinutes(10);

  /** After this time, live trials pause for half of the first pass over the crash states. */
  private static final long BUSY_MILLIS = 180_000;

  private final Frontier frontier;
  private final Findings findings;
  private final Avoidance avoidance;
  private final List<Job> running = new ArrayList<>();
  private final Map<Purpose, Long> spentMillis = new EnumMap<>(Purpose.class);

  TrialChooser(Frontier frontier, Findings findings) {
    this.frontier = frontier;
    this.findings = findings;
    this.avoidance = new Avoidance(frontier.target, findings);
  }

  void started(Job job) {
    running.add(job);
  }

  void ended(Outcome outcome) {
    running.remove(outcome.job());
    avoidance.ended(outcome);
    spentMillis.merge(outcome.job().purpose(), outcome.millis(), Long::sum);
  }

  private long spent(Purpose... purposes) {
    return Stream.of(purposes).mapToLong(each -> spentMillis.getOrDefault(each, 0L)).sum();
  }

  /** Null if no trial may start before another ends. */
  @Nullable Job next(TimeBudget budget, Lanes lanes, int mostFindings, RandomGenerator random) {
    long now = budget.elapsedMillis();
    boolean brief = budget.total().compareTo(LONG_SEARCH) < 0;
    frontier.omit(avoidance.next(running, random));
    boolean behind = (brief || !frontier.states.isOn()) && frontier.swarm.isBehind(now);
    boolean stretches =
        brief
            && (frontier.isSwarmDue()
                || running.stream().anyMatch(job -> !job.script().stretches().isEmpty()));
    int usual = frontier.states.isOn() ? lanes.open(now, running.size(), stretches) : lanes.live;
    int open = behind ? Math.max(usual, lanes.waiting()) : usual;
    if (running.size() >= open || running.stream().anyMatch(Job::alone)) {
      return null;
    }
    frontier.timeLeft(budget.total().toMillis() - now);
    // Replays and shrinking get a tenth of the time, and the last tenth of the budget.
    boolean due =
        now > 0.9 * budget.total().toMillis()
            || findings.count(_ -> true) >= mostFindings
            || spent(Purpose.REPLAY, Purpose.SHRINK) < spent(Purpose.values()) / 10;
    boolean enough = findings.count(each -> each.confirmed) >= mostFindings;
    Job job =
        findings
            .nextQuick(brief)
            .or(() -> due ? findings.next().filter(budget::admits) : Optional.empty())
            .orElseGet(() ->
                enough ? null : fitted(search(lanes, open, behind, now, random), budget, random));
    return job != null && job.alone() && !running.isEmpty()
        ? fitted(whileDraining(random), budget, random)
        : job;
  }

  /** The job if there is time for it, or else a shorter one: fewer stretches, or another kind. */
  private @Nullable Job fitted(@Nullable Job job, TimeBudget budget, RandomGenerator random) {
    if (job == null || budget.admits(job)) {
      return job;
    }
    List<@Nullable Job> shorter = new ArrayList<>();
    if (job.purpose() == Purpose.SWARM) {
      List<Long> stretches = job.script().stretches();
      for (int count = stretches.size() - 1; count > 0; count--) {
        Script fewer = job.script().keeping(stretches.subList(0, count));
        shorter.add(new Job(Purpose.SWARM, fewer, List.of(), 0));
      }
      shorter.add(frontier.nextWithoutStretches(random));
    }
    shorter.add(frontier.states.isOn() ? frontier.states.next(random) : null);
    return shorter.stream()
        .filter(each -> each != null && budget.admits(each))
        .findFirst()
        .orElse(null);
  }

  /**
   * A trial waits to run alone. Crash states are short, and fill the time until live trials end.
   */
  private @Nullable Job whileDraining(RandomGenerator random) {
    return running.stream().anyMatch(job -> job.state() == null)
        ? frontier.states.nextUntried(random)
        : null;
  }

  /**
   * After the first stretches, live trials keep at most half of the lanes. A single lane alternates
   * by time.
   */
  private @Nullable Job search(
      Lanes lanes, int open, boolean behind, long now, RandomGenerator random) {
    if (!frontier.states.isOn()) {
      return running.size() >= lanes.live ? frontier.swarm.next() : frontier.next(random);
    }
    Job state = frontier.states.next(random);
    if (state != null && state.alone()) {
      return state;
    }
    if (open > 1 && behind) {
      return state != null && spent(Purpose.STATE) < now / 5 ? state : frontier.swarm.next();
    }
    Job recorded =
        state == null || spent(Purpose.STATE) > spent(Purpose.LEARN) / 3
            ? frontier.learn().orElse(state)
            : state;
    long live =
        running.stream()
            .filter(job -> job.state() == null && job.purpose() != Purpose.LEARN)
            .count();
    long liveMillis = spent(Purpose.SWARM, Purpose.CRASH, Purpose.MIX, Purpose.VARY);
    int early = liveMillis > lanes.live * (now + BUSY_MILLIS) / 2 ? 0 : lanes.live;
    int share = frontier.states.inFirstPass() ? Math.min(early, open / 2) : open / 2;
    boolean liveDue = open > 1 ? live < share : liveMillis <= spent(Purpose.LEARN, Purpose.STATE);
    Job other = liveDue || (recorded == null && live < lanes.live) ? frontier.next(random) : null;
    return other == null || (other.purpose() == Purpose.LEARN && recorded != null)
        ? recorded
        : other;
  }
}
