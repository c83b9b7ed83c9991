package dev.assay.server.log;

import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.env.Disk;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The append-only log with group commit: one batch is written and synced at a time, and records
 * appended meanwhile form the next batches.
 */
class Wal {
  /** A batch ends with the record that reaches this size. */
  private static final int BATCH_BYTES = 4 << 20;

  /** Batches up to this size are encoded in one reused array. */
  private static final int SCRATCH_BYTES = 256 << 10;

  private final Disk disk;
  private final long segmentBytes;
  private final ByteWriter scratch = new ByteWriter();
  private final Supplier<byte[]> nextBatch = this::batch;

  /** Numbers of the segments on disk with the last zxid before each. */
  private final ArrayDeque<Segment> segments = new ArrayDeque<>();

  private final ArrayDeque<Appended> buffer = new ArrayDeque<>();

  /** The entries of the batch that is being written. */
  private final List<KeptEntry> writing = new ArrayList<>();

  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  /** The number of records appended, handed to the disk, and durable. */
  private long appendedCount;

  private long writtenCount;
  private long durableCount;

  /** The last zxid of the durable records. */
  private long durableZxid;

  /** The memory use in bytes of the entries that are not yet durable. */
  private long behind;

  private final TreeSet<Long> syncs = new TreeSet<>();
  long size;

  /** Whether the newest segment, or its name, may not be durable yet. */
  private boolean beginning = true;

  /** The state after all appended records. */
  private LogState appended;

  /** The state after all records handed to the disk. */
  private LogState written;

  record Segment(long number, long lastZxid, String file) {
    Segment(long number, long lastZxid) {
      this(number, lastZxid, Wal.file(number));
    }
  }

  /** A record not yet handed to the disk; {@code kept} is set if it is an entry. */
  private record Appended(LogRecord record, @Nullable KeptEntry kept) {}

  /** An action to run once {@code count} records are durable. */
  private record Waiting(long count, Runnable action) {}

  /** Continues the recovered log, which must be repaired before use. */
  Wal(Disk disk, long segmentBytes, Recovered recovered) {
    this.disk = disk;
    this.segmentBytes = segmentBytes;
    this.segments.addAll(recovered.segments());
    this.size = recovered.size();
    this.appended = recovered.standing();
    this.written = recovered.standing();
  }

  static final String PREFIX = "log.";

  static String file(long number) {
    return String.format(Locale.ROOT, PREFIX + "%010d", number);
  }

  /**
   * Repairs the log after recovery. Data that a process crash left in the page cache counts only
   * once it is synced. Nothing is written until the repairs are durable.
   */
  void repair(Recovered recovered) {
    if (segments.isEmpty()) {
      roll();
      return;
    }
    String file = file(segments.getLast().number());
    if (recovered.tornBytes() > 0) {
      cutTail(recovered.tornBytes());
    }
    if (size == 0) {
      begin(segments.removeLast().number());
    } else {
      syncs.add(disk.sync(file));
      syncs.add(disk.syncDirectory());
    }
    if (written.lastZxid() < recovered.snapshot()) {
      append(new LogRecord.Base(recovered.snapshot()));
    }
  }

  /** Cuts off the torn tail. */
  void cutTail(long tornBytes) {
    disk.truncate(file(segments.getLast().number()), size);
  }

  int segments() {
    return segments.size();
  }

  /** The state after all appended records, durable or not. */
  LogState standing() {
    return appended;
  }

  void append(LogRecord record) {
    appendWithNext(record);
    write();
  }

  void append(LogEntry entry, KeptEntry kept) {
    behind += kept.size();
    buffer(new Appended(new LogRecord.Entry(entry.zxid(), entry.payload()), kept));
    write();
  }

  /** Appends a record that shares the write of the next one, which must follow at once. */
  void appendWithNext(LogRecord record) {
    buffer(new Appended(record, null));
  }

  private void buffer(Appended next) {
    appended = appended.after(next.record());
    appendedCount++;
    buffer.add(next);
  }

  long durableZxid() {
    return durableZxid;
  }

  /** The bytes of entries that are not yet durable. */
  long behind() {
    return behind;
  }

  /** Runs an action once all earlier appends are durable; at once if they already are. */
  void whenDurable(Runnable action) {
    if (busy()) {
      waiting.add(new Waiting(appendedCount, action));
    } else {
      action.run();
    }
  }

  private boolean busy() {
    return !syncs.isEmpty();
  }

  /** Handles a completed sync. Returns whether it was the log's own. */
  boolean synced(long token) {
    if (!syncs.remove(token)) {
      return false;
    }
    if (!busy()) {
      beginning = false;
      durableCount = writtenCount;
      durableZxid = written.lastZxid();
      for (KeptEntry written : writing) {
        written.readable();
        behind -= written.size();
      }
      writing.clear();
      List<Runnable> done = new ArrayList<>();
      while (!waiting.isEmpty() && waiting.peek().count() <= durableCount) {
        done.add(waiting.remove().action());
      }
      write();
      done.forEach(Runnable::run);
    }
    return true;
  }

  private void write() {
    if (busy() || buffer.isEmpty()) {
      return;
    }
    if (size >= segmentBytes) {
      roll();
      return;
    }
    Segment segment = segments.getLast();
    disk.append(segment.file(), nextBatch);
    syncs.add(disk.sync(segment.file()));
  }

  /** Encodes a batch for the newest segment, which cannot change before that batch is durable. */
  private byte[] batch() {
    long segment = segments.getLast().number();
    ByteWriter frames =
        behind > SCRATCH_BYTES
            ? new ByteWriter((int) Math.min(behind, BATCH_BYTES))
            : scratch.clear();
    while (!buffer.isEmpty() && frames.size() < BATCH_BYTES) {
      Appended next = buffer.remove();
      int start = frames.size();
      Frame.append(frames, next.record(), size);
      if (next.kept() != null) {
        next.kept().written(segment, size + start, frames.size() - start);
        writing.add(next.kept());
      }
      written = written.after(next.record());
      writtenCount++;
    }
    size += frames.size();
    return frames.toBytes();
  }

  /** Begins the next segment; the previous one is fully durable. */
  private void roll() {
    begin(segments.isEmpty() ? 1 : segments.getLast().number() + 1);
  }

  private void begin(long number) {
    beginning = true;
    LogRecord.Segment header =
        new LogRecord.Segment(
            number, written.lastZxid(), written.acceptedEpoch(), written.currentEpoch());
    byte[] frame = Frame.encode(header, 0);
    segments.add(new Segment(number, written.lastZxid()));
    disk.append(file(number), frame);
    size = frame.length;
    syncs.add(disk.sync(file(number)));
    syncName();
  }

  /** If a power loss drops a segment's directory entry, all of its content is lost. */
  void syncName() {
    syncs.add(disk.syncDirectory());
  }

  /**
   * Deletes the segments that hold nothing after a durable snapshot's position. While the newest
   * segment's name is not durable, the one before it stays: a power loss may keep the deletions but
   * not the creation, which would leave no log at all.
   */
  void purgeThrough(long zxid) {
    while (segments.size() > (beginning ? 2 : 1)) {
      Segment oldest = segments.removeFirst();
      if (segments.getFirst().lastZxid() > zxid) {
        segments.addFirst(oldest);
        return;
      }
      disk.delete(file(oldest.number()));
    }
  }
}
