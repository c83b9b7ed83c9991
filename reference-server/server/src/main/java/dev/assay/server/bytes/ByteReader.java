package dev.assay.server.bytes;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Reads what a {@link ByteWriter} wrote. On malformed input, every method throws {@link
 * IllegalArgumentException} with the offset.
 */
public final class ByteReader {
  private final byte[] source;
  private final int end;
  private int offset;

  /** The array is not copied, and must not change while it is read. */
  public ByteReader(byte[] source) {
    this(source, source.length);
  }

  /** Reads only the first {@code length} bytes. */
  public ByteReader(byte[] source, int length) {
    this.source = source;
    this.end = length;
  }

  public byte int8() {
    return source[take(1, "a byte")];
  }

  public int int32() {
    return BigEndian.getInt(source, take(4, "an int"));
  }

  public long int64() {
    return BigEndian.getLong(source, take(8, "a long"));
  }

  /** What {@link ByteWriter#varint} wrote. */
  public long varint() {
    long number = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = source[take(1, "a varint")];
      number |= (next & 0x7fL) << shift;
      if (next >= 0) {
        return number;
      }
    }
  }

  public byte[] bytes() {
    return raw(count(1, "length"));
  }

  /** All remaining bytes. */
  public byte[] rest() {
    return raw(remaining());
  }

  private byte[] raw(int length) {
    int at = take(length, "bytes");
    byte[] value = new byte[length];
    System.arraycopy(source, at, value, 0, length);
    return value;
  }

  /** What {@link ByteWriter#nullable} wrote. */
  public byte @Nullable [] nullable() {
    if (remaining() < 4 || source[offset] >= 0) {
      return bytes();
    }
    int at = offset;
    if (int32() != -1) {
      throw new IllegalArgumentException("a negative length at offset " + at);
    }
    return null;
  }

  public String string() {
    int length = count(1, "length");
    int at = take(length, "text");
    String text = new String(source, at, length, StandardCharsets.UTF_8);
    try {
      // Malformed input decodes to this character, but valid input may contain it too.
      return text.indexOf('\ufffd') < 0
          ? text
          : StandardCharsets.UTF_8
              .newDecoder()
              .decode(ByteBuffer.wrap(source, at, length))
              .toString();
    } catch (CharacterCodingException malformed) {
      throw new IllegalArgumentException(
          "invalid UTF-8 in the " + length + " bytes at offset " + at, malformed);
    }
  }

  /**
   * Reads the number of items that follow, and checks that they can fit in the remaining bytes.
   * {@code smallest} is the minimum size of an item in bytes, at least 1.
   */
  public int count(int smallest) {
    return count(smallest, "count");
  }

  private int count(int smallest, String what) {
    int at = offset;
    int count = int32();
    if (count < 0 || (long) count * smallest > remaining()) {
      throw new IllegalArgumentException(
          "invalid %s %d at offset %d (%d bytes remain)".formatted(what, count, at, remaining()));
    }
    return count;
  }

  public int remaining() {
    return end - offset;
  }

  /** Throws if bytes remain. */
  public void expectEnd() {
    if (remaining() > 0) {
      throw new IllegalArgumentException(remaining() + " unexpected bytes at offset " + offset);
    }
  }

  /** Small enough for the fast compiler to inline. */
  private int take(int length, String what) {
    if (length > remaining()) {
      throw tooFewBytes(what);
    }
    int at = offset;
    offset = at + length;
    return at;
  }

  private IllegalArgumentException tooFewBytes(String what) {
    return new IllegalArgumentException(
        "too few bytes (%d) to read %s at offset %d".formatted(end, what, offset));
  }
}
