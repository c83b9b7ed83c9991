package dev.assay.server.log;

import dev.assay.server.env.ReadableDisk;
import org.jspecify.annotations.Nullable;

/** Reads payloads that are no longer in memory back from the durable log. */
final class PayloadReader {
  private static final int BLOCK = 256 << 10;
  private final ReadableDisk disk;
  private final boolean checksums;
  private long segment;
  private long blockStart;
  private byte[] block = new byte[0];

  PayloadReader(ReadableDisk disk, Checks checks) {
    this.disk = disk;
    this.checksums = checks.checksums();
  }

  /** Reads the payload at a log location; throws {@link IllegalStateException} if damaged. */
  byte[] payload(long zxid, long inSegment, long offset, int length) {
    boolean known = inSegment == segment && offset >= blockStart;
    byte[] payload = known ? find(zxid, offset, length) : null;
    if (payload == null) {
      // Read ahead: the following records are usually needed next.
      segment = inSegment;
      blockStart = offset;
      block = disk.read(Wal.file(inSegment), offset, Math.max(BLOCK, length));
      payload = find(zxid, offset, length);
    }
    if (payload == null) {
      throw new IllegalStateException(
          "%s is corrupt at byte %s, where the entry with zxid 0x%x should be"
              .formatted(Wal.file(inSegment), offset, zxid));
    }
    return payload;
  }

  private byte @Nullable [] find(long zxid, long offset, int length) {
    long from = offset - blockStart;
    if (from + length > block.length) {
      return null;
    }
    Frame frame = Frame.tryDecode(block, (int) from, (int) from + length, checksums);
    return frame != null && frame.record() instanceof LogRecord.Entry entry && entry.zxid() == zxid
        ? entry.payload()
        : null;
  }
}
