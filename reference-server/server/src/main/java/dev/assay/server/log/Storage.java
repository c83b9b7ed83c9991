package dev.assay.server.log;

import dev.assay.server.bug.SeededBug;
import dev.assay.server.env.Disk;
import dev.assay.server.env.Env;
import java.util.Iterator;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A node's durable history, epochs and snapshots. Single-threaded; all IO uses {@link Env}. */
public class Storage {
  private static final long MOST_SEGMENTS_FOR_FOLLOWERS = 64;
  private final Env env;
  private final MemoryBudget budget;
  private final Wal wal;
  private final NodeHistory history;
  private final Checks checks;

  /** The snapshots on disk. */
  private final TreeSet<Long> snapshots = new TreeSet<>();

  private long snapshotBytes;
  private long applied;
  private long committed;
  private long recordedCommit;
  private @Nullable SnapshotFileWriter writer;
  private @Nullable SnapshotFileWriter installation;
  private LongSupplier needed = () -> Long.MAX_VALUE;

  Storage(Env env, MemoryBudget budget, Checks checks, Wal wal, Recovered recovered) {
    this.env = env;
    this.budget = budget;
    this.checks = checks;
    this.wal = wal;
    this.history = recovered.history();
    this.recordedCommit = recovered.committed();
    this.snapshots.addAll(recovered.snapshots());
    this.snapshotBytes = Math.max(0, env.disk().size(SnapshotFile.name(recovered.snapshot())));
  }

  /** The recovered storage, and the newest snapshot's lazily read chunks (empty for none). */
  public record Opened(Storage storage, long snapshot, Iterator<byte[]> chunks) {
    /** A one-line reason why this broadcast protocol must not use the data; null if it may. */
    public @Nullable String refusal(boolean paxos) {
      long last = storage.history().last();
      return (last == 0 || paxos == (last >= Zxid.PAXOS))
          ? null
          : "the data was written with broadcast=%s, but this server has broadcast=%s: change"
                  .formatted(paxos ? "zab" : "paxos", paxos ? "paxos" : "zab")
              + " the setting, or use another data directory";
    }
  }

  /** Recovers from disk. Nothing is acknowledged before {@link #whenDurable} has run. */
  public static Opened open(Env env, long segmentBytes, MemoryBudget budget, Set<SeededBug> bugs)
      throws CorruptionException {
    return Opening.of(env, segmentBytes, budget, bugs).open();
  }

  Iterator<byte[]> chunks(String file) {
    return SnapshotFile.chunks(env.disk(), file, checks);
  }

  /**
   * Stops the node if an invariant of the log or of the protocol does not hold: it could otherwise
   * spread a wrong history.
   *
   * @param broken a format for the two numbers, which describes the violation
   */
  public void require(boolean holds, String broken, long one, long other) {
    if (!holds) {
      throw new IllegalStateException("invariant violated: " + broken.formatted(one, other));
    }
  }

  public NodeHistory history() {
    return history;
  }

  /** The last epoch of which a NEWEPOCH was accepted, durable or about to be. */
  public long acceptedEpoch() {
    return wal.standing().acceptedEpoch();
  }

  /** The last epoch of which a NEWLEADER was accepted, durable or about to be. */
  public long currentEpoch() {
    return wal.standing().currentEpoch();
  }

  /** Runs an action once all earlier changes are durable. */
  public void whenDurable(Runnable action) {
    wal.whenDurable(action);
  }

  /** The last zxid covered by a completed sync. */
  public long durableZxid() {
    return wal.durableZxid();
  }

  /** Whether the entries that are not yet durable exceed the memory budget. */
  public boolean diskBehind() {
    return wal.behind() > budget.historyBytes();
  }

  /** Appends an entry, which must follow the last one. */
  public void append(LogEntry entry) {
    KeptEntry kept = history.append(entry);
    if (committed > recordedCommit) {
      recordedCommit = committed;
      wal.appendWithNext(new LogRecord.Committed(committed));
    }
    wal.append(entry, kept);
    release();
  }

  /** Drops payloads from memory that exceed the budget. */
  void release() {
    history.release();
    history.release(budget.spentBytes(), Math.min(applied, lowestNeeded()));
  }

  /** The node has applied all entries up to here, and no longer needs them itself. */
  public void applied(long zxid) {
    applied = zxid;
  }

  /** Notes a committed position; it is written with the next entry or by {@link #recordCommit}. */
  public void committed(long zxid) {
    committed = zxid;
  }

  /** Writes the committed position, unless the log has it. */
  public void recordCommit() {
    if (committed > recordedCommit) {
      recordedCommit = committed;
      wal.append(new LogRecord.Committed(committed));
    }
  }

  /** The newest position that the log records as committed, 0 for none. */
  public long recordedCommit() {
    return recordedCommit;
  }

  /** Discards all entries after a zxid. */
  public void truncate(long zxid) {
    long base = history.base();
    require(zxid >= base, "truncation to 0x%x, but a snapshot covers 0x%x", zxid, base);
    history.truncate(zxid);
    wal.append(new LogRecord.Truncate(zxid));
  }

  /** Promises to follow no leader of an earlier epoch, or with a lower proposal number. */
  public void acceptEpoch(long epoch) {
    require(epoch >= acceptedEpoch(), "promise for epoch %d after %d", epoch, acceptedEpoch());
    wal.append(new LogRecord.Epochs(epoch, currentEpoch()));
  }

