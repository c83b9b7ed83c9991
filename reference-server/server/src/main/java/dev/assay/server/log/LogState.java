package dev.assay.server.log;

/**
 * The state of the log after some record: the last entry (or the snapshot position that replaces
 * it), and the epochs of the last accepted NEWEPOCH ({@code acceptedEpoch}, f.p in the ZAB paper)
 * and NEWLEADER ({@code currentEpoch}, f.a).
 */
public record LogState(long lastZxid, long acceptedEpoch, long currentEpoch) {
  static final LogState EMPTY = new LogState(0, 0, 0);

  LogState after(LogRecord record) {
    return switch (record) {
      case LogRecord.Entry entry -> withLast(entry.zxid());
      case LogRecord.Truncate truncate -> withLast(truncate.zxid());
      case LogRecord.Base base -> withLast(base.zxid());
      case LogRecord.Epochs e -> new LogState(lastZxid, e.acceptedEpoch(), e.currentEpoch());
      case LogRecord.Segment s -> new LogState(s.lastZxid(), s.acceptedEpoch(), s.currentEpoch());
      case LogRecord.Committed _ -> this;
      case LogRecord.SnapshotBegin _, LogRecord.SnapshotChunk _, LogRecord.SnapshotEnd _ ->
          throw new IllegalArgumentException(record.getClass().getSimpleName() + " in the log");
    };
  }

  private LogState withLast(long zxid) {
    return new LogState(zxid, acceptedEpoch, currentEpoch);
  }
}
