package dev.assay.lab.explore;

import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * After learning, proposes mixes of faults that aim at no crash point, and variations of trials.
 */
final class MixedTrials implements TrialSource {
  /** A clock fault is dropped once it was unproven in this many trials in a row. */
  static final int MOST_CLOCK_MISSES = 2;

  private static final long LEAST_OUTAGE_MILLIS = 1_500;
  private static final long MOST_OUTAGE_MILLIS = 20_000;

  private final Target target;
  private final Coverage coverage;
  private final LearningTrials learning;
  private final StretchTrials stretches;

  /** The mixes with each workload, and with each {@linkplain Mutations#pair pair}. */
  private final Map<String, Integer> uses = new HashMap<>();

  private final Map<String, Integer> clockMisses = new HashMap<>();
  private int missesOfAllClocks;
  private boolean clockProven;
  private int mixes;
  private final List<Script> partial;
  private @Nullable Job runningPartial;

  /** The shortest election of a learning trial; 0 if there was none. */
  private long electionMillis;

  MixedTrials(Target target, Coverage coverage, LearningTrials learning, StretchTrials stretches) {
    this.target = target;
    this.coverage = coverage;
    this.learning = learning;
    this.stretches = stretches;
    this.partial = new ArrayList<>(Scenarios.partialPartitions(target));
  }

  @Override
  public @Nullable Job next(Turn turn) {
    Script cut = partial.stream().filter(turn.omission()::allows).findFirst().orElse(null);
    if (cut != null) {
      return new Job(Purpose.MIX, cut);
    }
    if (!learning.isDone()) {
      return null;
    }
    // Mixes have the most concurrency, and gain the least from exact moments.
    Script empty = target.placed(Script.of(""), true);
    return new Job(Purpose.MIX, target.placed(mutations(turn, empty).mixed(workload(turn)), true));
  }

  /**
   * The first two mixes expose registers and sessions to faults of links and clocks. Nothing else
   * tests a claim on partial partitions; those trials are long, and get one lane.
   */
  @Override
  public boolean isUrgent(Turn turn) {
    return (mixes < 2 && !stretches.inFirstPass())
        || (runningPartial == null && partial.stream().anyMatch(turn.omission()::allows));
  }

  /** A variation of a trial that reached something new. */
  @Nullable Job vary(Turn turn) {
    List<Script> bases = coverage.kept.stream().filter(turn.omission()::allows).toList();
    if (!learning.isDone() || bases.isEmpty()) {
      return null;
    }
    Script base = bases.get(turn.random().nextInt(bases.size()));
    return new Job(Purpose.VARY, target.placed(mutations(turn, base).vary(base), base.realTime()));
  }

  /** Draws the faults that the hosting of {@code script} has. */
  private Mutations mutations(Turn turn, Script script) {
    long outage = Math.clamp(electionMillis * 5 / 4, LEAST_OUTAGE_MILLIS, MOST_OUTAGE_MILLIS);
    Target allowed = turn.omission().from(target.hosting(script));
    return new Mutations(allowed, outage, this::isIgnored, this::uses, turn.random());
  }

  private int uses(String name) {
    return uses.getOrDefault(name, 0);
  }

  /**
   * The register workload reveals the most anomaly types, so it gets every other mix. The ephemeral
   * workload is next, since only sessions reveal how clock faults affect timeouts.
   */
  private String workload(Turn turn) {
    Target allowed = turn.omission().from(target);
    String register = allowed.prefer("register");
    List<String> all = new ArrayList<>(allowed.workloads());
    Collections.shuffle(all, turn.random());
    all.addFirst(allowed.prefer("ephemeral", all.getFirst()));
    return uses(register) <= mixes / 2
        ? register
        : Collections.min(all, Comparator.comparingInt(this::uses));
  }

  @Override
  public void started(Job job) {
    if (job.purpose() == Purpose.MIX && partial.remove(job.script())) {
      runningPartial = job;
    } else if (job.purpose() == Purpose.MIX) {
      String workload = job.script().workload();
      mixes++;
      uses.merge(workload, 1, Integer::sum);
      job.script()
          .kinds()
          .forEach(kind -> uses.merge(Mutations.pair(workload, kind), 1, Integer::sum));
    }
  }

  /** All clock faults are dropped if none was ever proven, or if one kept a node from starting. */
  @Override
  public void ended(Outcome outcome) {
    Job job = outcome.job();
    runningPartial = job.equals(runningPartial) ? null : runningPartial;
    long election = job.purpose() == Purpose.LEARN ? outcome.seen().electionMillis() : 0;
    if (election > 0 && (electionMillis == 0 || election < electionMillis)) {
      electionMillis = election;
    }
    // A stretch waits too briefly for its clock fault's proof to say much about a mix's.
    boolean counts =
        job.finding() == 0
            && (job.purpose() != Purpose.STRETCH
                || (outcome.status() == Status.ERROR && job.script().nodes() == null));
    for (String kind : counts ? job.script().clockKinds() : List.<String>of()) {
      if (outcome.seen().ignoresClocks()) {
        missesOfAllClocks +=
            outcome.status() == Status.ERROR ? MOST_CLOCK_MISSES : clockProven ? 0 : 1;
        clockMisses.merge(kind, 1, Integer::sum);
      } else if (outcome.proven()) {
        clockProven = true;
        clockMisses.remove(kind);
      }
    }
  }

  private boolean isIgnored(String clockKind) {
    return Math.max(missesOfAllClocks, clockMisses.getOrDefault(clockKind, 0)) >= MOST_CLOCK_MISSES;
  }
}
