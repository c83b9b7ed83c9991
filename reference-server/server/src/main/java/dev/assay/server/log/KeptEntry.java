package dev.assay.server.log;

import org.jspecify.annotations.Nullable;

/** A history entry whose payload is either in memory or read back from the log. */
final class KeptEntry {
  /** Approximate bytes per entry besides its payload. */
  private static final int OVERHEAD = 100;

  private static final long NOWHERE = -1;
  private final long zxid;
  private final int size;
  private byte @Nullable [] payload;
  private long segment = NOWHERE;
  private long offset;
  private int length;
  private boolean readable;

  KeptEntry(LogEntry entry) {
    zxid = entry.zxid();
    payload = entry.payload();
    size = entry.payload().length + OVERHEAD;
  }

  long zxid() {
    return zxid;
  }

  /** Its memory use in bytes while the payload is in memory. */
  int size() {
    return size;
  }

  /** Its record was handed to the disk. */
  void written(long inSegment, long atOffset, int bytes) {
    segment = inSegment;
    offset = atOffset;
    length = bytes;
  }

  /** Its record can be read from now on. */
  void readable() {
    readable = segment != NOWHERE;
  }

  boolean canRelease() {
    return readable;
  }

  void release() {
    payload = null;
  }

  LogEntry entry(PayloadReader log) {
    byte[] known = payload;
    return new LogEntry(zxid, known == null ? log.payload(zxid, segment, offset, length) : known);
  }
}
