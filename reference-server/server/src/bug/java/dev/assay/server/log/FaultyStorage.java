package dev.assay.server.log;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.env.Disk;
import dev.assay.server.env.Env;
import java.util.Iterator;
import java.util.Set;
import java.util.function.Consumer;

/** A storage with seeded bugs. */
final class FaultyStorage extends Storage {
  private final Env env;
  private final Set<SeededBug> bugs;

  FaultyStorage(
      Env env,
      MemoryBudget budget,
      Checks checks,
      Wal wal,
      Recovered recovered,
      Set<SeededBug> bugs) {
    super(env, budget, checks, wal, recovered);
    this.env = env;
    this.bugs = bugs;
  }

  /** A bug must show in what clients see, instead of stopping a node. */
  @Override
  public void require(boolean holds, String broken, long one, long other) {}

  @Override
  void release() {
    if (!bugs.contains(SeededBug.HISTORY_IN_MEMORY)) {
      super.release();
    }
  }

  @Override
  public boolean diskBehind() {
    return !bugs.contains(SeededBug.SLOW_DISK_PILES_UP) && super.diskBehind();
  }

  @Override
  Disk snapshotDisk() {
    return bugs.contains(SeededBug.SNAPSHOT_DELAYS_LOG) ? env.disk() : super.snapshotDisk();
  }

  @Override
  boolean hasPiece(SnapshotFileWriter own) {
    return !bugs.contains(SeededBug.SNAPSHOT_DELAYS_LOG) && super.hasPiece(own);
  }

  /** With {@code SNAPSHOT_NOT_SAVED}, the snapshot never gets its final name. */
  @Override
  public void finish(SnapshotFileWriter whole, Consumer<Iterator<byte[]>> done) {
    if (bugs.contains(SeededBug.SNAPSHOT_NOT_SAVED)) {
      whole.whenSynced(() -> {
        cancelInstall();
        history().reset(whole.zxid());
        done.accept(chunks(whole.temporary()));
      });
    } else {
      super.finish(whole, done);
    }
  }
}
