package dev.assay.server.log;

import dev.assay.server.env.Disk;
import org.jspecify.annotations.Nullable;

/** Streams this node's or a leader's snapshot to disk: pieces, sync, rename, directory sync. */
public final class SnapshotFileWriter {
  private static final long NONE = -1;
  private final Disk disk;
  private final String temporary;
  private final long zxid;
  private final int pieceBytes;
  private long chunks;
  private long size;
  private long synced;
  private long token = NONE;
  private @Nullable Runnable then;

  SnapshotFileWriter(Disk disk, String temporary, long zxid, int pieceBytes) {
    this.disk = disk;
    this.temporary = temporary;
    this.zxid = zxid;
    this.pieceBytes = pieceBytes;
    disk.delete(temporary);
    append(new LogRecord.SnapshotBegin(zxid));
  }

  public long zxid() {
    return zxid;
  }

  String temporary() {
    return temporary;
  }

  /** The size so far, in bytes. */
  long size() {
    return size;
  }

  /** Whether a full piece was written since the last sync request. */
  boolean hasPiece() {
    return size - synced >= pieceBytes;
  }

  /**
   * Adds the next chunk of a leader's snapshot. Returns true if the next one may follow at once;
   * otherwise the caller waits for {@code later}, which runs when the disk has caught up.
   */
  public boolean add(byte[] chunk, Runnable later) {
    add(chunk);
    boolean enough = hasPiece();
    if (enough) {
      whenSynced(later);
    }
    return !enough;
  }

  void add(byte[] chunk) {
    append(new LogRecord.SnapshotChunk(chunk));
    chunks++;
  }

  private void append(LogRecord record) {
    byte[] frame = Frame.encode(record, 0);
    disk.append(temporary, frame);
    size += frame.length;
  }

  /** Runs an action when all that was added is durable. */
  void whenSynced(Runnable action) {
    synced = size;
    await(disk.sync(temporary), action);
  }

  /** Ends the snapshot, and runs an action when it is durable under its final name. */
  void finish(Runnable action) {
    append(new LogRecord.SnapshotEnd(chunks));
    whenSynced(() -> {
      disk.rename(temporary, SnapshotFile.name(zxid));
      await(disk.syncDirectory(), action);
    });
  }

  private void await(long sync, Runnable action) {
    token = sync;
    then = action;
  }

  /** Handles a completed sync; ignores those of other writers. */
  void synced(long done) {
    if (done == token) {
      token = NONE;
      Runnable next = then;
      then = null;
      if (next != null) {
        next.run();
      }
    }
  }
}
