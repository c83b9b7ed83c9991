package dev.assay.search.protocol;

import dev.assay.batch.Shard;
import dev.assay.core.plan.Stretch;
import dev.assay.core.run.Seed;
import dev.assay.core.run.Variety;
import dev.assay.engine.FaultSchedule;
import dev.assay.history.fault.FaultKind;
import dev.assay.nemesis.Occasion;
import dev.assay.nemesis.Odds;
import dev.assay.nemesis.Walks;
import dev.assay.report.suite.Status;
import dev.assay.search.trial.Generator;
import dev.assay.search.trial.Job;
import dev.assay.search.trial.Load;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Scope;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trace;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.TrialSchedule;
import dev.assay.search.trial.TrialSetup;
import dev.assay.search.trial.UnprovenFaults;
import dev.assay.search.trial.WorkloadTurns;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Proposes trials that run many stretches on one cluster, which look for protocol bugs. It draws
 * each trial's shape and length; a subclass draws the stretches.
 */
abstract class StretchTrials implements Generator {
  /**
   * A violation shows only at its trial's end. So the first trials are short, and later ones take
   * this part of the time so far, which spreads the cost of the start and the final reads.
   */
  private static final int GROWTH = 2;

  private static final long LONGEST_MILLIS = 30_000;
  private static final int LEAST_STRETCHES = 3;

  /** A slow start is spread over this many times as much. */
  private static final int SLOW_START_FACTOR = 3;

  /** The generator ends after this many trials in a row without an election. */
  private static final int MOST_FAILURES = 3;

  /** Some bugs need two minorities, a majority that is not a bare one, or an even split. */
  private static final List<Integer> MORE_NODES = List.of(5, 5, 4);

  /** One trial in this many has more nodes. Such trials then take about a quarter of the time. */
  private static final int LARGER = 8;

  /** One trial in this many has more clients at a higher rate. */
  private static final int BUSY = 4;

  /** Fewer voters elect no other leader. */
  private static final int MIN_VOTERS = 3;

  private static final long BUSY_RATE = 50;

  /** A node that is to need a snapshot misses about this many. */
  private static final int AWAITED_SNAPSHOTS = 3;

  /** While a kind of fault is untried, each stretch is chosen from this many. */
  private static final int DRAWS = 12;

  final Target target;
  final Seed seed;
  final Purpose purpose;
  private final UnprovenFaults unproven;

  /** Counts the stretches of all generators. */
  private final WorkloadTurns workloads;

  private final Set<Integer> failedSizes = new HashSet<>();

  /** The kinds of fault in the stretches of all generators. */
  private final Set<String> triedKinds = new HashSet<>();

  private boolean hasRun;
  private boolean datagrams;
  private boolean compacts;
  private int missedCompactions;
  private Walks.Snapshots measured = Walks.Snapshots.UNKNOWN;
  private int failures;
  private int started;
  private long drawn;
  private long finished;
  private long spentMillis;

  /** What one trial draws its stretches from. */
  record Draw(Walks walks, RandomGenerator random) {
    Stretch of(Occasion... rows) {
      return walks.of(List.of(rows), random);
    }
  }

  StretchTrials(Purpose purpose, Target target, Shard shard, UnprovenFaults unproven) {
    this.purpose = purpose;
    this.target = target;
    this.seed = new Seed(target.place().seed()).fork(shard.index()).fork(purpose.name());
    this.unproven = unproven;
    this.workloads = new WorkloadTurns(target, seed.fork("workloads"));
  }

  /** Whether the hosting, the user's options and these kinds of fault allow its trials. */
  abstract boolean isPossible(List<String> kinds);

  /** The generator's stretch with this index, counted over all its trials. It may be empty. */
  abstract Stretch stretch(long index, long number, Draw draw);

  /** The steps that open a trial. They measure an election, which later cues refer to. */
  Trial opening(Trial empty, Draw draw) {
    return empty.plus(draw.of(Occasion.FIRST_ELECTION));
  }

  /**
   * Whether the nodes may take a snapshot within some hundred writes, as far as trials have shown.
   */
  final boolean mayCompact() {
    return compacts || missedCompactions < MOST_FAILURES;
  }

