package dev.assay.search.protocol;

import dev.assay.batch.Shard;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.Seed;
import dev.assay.history.fault.FaultKind;
import dev.assay.report.suite.Status;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.UnprovenFaults;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Proposes trials that kill, pause or cut off nodes during the cluster's first start, while it
 * forms or while nodes join it. Afterwards, all nodes must serve.
 */
public final class StartTrials implements Generator {
  /** The generator ends after this many trials in a row without a proven fault. */
  private static final int MOST_FAILURES = 3;

  /** A moment is up to this long after the previous step, and most are much earlier. */
  private static final long LATEST_MILLIS = 2_000;

  private static final long MAX_TALK_MILLIS = 16_000;

  private static final List<FaultKind> WAYS =
      List.of(
          FaultKind.KILL,
          FaultKind.KILL,
          FaultKind.POWER_LOSS,
          FaultKind.PARTITION_ONE,
          FaultKind.PARTITION_ONE,
          FaultKind.PAUSE);

  private final Target target;
  private final Seed seed;
  private final UnprovenFaults unproven;
  private int started;

  /** A cut is proven only once the nodes have talked, for which they get at least this long. */
  private long talkMillis = LATEST_MILLIS;

  private int failures;

  public StartTrials(Target target, Shard shard, UnprovenFaults unproven) {
    this.unproven = unproven;
    this.target = target;
    this.seed = new Seed(target.place().seed()).fork(shard.index()).fork(Purpose.START.name());
  }

  @Override
  public @Nullable Job next(Turn turn) {
    Target allowed = turn.omission().from(target);
    List<FaultKind> ways =
        WAYS.stream()
            .filter(kind -> allowed.can(kind) && !unproven.isFutile(kind.word()))
            .filter(kind -> target.keepsData() || !kind.has(FaultKind.Trait.RESTARTS))
            .toList();
    List<FaultKind> stops = ways.stream().filter(kind -> !kind.cutsPeers()).toList();
    if (stops.isEmpty()
        || target.minority() == 0
        || !target.states().firstStarts()
        || failures >= MOST_FAILURES) {
      return null;
    }
    RandomGenerator random = seed.fork(started).random();
    List<String> nodes = target.roles(true);
    // The first fault strikes as the nodes start. The others fall into what follows its end: the
    // forming of the cluster, or the first contact of a node that is late.
    String late = nodes.get(random.nextInt(nodes.size()));
    FaultKind held = allowed.can(FaultKind.PAUSE) ? FaultKind.PAUSE : stops.getFirst();
    Trial trial = strike(Trial.of(allowed.basicWorkload()).duringStart(), held, late);
    long heldMillis = random.nextBoolean() ? talkMillis : moment(random);
    trial = trial.work(heldMillis).end();
    nodes = Stream.concat(nodes.stream(), Stream.of(late, nodes.getFirst())).toList();
    for (int left = 1 + random.nextInt(2); left > 0; left--) {
      FaultKind way = ways.get(random.nextInt(ways.size()));
      String node = nodes.get(random.nextInt(nodes.size()));
      trial = trial.work(moment(random));
      // A node that was held from its start has not talked yet either.
      long silence =
          node.equals(late) ? Math.max(talkMillis, heldMillis + talkMillis / 10) : talkMillis;
      way = way.cutsPeers() && trial.workMillis() < silence ? stops.getFirst() : way;
      trial = strike(trial, way, node).work(moment(random)).end();
    }
    return new Job(Purpose.START, trial.work(LATEST_MILLIS));
  }

  private static Trial strike(Trial trial, FaultKind kind, String node) {
    boolean power = kind == FaultKind.POWER_LOSS;
    return trial.begin(kind, List.of(node), power ? Map.of(FaultAction.SUDDEN, true) : Map.of());
  }

  /** Each order of magnitude is equally likely, since the pace of a start is not known. */
  private static long moment(RandomGenerator random) {
    return Math.round(Math.pow(LATEST_MILLIS, random.nextDouble()));
  }

  @Override
  public void started(Job job) {
    started += job.purpose() == Purpose.START ? 1 : 0;
  }

  @Override
  public void ended(Outcome outcome) {
    if (outcome.job().purpose() == Purpose.START) {
      failures = outcome.proven() || outcome.status() == Status.INVALID ? 0 : failures + 1;
      boolean tooEarly =
          outcome.feedback().activity().unproven().containsKey(FaultKind.PARTITION_ONE.word());
      talkMillis = tooEarly ? Math.min(2 * talkMillis, MAX_TALK_MILLIS) : talkMillis;
    }
  }
}
