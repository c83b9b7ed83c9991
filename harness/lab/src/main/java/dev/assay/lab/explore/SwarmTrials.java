package dev.assay.lab.explore;

import dev.assay.core.run.Seed;
import dev.assay.lab.Shard;
import dev.assay.lab.explore.Outcome.Job;
import dev.assay.lab.explore.Outcome.Purpose;
import dev.assay.nemesis.Stretches;
import dev.assay.report.suite.SuiteTable.Status;
import java.util.List;

/**
 * Chooses the trials that run {@linkplain Stretch stretches}, many on one cluster. They find most
 * protocol bugs within minutes, so they get most of the time at first, and a quarter later.
 */
final class SwarmTrials {
  private static final long EARLY_MILLIS = 150_000;
  private static final long TRIAL_MILLIS = 20_000;
  private static final int FIRST_STRETCHES = 3;

  /** While time remains, a slow cluster's start is shared by this many. */
  private static final int LEAST_STRETCHES = 4;

  /** Enough to try each chain twice. */
  private static final int EARLY_STRETCHES = 40;

  /** Keeps a schedule well below its size limit. */
  private static final int MOST_STRETCHES = 30;

  private final Target target;
  private final Seed seed;

  /** The target without what the next trial omits, and the stretches for it. */
  private Target allowed;

  private Stretches source;
  private long drawn = 1;
  private long leftMillis = Long.MAX_VALUE;
  private long finished;
  private long spentMillis;
  private int trials;
  private int running;
  private int failures;

  /** Whether the first stretch has shown a violation, which would end every further trial early. */
  private boolean firstFails;

  SwarmTrials(Target target, Shard shard) {
    this.target = target;
    this.seed = new Seed(target.place().seed()).fork(shard.index());
    this.allowed = target;
    this.source = source(target, seed);
  }

  private static Stretches source(Target target, Seed seed) {
    return new Stretches(target.stretchKinds(), target.place().nodes(), seed);
  }

  void omit(Omission omission) {
    allowed = omission.from(target);
    source = source(allowed, seed);
  }

  /** Whether such a trial is next, after other trials have taken this long. */
  boolean isDue(long othersMillis) {
    long own = spentMillis + running * TRIAL_MILLIS;
    long share = Math.max(Math.min(5 * othersMillis, EARLY_MILLIS), othersMillis / 3);
    return !source.kinds().isEmpty() && failures < 3 && own <= share;
  }

  /**
   * Whether another such trial should run beside the others, this long after the search began.
   * Where elections are slow, one cluster cannot try every chain in the first minutes.
   */
  boolean isBehind(long nowMillis) {
    long each = finished > 0 ? spentMillis / finished : nowMillis / (1 + FIRST_STRETCHES);
    return trials > 0
        && !source.kinds().isEmpty()
        && failures == 0
        && nowMillis < EARLY_MILLIS
        && drawn < EARLY_STRETCHES
        && EARLY_STRETCHES * each > EARLY_MILLIS;
  }

  /** Shortens the next trial to about this time. */
  void timeLeft(long millis) {
    leftMillis = millis;
  }

  boolean hasRun() {
    return trials > 0;
  }

  /** Each trial begins with its own variant of the stretch that measures an election. */
  Job next() {
    List<String> suited = allowed.stretchWorkloads();
    String usual = suited.contains("register") ? "register" : suited.getFirst();
    Script script = Script.of(trials % 4 < 3 ? usual : suited.get(trials / 4 % suited.size()));
    if (!firstFails) {
      Seed own = source.seed().fork(trials);
      script = script.plus(new Stretches(source.kinds(), source.voters(), own).draw(1, false));
    }
    int count =
        finished == 0
            ? FIRST_STRETCHES
            : Math.clamp(
                Math.min(TRIAL_MILLIS, leftMillis) * finished / Math.max(1, spentMillis),
                Math.clamp(
                    leftMillis * finished / Math.max(1, spentMillis) - 1, 1, LEAST_STRETCHES),
                MOST_STRETCHES);
    for (int more = 1; more <= count; more++) {
      script = script.plus(source.draw(drawn + more, false));
    }
    return new Job(Purpose.SWARM, script, List.of(), 0);
  }

  void started(Job job) {
    drawn += job.script().stretches().stream().filter(number -> number > 1).count();
    trials++;
    running++;
  }

  /** After three trials in a row without an election, there are no more. */
  void ended(Outcome outcome) {
    running--;
    firstFails |= outcome.seen().suspects().contains(1L);
    finished += outcome.job().script().stretches().size();
    spentMillis += outcome.millis();
    failures = outcome.proven() || outcome.status() == Status.INVALID ? 0 : failures + 1;
  }
}
