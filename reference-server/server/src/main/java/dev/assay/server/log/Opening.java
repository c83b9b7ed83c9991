package dev.assay.server.log;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.env.Env;
import java.util.Collections;
import java.util.Set;

/** Opens a node's storage from its data directory. */
class Opening {
  private final Env env;
  private final long segmentBytes;
  private final MemoryBudget budget;

  Opening(Env env, long segmentBytes, MemoryBudget budget) {
    this.env = env;
    this.segmentBytes = segmentBytes;
    this.budget = budget;
  }

  /** The correct implementation, or one with the enabled seeded bugs. */
  static Opening of(Env env, long segmentBytes, MemoryBudget budget, Set<SeededBug> bugs) {
    return bugs.isEmpty()
        ? new Opening(env, segmentBytes, budget)
        : new FaultyOpening(env, segmentBytes, budget, bugs);
  }

  Checks checks() {
    return Checks.ALL;
  }

  Recovered recover() throws CorruptionException {
    return LogRecovery.read(env.disk(), budget.historyBytes(), checks());
  }

  Wal wal(Recovered recovered) {
    return new Wal(env.disk(), segmentBytes, recovered);
  }

  Storage storage(Wal wal, Recovered recovered) {
    return new Storage(env, budget, checks(), wal, recovered);
  }

  Storage.Opened open() throws CorruptionException {
    return take(recover());
  }

  final Storage.Opened take(Recovered recovered) {
    if (recovered.tornBytes() > 0) {
      env.trace("torn-tail", recovered.tornBytes());
    }
    Wal wal = wal(recovered);
    Storage storage = storage(wal, recovered);
    wal.repair(recovered);
    long snapshot = recovered.snapshot();
    return new Storage.Opened(
        storage,
        snapshot,
        snapshot == 0 ? Collections.emptyIterator() : storage.chunks(SnapshotFile.name(snapshot)));
  }
}
