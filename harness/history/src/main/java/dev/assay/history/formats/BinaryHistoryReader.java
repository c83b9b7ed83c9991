package dev.assay.history.formats;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntrySource;
import dev.assay.checker.history.HistoryException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/**
 * Reads the binary format chunk by chunk. Errors name the chunk's offset. A truncated last chunk is
 * dropped with a notice.
 */
final class BinaryHistoryReader implements EntrySource {
  private final InputStream in;
  private long offset;
  private long chunkOffset;
  private long entries;
  private @Nullable ChunkReader chunk;
  private boolean ended;
  private List<String> notices = List.of();

  BinaryHistoryReader(InputStream in) throws IOException {
    this.in = in;
    byte[] magic = in.readNBytes(BinaryForm.magic().length);
    offset = magic.length;
    if (!BinaryForm.begins(magic)) {
      throw new HistoryException("byte 0: not a binary history");
    }
    int version = magic[magic.length - 1];
    if (version != BinaryForm.VERSION) {
      throw new HistoryException(
          "byte %d: unsupported version %d of the binary format".formatted(offset - 1, version));
    }
  }

  @Override
  public List<String> notices() {
    return notices;
  }

  @Override
  public @Nullable Entry next() throws IOException {
    try {
      return nextEntry();
    } catch (HistoryException e) {
      throw new HistoryException("byte %d: %s".formatted(chunkOffset, e.getMessage()), e);
    }
  }

  private @Nullable Entry nextEntry() throws IOException {
    while (true) {
      Entry entry = chunk == null ? null : chunk.next();
      if (entry != null) {
        entries++;
        return entry;
      }
      chunk = ended ? null : nextChunk();
      if (chunk == null) {
        return null;
      }
    }
  }

  /** Null at the end. */
  private @Nullable ChunkReader nextChunk() throws IOException {
    chunkOffset = offset;
    byte[] head = read(BinaryForm.HEAD_BYTES);
    if (head.length < BinaryForm.HEAD_BYTES) {
      return cutShort();
    }
    ByteBuffer fields = ByteBuffer.wrap(head);
    byte kind = fields.get();
    int length = fields.getInt();
    int stored = fields.getInt();
    int checksum = fields.getInt();
    if (BinaryForm.checksum(head, fields.position()) != fields.getInt()) {
      throw new HistoryException("a chunk header has a wrong checksum");
    }
    if (length < 0 || stored < 0 || stored > length || length > BinaryForm.LONGEST_CHUNK) {
      throw new HistoryException(
          "invalid chunk size: %d bytes uncompressed, %d bytes stored".formatted(length, stored));
    }
    byte[] bytes = read(stored);
    if (bytes.length < stored) {
      return cutShort();
    }
    if (BinaryForm.checksum(bytes, stored) != checksum) {
      throw new HistoryException("the checksum of a chunk is wrong");
    }
    return content(kind, length == stored ? bytes : inflate(bytes, length));
  }

  private byte[] read(int count) throws IOException {
    byte[] bytes = in.readNBytes(count);
    offset += bytes.length;
    return bytes;
  }

  private @Nullable ChunkReader cutShort() {
    ended = true;
    notices =
        List.of(
            offset == chunkOffset
                ? "byte %d: the end-of-history mark is missing; the recorder was stopped early"
                    .formatted(offset)
                : "byte %d: the truncated last chunk is ignored; the recorder was stopped early"
                    .formatted(chunkOffset));
    return null;
  }

  private byte[] inflate(byte[] stored, int length) {
    try (Inflater inflater = new Inflater(true)) {
      byte[] content = new byte[length];
      inflater.setInput(stored);
      int inflated = inflater.inflate(content);
      if (inflated != length) {
        throw new HistoryException(
            "a chunk decompresses to %d bytes instead of %d".formatted(inflated, length));
      }
      return content;
    } catch (DataFormatException e) {
      throw new HistoryException("a chunk cannot be decompressed", e);
    }
  }

  private @Nullable ChunkReader content(byte kind, byte[] content) throws IOException {
    if (kind == BinaryForm.END) {
      end(content);
      return null;
    }
    if (kind != BinaryForm.ENTRIES) {
      throw new HistoryException("unknown kind of chunk " + kind);
    }
    ChunkReader read = new ChunkReader(content);
    if (read.firstIndex() != entries) {
      throw new HistoryException(
          "the chunk begins with entry %d, expected %d".formatted(read.firstIndex(), entries));
    }
    return read;
  }

  private void end(byte[] content) throws IOException {
    if (content.length != BinaryForm.END_BYTES || ByteBuffer.wrap(content).getLong() != entries) {
      throw new HistoryException(
          "the end-of-history mark must hold the number of entries, %d".formatted(entries));
    }
    ended = true;
    chunkOffset = offset;
    if (read(1).length > 0) {
      throw new HistoryException("there is data after the end-of-history mark");
    }
  }
}
