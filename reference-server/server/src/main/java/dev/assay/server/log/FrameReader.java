package dev.assay.server.log;

import dev.assay.server.env.ReadableDisk;
import org.jspecify.annotations.Nullable;

/** Reads a file of frames block by block, and distinguishes a torn tail from corruption. */
final class FrameReader {
  private static final int BLOCK = 256 << 10;
  private final ReadableDisk disk;
  private final String name;
  private final long end;
  private final boolean checksums;
  private final boolean looksBehind;
  private byte[] block = new byte[0];
  private long blockStart;
  private long sound;

  FrameReader(ReadableDisk disk, String name, Checks checks) {
    this.disk = disk;
    this.name = name;
    this.end = disk.size(name);
    this.checksums = checks.checksums();
    this.looksBehind = checksums && checks.tails();
  }

  /** The next valid frame; null after the last one. */
  @Nullable Frame next() throws CorruptionException {
    Frame frame = frameAt(sound);
    if (frame != null) {
      sound += frame.size();
    }
    return frame;
  }

  /** The length of the valid prefix read so far. */
  long soundBytes() {
    return sound;
  }

  /** The number of bytes after that prefix. */
  long tornBytes() {
    return end - sound;
  }

  /** Throws if a record in the tail shows that the damaged bytes were once durable. */
  void expectOnlyTorn() throws CorruptionException {
    if (tornBytes() == 0 || !looksBehind) {
      return;
    }
    for (long offset = sound + 1; offset <= end - Frame.HEADER; offset++) {
      Frame later = frameAt(offset);
      if (later != null && later.durable() > sound) {
        throw new CorruptionException(
            ("%s has a bad record at byte %s (not a torn write: a later record shows that the"
                    + " first %s bytes had been synced)")
                .formatted(name, sound, later.durable()));
      }
    }
  }

  private @Nullable Frame frameAt(long offset) throws CorruptionException {
    if (end - offset < Frame.HEADER) {
      return null;
    }
    load(offset, Frame.HEADER);
    int size = Frame.size(block, (int) (offset - blockStart));
    if (size < 0 || size > end - offset) {
      return null;
    }
    load(offset, size);
    int from = (int) (offset - blockStart);
    try {
      return Frame.decode(block, from, from + size, checksums);
    } catch (IllegalArgumentException unknown) {
      if (!checksums) {
        return null;
      }
      throw new CorruptionException(
          "%s has a record at byte %s with a valid checksum but an unknown format (in it: %s)"
              .formatted(name, offset, unknown.getMessage()));
    }
  }

  private void load(long offset, int length) {
    if (offset < blockStart || offset + length > blockStart + block.length) {
      blockStart = offset;
      block = disk.read(name, offset, Math.max(BLOCK, length));
    }
  }
}
