package dev.assay.server.log;

import dev.assay.server.bytes.ByteWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The file format of a record: checksum (4 bytes), body length (4), the number of bytes of the file
 * that were durable when the record was written (8), body. The checksum covers all that follows it.
 *
 * <p>The durable length distinguishes a torn tail from corruption. A power loss may keep any part
 * of the unsynced bytes, so an unreadable record followed by a readable one may still be harmless.
 * But if some record shows that the bytes up to D were durable before it was written, then anything
 * unreadable below D was once safely on disk, and has been damaged since.
 */
record Frame(LogRecord record, long durable, int size) {
  static final int HEADER = 16;

  /** Larger than any record that the server writes. */
  static final int MAX_BODY = 16 << 20;

  static byte[] encode(LogRecord record, long durable) {
    ByteWriter out = new ByteWriter();
    append(out, record, durable);
    return out.toBytes();
  }

  static void append(ByteWriter out, LogRecord record, long durable) {
    int start = out.size();
    record.write(out.int64(0).int64(durable));
    int body = out.size() - start - HEADER;
    if (body > MAX_BODY) {
      throw new IllegalArgumentException("log record too large: " + body + " bytes");
    }
    ByteBuffer all = out.view().putInt(start + 4, body);
    all.putInt(start, checksum(all.array(), all.arrayOffset() + start + 4, HEADER - 4 + body));
  }

  /**
   * Decodes the frame at an offset; null if it is incomplete or invalid. {@code checked} verifies
   * the checksum, and is false only with a seeded bug.
   *
   * @throws IllegalArgumentException if the body is not a record
   */
  static @Nullable Frame decode(byte[] file, int offset, int end, boolean checked) {
    int size = end - offset < HEADER ? -1 : size(file, offset);
    if (size < 0 || size > end - offset) {
      return null;
    }
    ByteBuffer bytes = ByteBuffer.wrap(file);
    if (checked && checksum(file, offset + 4, size - 4) != bytes.getInt(offset)) {
      return null;
    }
    LogRecord record = LogRecord.of(Arrays.copyOfRange(file, offset + HEADER, offset + size));
    return new Frame(record, bytes.getLong(offset + 8), size);
  }

  /** Like {@link #decode}, but also returns null if the body is not a record. */
  static @Nullable Frame tryDecode(byte[] file, int offset, int end, boolean checked) {
    try {
      return decode(file, offset, end, checked);
    } catch (IllegalArgumentException noRecord) {
      return null;
    }
  }

  /** The frame size according to the header at the offset; -1 if it is invalid. */
  static int size(byte[] file, int offset) {
    int length = ByteBuffer.wrap(file).getInt(offset + 4);
    return length <= 0 || length > MAX_BODY ? -1 : HEADER + length;
  }

  private static int checksum(byte[] bytes, int offset, int length) {
    CRC32C checksum = new CRC32C();
    checksum.update(bytes, offset, length);
    return (int) checksum.getValue();
  }
}