  /** Whether the user has left the size to the search, and no such cluster has failed to start. */
  final boolean mayHave(int nodes) {
    return target.scope().moreNodes() && !failedSizes.contains(nodes);
  }

  final boolean startsSlowly() {
    return target.scope().sharing() == Scope.Sharing.SLOW_START;
  }

  /** How many stretches a trial has at least, besides its first and its last. */
  int leastStretches() {
    return LEAST_STRETCHES;
  }

  /** How many stretches the generator has started. */
  final long drawn() {
    return drawn;
  }

  /** The mean time of a finished stretch; 0 if there is none. */
  final long meanMillis() {
    return finished == 0 ? 0 : Math.max(1, spentMillis / finished);
  }

  @Override
  public final @Nullable Job next(Turn turn) {

    Target allowed = turn.omission().from(target);
    List<String> kinds = Walks.usable(kinds(allowed));
    if (kinds.isEmpty() || !isPossible(kinds) || failures >= MOST_FAILURES) {
      return null;
    }
    RandomGenerator random = seed.fork(started).random();
    String workload = workloads.next(allowed.stretchWorkloads(), started);
    Trial empty = target.varied(Trial.of(workload).with(shape(random)), random);
    empty = started == 0 ? empty : Load.sometimesPadded(empty, target, seed.fork(started));

    int stated = target.writesToOutrun(empty);
    var snapshots = stated > 0 ? new Walks.Snapshots(stated, true) : measured;
    List<String> nodes = new TrialSchedule(target, empty).sized().nodeNames();
    List<String> others = target.scope().nonVoters().among(nodes);
    if (!others.isEmpty() && nodes.size() - others.size() < MIN_VOTERS) {
      return null;
    }
    var server =
        new Walks.Server(nodes.size() - others.size(), datagrams, mayCompact(), snapshots, others);
    Odds odds = started == 0 ? Odds.MEAN : Odds.draw(random);
    var draw =
        new Draw(
            new Walks(kinds, server, target.isDeterministic(), odds, Walks.Absence.USUAL), random);
    // The first trial of each further workload is short, so that all get theirs early.
    boolean brief = !workloads.hasRun(workload) && started > 0;
    Job job = filled(opening(empty, draw), brief ? leastStretches() : count(workload), draw, turn);
    // With few kinds of fault, every stretch may be empty.
    return job.trial().faults().isEmpty() ? null : job;
  }

  /** A reset needs connections. Where restarts are expensive, every second trial has none. */
  private List<String> kinds(Target allowed) {
    List<String> kinds = new ArrayList<>(unproven.worthTrying(allowed.walkKinds(), true));
    if (!hasRun || datagrams || !target.isDeterministic()) {
      kinds.remove(FaultKind.RESET.word());
    }
    if (purpose == Purpose.ALONE) {
      // The only node cannot lose its disk.
      kinds.remove(FaultKind.DISK_WIPE.word());
    }
    List<String> cheap =
        kinds.stream().filter(it -> !FaultKind.named(it).has(FaultKind.Trait.RESTARTS)).toList();
    return startsSlowly() && started % 2 == 0 && !Walks.usable(cheap).isEmpty() ? cheap : kinds;
  }

  /** The first trial has the cluster that the user has asked for. */
  TrialSetup shape(RandomGenerator random) {
    if (started == 0) {
      return TrialSetup.USUAL;
    }
    int size = MORE_NODES.get(random.nextInt(MORE_NODES.size()));
    boolean larger = random.nextInt(LARGER) == 0 && size > target.place().nodes() && mayHave(size);
    Integer nodes = larger ? size : null;
    Variety variety = random.nextBoolean() ? Variety.draw(random) : Variety.USUAL;
    if (!target.isDeterministic()) {
      return new TrialSetup(nodes, null, null, variety.onRealTime(), null);
    }
    int perNode = Math.ceilDiv(target.place().concurrency(), target.place().nodes());
    boolean busy = random.nextInt(BUSY) == 0;
    int clients = busy ? random.nextInt(Math.min(2, perNode), perNode + 1) : Math.min(2, perNode);
    Long rate = busy ? BUSY_RATE : null;
    return new TrialSetup(
        nodes, clients * (larger ? size : target.place().nodes()), rate, variety, null);
  }

