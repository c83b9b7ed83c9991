package dev.assay.search.protocol;

import dev.assay.batch.Shard;
import dev.assay.core.plan.Stretch;
import dev.assay.nemesis.Occasion;
import dev.assay.nemesis.Walks;
import dev.assay.report.suite.Status;
import dev.assay.search.trial.Load;
import dev.assay.search.trial.Outcome;
import dev.assay.search.trial.Purpose;
import dev.assay.search.trial.Target;
import dev.assay.search.trial.Trial;
import dev.assay.search.trial.UnprovenFaults;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Proposes trials whose stretches install snapshots, under the {@link Load} that this takes. Once
 * that is known, some trials have more, for the bugs that need a large or an old cluster.
 */
public final class SnapshotTrials extends StretchTrials {
  /** The stretch after the opening one. Only it has the load, which bounds a trial's cost. */
  private static final long LOADED = 2;

  /** A stretch has only as many installations as cost about this many writes. */
  private static final int WRITES = 150;

  /** The workload with the largest values; empty if none gets stretches. */
  private final String roomiest;

  private final SnapshotLoads loads;
  private int finished;

  /** The load of the trial that is being drawn, and whether snapshots need one. */
  private Load load = Load.NONE;

  private boolean needed;

  public SnapshotTrials(Target target, Shard shard, UnprovenFaults unproven) {
    super(Purpose.SNAPSHOTS, target, shard, unproven);
    roomiest =
        target.stretchWorkloads().stream()
            .max(Comparator.comparingInt(target::largestValue))
            .orElse("");
    loads = new SnapshotLoads(largestValue(), target.isDeterministic());
    if (target.writesForSnapshot() > 0) {
      loads.note(Load.NONE, true);
    } else if (!target.isDeterministic()) {
      // Only virtual time can see a snapshot being taken.
      loads.note(Load.NONE, false);
    }
  }

  private int largestValue() {
    return roomiest.isEmpty() ? 0 : target.largestValue(roomiest);
  }

  /** A server that compacts often may just not log its installations. */
  @Override
  boolean isPossible(List<String> kinds) {
    return loads.next().isPresent() || (target.isDeterministic() && mayCompact());
  }

  @Override
  Trial opening(Trial empty, Draw draw) {
    Load least = loads.next().orElse(Load.NONE);
    needed = !least.equals(Load.NONE);
    load = loads.hasWorked(least) ? beyond(least) : least;
    Trial trial = empty;
    if (load.ballast() > 0) {
      // The drawn workload stays, unless its values are too small to bring a snapshot.
      boolean fits = target.largestValue(trial.workload()) >= least.valueBytes();
      trial = fits ? trial : trial.withWorkload(roomiest);
      trial =
          Load.padded(trial, Math.min(load.valueBytes(), target.largestValue(trial.workload())));
    }
    return target.isDeterministic() ? super.opening(trial, draw) : trial.plus(stretch(0, 1, draw));
  }

  /** Every second trial has large values, and every eighth has idle time, which costs the most. */
  private Load beyond(Load least) {
    boolean large = finished % 2 == 0 && largestValue() > 0;
    boolean old = finished % 8 == 3 && target.isDeterministic();
    return large || old
        ? new Load(
            large ? largestValue() : least.valueBytes(),
            Math.max(least.ballast(), large ? SnapshotLoads.FEW_WRITES : 1),
            old ? SnapshotLoads.QUIET_SECONDS : least.quietSeconds())
        : least;
  }

  @Override
  int leastStretches() {
    return 1;
  }

  @Override
  Stretch stretch(long index, long number, Draw draw) {
    boolean exact = target.isDeterministic();
    if (number == (exact ? LOADED : 1)) {
      // The usual waits for a compaction follow, unless they are known to be in vain.
      boolean outruns = needed && (!exact || !mayCompact() || load.quietSeconds() > 0);
      var absence = new Walks.Absence(load.ballast(), load.quietSeconds(), outruns);
      return rounds(draw.walks().with(absence), draw.random());
    }
    return needed ? new Stretch(number, List.of()) : rounds(draw.walks(), draw.random());
  }

  private static Stretch rounds(Walks walks, RandomGenerator random) {
    int most = walks.absence().ballast() > 0 ? 1 : random.nextInt(3, 7);
    int rounds = Math.clamp(WRITES / walks.server().snapshots().writes(), 1, most);
    List<Occasion> rows = new ArrayList<>(Collections.nCopies(rounds, Occasion.SNAPSHOT));
    rows.add(Occasion.EACH_FOLLOWER);
    return walks.of(rows, random);
  }

  @Override
  public void ended(Outcome outcome) {
    super.ended(outcome);
    boolean own = outcome.job().purpose() == Purpose.SNAPSHOTS;
    boolean installed = outcome.feedback().activity().snapshotsInstalled() > 0;
    finished += own ? 1 : 0;
    Load tried = Load.of(outcome.job().trial());
    if (!own && installed) {
      loads.noteChance(tried);
    } else if (own && (installed || outcome.status() != Status.INVALID)) {
      // A violation may have ended the trial before its node returned.
      loads.note(tried, installed);
    }
    if (!mayCompact()) {
      loads.note(Load.NONE, false);
    }
  }
}
