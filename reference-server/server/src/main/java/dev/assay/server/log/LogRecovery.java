package dev.assay.server.log;

import dev.assay.server.env.ReadableDisk;
import java.util.ArrayList;
import java.util.List;

/** Reads a node's log and snapshots at startup, without changing them. */
final class LogRecovery {
  /** The largest epoch that fits in a zxid. */
  private static final long MOST_EPOCHS = Integer.MAX_VALUE;

  private final ReadableDisk disk;
  private final Checks checks;
  private final List<Wal.Segment> segments = new ArrayList<>();
  private final long memoryBytes;
  private LogState standing = LogState.EMPTY;
  private final List<Long> snapshots = new ArrayList<>();
  private long snapshot;
  private NodeHistory history;
  private long size;
  private long torn;
  private long committed;

  private LogRecovery(ReadableDisk disk, long memoryBytes, Checks checks) {
    this.disk = disk;
    this.memoryBytes = memoryBytes;
    this.checks = checks;
    this.history = history(disk, 0, memoryBytes, checks);
  }

  /** Reads the data directory, keeping up to {@code memoryBytes} of the history in memory. */
  static Recovered read(ReadableDisk disk, long memoryBytes, Checks checks)
      throws CorruptionException {
    LogRecovery recovery = new LogRecovery(disk, memoryBytes, checks);
    recovery.readSnapshot();
    recovery.readLog();
    return recovery.result();
  }

  static NodeHistory history(ReadableDisk disk, long base, long memoryBytes, Checks checks) {
    return new NodeHistory(base, !checks.order(), memoryBytes, new PayloadReader(disk, checks));
  }

  private void readSnapshot() throws CorruptionException {
    for (String name : disk.list()) {
      if (name.startsWith(SnapshotFile.PREFIX)) {
        snapshots.add(SnapshotFile.position(name));
        snapshot = Math.max(snapshot, snapshots.getLast());
      }
    }
    if (snapshot > 0) {
      SnapshotFile.check(disk, SnapshotFile.name(snapshot), checks);
      history = history(disk, snapshot, memoryBytes, checks);
    }
  }

  private void readLog() throws CorruptionException {
    List<Long> numbers = newestRun();
    for (long number : numbers) {
      readSegment(number, number == numbers.getLast());
    }
    if (segments.isEmpty() && snapshot > 0) {
      throw new CorruptionException(
          SnapshotFile.name(snapshot) + " exists, but the log segments are missing");
    }
    if (!segments.isEmpty()) {
      long before = segments.getFirst().lastZxid();
      if (before > snapshot) {
        throw new CorruptionException(
            "entries are missing: the newest snapshot ends at zxid 0x%x, the log begins after 0x%x"
                .formatted(snapshot, before));
      }
    }
  }

  /**
   * The segment numbers from the newest back to the first gap. Any subset of the deleted segments
   * may reappear after a power loss; those before a gap were meant to be deleted.
   */
  private List<Long> newestRun() {
    List<Long> numbers = new ArrayList<>();
    for (String name : disk.list()) {
      if (name.startsWith(Wal.PREFIX)) {
        long number = Long.parseLong(name.substring(Wal.PREFIX.length()));
        if (!numbers.isEmpty() && numbers.getLast() != number - 1) {
          numbers.clear();
        }
        numbers.add(number);
      }
    }
    return numbers;
  }

  private void readSegment(long number, boolean last) throws CorruptionException {
    String name = Wal.file(number);
    FrameReader reader = new FrameReader(disk, name, checks);
    Frame first = reader.next();
    if (first == null) {
      expectWhole(reader, name, last);
      if (segments.isEmpty() && (number != 1 || snapshot > 0)) {
        throw new CorruptionException(name + " has no header, and no log segment precedes it");
      }
      segments.add(new Wal.Segment(number, standing.lastZxid()));
    } else {
      begin(name, number, first.record());
      for (Frame frame = first; frame != null; frame = reader.next()) {
        replay(name, number, reader.soundBytes() - frame.size(), frame);
      }
      expectWhole(reader, name, last);
    }
    size = reader.soundBytes();
    torn = reader.tornBytes();
  }

  private void expectWhole(FrameReader reader, String name, boolean last)
      throws CorruptionException {
    reader.expectOnlyTorn();
    if (!last && reader.tornBytes() > 0 && checks.tails()) {
      throw new CorruptionException(
          "%s has a bad record at byte %s (not a torn write: newer log segments exist)"
              .formatted(name, reader.soundBytes()));
    }
  }

  private void begin(String name, long number, LogRecord first) throws CorruptionException {
    if (!(first instanceof LogRecord.Segment header) || header.number() != number) {
      throw new CorruptionException(name + " has no header that matches its file name");
    }
    if (!segments.isEmpty() && header.lastZxid() != standing.lastZxid() && checks.tails()) {
      throw new CorruptionException(
          "%s begins after zxid 0x%x, but the previous segment ends at 0x%x: entries are missing"
              .formatted(name, header.lastZxid(), standing.lastZxid()));
    }
    segments.add(new Wal.Segment(number, header.lastZxid()));
  }

  private void replay(String name, long segment, long offset, Frame frame)
      throws CorruptionException {
    LogRecord record = frame.record();
    long before = standing.lastZxid();
    standing = standing.after(record);
    expectPossibleEpochs(name);
    switch (record) {
      case LogRecord.Entry entry -> {
        if (!NodeHistory.follows(before, entry.zxid(), !checks.order())) {
          throw new CorruptionException(
              "%s: zxid 0x%x is out of order after 0x%x".formatted(name, entry.zxid(), before));
        }
        if (entry.zxid() > snapshot) {
          KeptEntry kept = history.recovered(new LogEntry(entry.zxid(), entry.payload()));
          kept.written(segment, offset, frame.size());
          kept.readable();
          history.release();
        }
      }
      case LogRecord.Truncate cut -> history.truncate(cut.zxid());
      case LogRecord.Base base -> {
        if (base.zxid() > snapshot) {
          throw new CorruptionException(
              "%s needs the missing snapshot at zxid 0x%x".formatted(name, base.zxid()));
        }
        history.reset(snapshot);
      }
      case LogRecord.Committed mark -> committed = mark.zxid();
      case LogRecord.Segment _, LogRecord.Epochs _ -> {}
      case LogRecord.SnapshotBegin _, LogRecord.SnapshotChunk _, LogRecord.SnapshotEnd _ -> {}
    }
  }

  private void expectPossibleEpochs(String name) throws CorruptionException {
    if (standing.currentEpoch() < 0
        || standing.currentEpoch() > standing.acceptedEpoch()
        || standing.acceptedEpoch() > MOST_EPOCHS) {
      throw new CorruptionException(
          "%s: invalid epochs: current %s, accepted %s"
              .formatted(name, standing.currentEpoch(), standing.acceptedEpoch()));
    }
  }

  private Recovered result() {
    return new Recovered(snapshot, snapshots, history, standing, segments, size, torn, committed);
  }
}