  /** Adds stretches until the trial has its length, or would not fit the budget or a schedule. */
  private Job filled(Trial opening, long count, Draw draw, Turn turn) {
    boolean virtual = target.isDeterministic();
    Stretch tour = virtual ? draw.of(Occasion.TOUR) : new Stretch(1, List.of());
    int bytes = new TrialSchedule(target, opening).text().length() + bytes(tour);
    Trial trial = opening;
    Map<String, Integer> odds = purpose == Purpose.WALKS ? draw.walks.odds().byName() : null;
    Job job = null;
    for (int more = 0; more < count; more++) {
      long number = 2L + more;
      Stretch next = new Stretch(number, broadest(drawn + more, number, draw, trial).steps());
      trial = trial.plus(next);
      bytes += bytes(next);
      Trial whole = trial.plus(new Stretch(number + 1, tour.steps()));
      Job longer = new Job(purpose, whole, 0, false, null, null, odds, List.of());
      if (job != null && (bytes > FaultSchedule.MOST_BYTES * 9 / 10 || !turn.fits().test(longer))) {
        break;
      }
      job = longer;
    }
    return Objects.requireNonNull(job);
  }

  /** Of a few draws, the stretch with the most kinds of fault that the search has not tried yet. */
  private Stretch broadest(long index, long number, Draw draw, Trial earlier) {
    Set<String> untried = new HashSet<>(draw.walks.kinds());
    untried.removeAll(triedKinds);
    untried.removeAll(earlier.kinds());
    return Stream.generate(() -> stretch(index, number, draw))
        .limit(untried.isEmpty() ? 1 : DRAWS)
        .max(
            Comparator.comparingLong(
                each -> Trial.of("").plus(each).kinds().stream().filter(untried::contains).count()))
        .orElseThrow();
  }

  private static int bytes(Stretch stretch) {
    return Trial.of("").plus(stretch).lines().length();
  }

  /** A stretch of holders waits for leases, and so costs as much as a slow start. */
  private long count(String workload) {
    boolean spread = startsSlowly() && !target.scope().traits().hasHolders(workload);
    long factor = spread ? SLOW_START_FACTOR : 1;
    long millis = Math.min(spentMillis / GROWTH, LONGEST_MILLIS) * factor;
    return Math.max(leastStretches() * factor, finished == 0 ? 0 : millis / meanMillis());
  }

  @Override
  public final void started(Job job) {
    if (!job.trial().stretches().isEmpty()) {
      workloads.started(job.trial());
      triedKinds.addAll(job.trial().kinds());
    }
    if (job.purpose() == purpose) {
      started++;
      long inner = job.trial().stretches().stream().mapToLong(it -> it - 1).max().orElse(0);
      drawn += job.trial().plan().needsEvents() ? inner - 1 : inner;
    }
  }

  @Override
  public void ended(Outcome outcome) {
    Trial trial = outcome.job().trial();
    Trace trace = outcome.feedback().trace();
    if (trace != null) {
      hasRun |= !trial.stretches().isEmpty();
      datagrams |= trace.datagrams();
      compacts |= Boolean.TRUE.equals(trace.compacted());
      missedCompactions += Boolean.FALSE.equals(trace.compacted()) ? 1 : 0;
      if (trace.compactionWrites() != null) {
        measured =
            new Walks.Snapshots((int) (AWAITED_SNAPSHOTS * (trace.compactionWrites() + 2)), false);
      }
    }
    Integer nodes = trial.shape().nodes();
    if (outcome.status() == Status.ERROR && nodes != null) {
      failedSizes.add(nodes);
    } else if (outcome.job().purpose() == purpose && !UnprovenFaults.failedByClocks(outcome)) {
      finished += trial.stretches().size();
      spentMillis += outcome.costMillis(target);
      failures = outcome.proven() || outcome.status() == Status.INVALID ? 0 : failures + 1;
    }
  }
}
