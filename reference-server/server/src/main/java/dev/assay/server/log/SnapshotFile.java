package dev.assay.server.log;

import dev.assay.server.env.ReadableDisk;
import java.util.Iterator;
import java.util.Locale;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot on disk: a begin record, chunks, and an end record with their count. It is written
 * under a temporary name, synced and renamed, so a file with this name is complete or corrupt.
 */
final class SnapshotFile {
  static final String PREFIX = "snapshot.";

  private SnapshotFile() {}

  static String name(long zxid) {
    return String.format(Locale.ROOT, PREFIX + "%016x", zxid);
  }

  static long position(String name) throws CorruptionException {
    try {
      return Long.parseUnsignedLong(name.substring(PREFIX.length()), 16);
    } catch (NumberFormatException malformed) {
      throw new CorruptionException(name + " is not a valid snapshot name");
    }
  }

  /** Scans the file, and throws unless it is a complete snapshot of the position in its name. */
  static void check(ReadableDisk disk, String name, Checks checks) throws CorruptionException {
    FrameReader reader = new FrameReader(disk, name, checks);
    Frame first = reader.next();
    long chunks = 0;
    Frame next = reader.next();
    while (next != null && next.record() instanceof LogRecord.SnapshotChunk) {
      chunks++;
      next = reader.next();
    }
    boolean whole =
        first != null
            && first.record() instanceof LogRecord.SnapshotBegin begin
            && begin.zxid() == position(name)
            && next != null
            && next.record() instanceof LogRecord.SnapshotEnd end
            && end.chunks() == chunks
            && reader.next() == null;
    reader.expectOnlyTorn();
    if (reader.tornBytes() > 0) {
      throw new CorruptionException(name + " has a bad record at byte " + reader.soundBytes());
    }
    if (!whole) {
      throw new CorruptionException(name + " is incomplete or does not match the zxid in its name");
    }
  }

  /**
   * Lazily reads the chunks of a complete snapshot. If the file has been damaged meanwhile,
   * iteration ends in an {@link IllegalArgumentException}.
   */
  static Iterator<byte[]> chunks(ReadableDisk disk, String name, Checks checks) {
    return new Chunks(new FrameReader(disk, name, checks));
  }

  private static final class Chunks implements Iterator<byte[]> {
    private final FrameReader reader;
    private byte @Nullable [] next;

    Chunks(FrameReader reader) {
      this.reader = reader;
      var _ = read();
      next = read();
    }

    private byte @Nullable [] read() {
      try {
        Frame frame = reader.next();
        return frame != null && frame.record() instanceof LogRecord.SnapshotChunk chunk
            ? chunk.bytes()
            : null;
      } catch (CorruptionException damaged) {
        throw new IllegalArgumentException(damaged);
      }
    }

    @Override
    public boolean hasNext() {
      return next != null;
    }

    @Override
    public byte[] next() {
      byte[] chunk = next;
      if (chunk == null) {
        throw new NoSuchElementException();
      }
      next = read();
      return chunk;
    }
  }
}