  public void enterEpoch(long epoch) {
    require(epoch >= currentEpoch(), "entering epoch %d after %d", epoch, currentEpoch());
    require(epoch <= acceptedEpoch(), "entering epoch %d, but promised %d", epoch, acceptedEpoch());
    wal.append(new LogRecord.Epochs(acceptedEpoch(), epoch));
  }

  /** Keeps the history after a zxid for followers, despite snapshots, up to a disk limit. */
  public void keepAbove(LongSupplier lowest) {
    needed = lowest;
  }

  /** Stops keeping history for followers. */
  public void keepForNobody() {
    needed = () -> Long.MAX_VALUE;
  }

  /** Whether a snapshot is due, given the bytes applied since the last one. */
  public boolean snapshotDue(long appliedBytes) {
    return appliedBytes >= Math.max(budget.snapshotAfterBytes(), snapshotBytes);
  }

  public boolean snapshotting() {
    return writer != null;
  }

  /** Writes a snapshot piece by piece, then drops the log that the previous snapshot covers. */
  public void snapshot(long zxid, Iterator<byte[]> chunks) {
    long last = history.last();
    require(zxid <= last, "snapshot at 0x%x, but the log ends at 0x%x", zxid, last);
    SnapshotFileWriter own =
        new SnapshotFileWriter(snapshotDisk(), "incomplete.own", zxid, budget.pieceBytes());
    writer = own;
    wal.whenDurable(() -> writeOn(own, chunks));
  }

  Disk snapshotDisk() {
    return env.snapshotDisk();
  }

  @SuppressWarnings("ReferenceEquality") // This very writer: it may have been given up.
  private void writeOn(SnapshotFileWriter own, Iterator<byte[]> chunks) {
    if (writer != own) {
      return;
    }
    while (chunks.hasNext() && !hasPiece(own)) {
      own.add(chunks.next());
    }
    if (chunks.hasNext()) {
      own.whenSynced(() -> writeOn(own, chunks));
    } else {
      own.finish(() -> written(own));
    }
  }

  /** Whether to sync before writing more. */
  boolean hasPiece(SnapshotFileWriter own) {
    return own.hasPiece();
  }

  private void written(SnapshotFileWriter own) {
    writer = null;
    long zxid = own.zxid();
    long before = Objects.requireNonNullElse(snapshots.lower(zxid), 0L);
    snapshots.add(zxid);
    snapshotBytes = own.size();
    history.dropThrough(Math.min(lowestNeeded(), before));
    // The previous snapshot stays, for a program that is copying the directory.
    while (snapshots.first() < before) {
      env.snapshotDisk().delete(SnapshotFile.name(snapshots.removeFirst()));
    }
    wal.purgeThrough(history.base());
    env.trace("snapshot-written", zxid);
  }

  private long lowestNeeded() {
    boolean tooMuch = wal.segments() > MOST_SEGMENTS_FOR_FOLLOWERS;
    return tooMuch ? Long.MAX_VALUE : needed.getAsLong();
  }

  /** Starts receiving a leader's snapshot. The node's data is unchanged until it is complete. */
  public SnapshotFileWriter install(long zxid) {
    installation =
        new SnapshotFileWriter(env.snapshotDisk(), "incomplete.leader", zxid, budget.pieceBytes());
    return installation;
  }

  /**
   * Replaces all history with a fully received leader's snapshot, and passes its chunks, read from
   * disk, to {@code done}. The file is durable before the log refers to it; until then the old log
   * stays, with all entries acknowledged from it.
   */
  public void finish(SnapshotFileWriter whole, Consumer<Iterator<byte[]>> done) {
    whole.finish(() -> installed(whole, done));
  }

  /** Adopts a leader's snapshot as this node's own, keeping the log entries after it. */
  @SuppressWarnings("ReferenceEquality") // This very one: it may have been given up.
  public void adopt(SnapshotFileWriter whole, Consumer<Iterator<byte[]>> done) {
    wal.whenDurable(() -> {
      if (installation == whole) {
        // This node's own snapshot is older, and may be about to get the same name.
        if (writer != null) {
          env.snapshotDisk().delete(SnapshotFile.name(writer.zxid()));
          writer = null;
        }
        whole.finish(() -> {
          installation = null;
          written(whole);
          env.trace("snapshot-installed", whole.zxid());
          done.accept(chunks(SnapshotFile.name(whole.zxid())));
        });
      }
    });
  }

  /**
   * Abandons an installation. If its file already has its final name, the next start uses it. That
   * is safe: its state is committed, and the log entries after it still follow from it.
   */
  public void cancelInstall() {
    installation = null;
  }

  private void installed(SnapshotFileWriter leaders, Consumer<Iterator<byte[]>> done) {
    installation = null;
    // This node's own snapshot is older, and would retain a state that is no longer needed.
    writer = null;
    long zxid = leaders.zxid();
    history.reset(zxid);
    wal.append(new LogRecord.Base(zxid));
    for (long other : snapshots) {
      if (other != zxid) {
        env.snapshotDisk().delete(SnapshotFile.name(other));
      }
    }
    snapshots.clear();
    snapshots.add(zxid);
    snapshotBytes = leaders.size();
    wal.purgeThrough(zxid);
    env.trace("snapshot-installed", zxid);
    done.accept(chunks(SnapshotFile.name(zxid)));
  }

  /** Handles a completed sync. */
  public void synced(long token) {
    if (wal.synced(token)) {
      release();
      return;
    }
    SnapshotFileWriter own = writer;
    SnapshotFileWriter leaders = installation;
    if (own != null) {
      own.synced(token);
    }
    if (leaders != null) {
      leaders.synced(token);
    }
  }
}
