package dev.assay.server.log;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.env.Env;
import java.util.List;
import java.util.Set;

/** Opens the storage with seeded bugs. */
public final class FaultyOpening extends Opening {
  private final Env env;
  private final long segmentBytes;
  private final MemoryBudget budget;
  private final Set<SeededBug> bugs;

  FaultyOpening(Env env, long segmentBytes, MemoryBudget budget, Set<SeededBug> bugs) {
    super(env, segmentBytes, budget);
    this.env = env;
    this.segmentBytes = segmentBytes;
    this.budget = budget;
    this.bugs = bugs;
  }

  /** Deletes the log and the snapshots, and opens an empty storage. */
  public static Storage.Opened openEmpty(
      Env env, long segmentBytes, MemoryBudget budget, Set<SeededBug> bugs) {
    for (String name : env.disk().list()) {
      if (name.startsWith(Wal.PREFIX) || name.startsWith(SnapshotFile.PREFIX)) {
        env.disk().delete(name);
      }
    }
    env.trace("started-empty", 0);
    FaultyOpening opening = new FaultyOpening(env, segmentBytes, budget, bugs);
    NodeHistory empty = LogRecovery.history(env.disk(), 0, budget.historyBytes(), opening.checks());
    return opening.take(new Recovered(0, List.of(), empty, LogState.EMPTY, List.of(), 0, 0, 0));
  }

  /** Some bugs disable the check for holes in the history, which would otherwise mask them. */
  @Override
  Checks checks() {
    boolean holes =
        bugs.contains(SeededBug.HOLE_ACCEPTED)
            || bugs.contains(SeededBug.SYNC_FORWARD_GAP)
            || bugs.contains(SeededBug.TRUNC_TOO_MUCH)
            || bugs.contains(SeededBug.SNAPSHOT_NOT_SAVED);
    return new Checks(
        !bugs.contains(SeededBug.CHECKSUM_IGNORED),
        !bugs.contains(SeededBug.TORN_TAIL_KEPT),
        !holes);
  }

  @Override
  Recovered recover() throws CorruptionException {
    Recovered found = super.recover();
    return bugs.contains(SeededBug.ACCEPTED_EPOCH_VOLATILE) ? acceptedForgotten(found) : found;
  }

  private static Recovered acceptedForgotten(Recovered found) {
    long current = found.standing().currentEpoch();
    return new Recovered(
        found.snapshot(),
        found.snapshots(),
        found.history(),
        new LogState(found.standing().lastZxid(), current, current),
        found.segments(),
        found.size(),
        found.tornBytes(),
        found.committed());
  }

  @Override
  Wal wal(Recovered recovered) {
    return new FaultyWal(env.disk(), segmentBytes, recovered, bugs);
  }

  @Override
  Storage storage(Wal wal, Recovered recovered) {
    return new FaultyStorage(env, budget, checks(), wal, recovered, bugs);
  }
}
