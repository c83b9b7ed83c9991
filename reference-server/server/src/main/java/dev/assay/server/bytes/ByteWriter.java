package dev.assay.server.bytes;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Collects values in a growing array; {@link ByteReader} reads them back in the same order. */
public final class ByteWriter {
  private byte[] buffer;
  private int size;

  public ByteWriter() {
    this(256);
  }

  /** Starts with room for this many bytes. */
  public ByteWriter(int capacity) {
    buffer = new byte[capacity];
  }

  @CanIgnoreReturnValue
  public ByteWriter int8(int value) {
    reserve(1);
    buffer[size++] = (byte) value;
    return this;
  }

  @CanIgnoreReturnValue
  public ByteWriter int32(int value) {
    reserve(4);
    BigEndian.putInt(buffer, size, value);
    size += 4;
    return this;
  }

  @CanIgnoreReturnValue
  public ByteWriter int64(long value) {
    reserve(8);
    BigEndian.putLong(buffer, size, value);
    size += 8;
    return this;
  }

  /** Seven bits per byte, lowest first. */
  @CanIgnoreReturnValue
  public ByteWriter varint(long value) {
    reserve(10);
    long left = value;
    for (; (left & ~0x7fL) != 0; left >>>= 7) {
      buffer[size++] = (byte) (left | 0x80);
    }
    buffer[size++] = (byte) left;
    return this;
  }

  /** The length, then the bytes. */
  @CanIgnoreReturnValue
  public ByteWriter bytes(byte[] value) {
    return int32(value.length).raw(value);
  }

  /** The bytes, without their length. */
  @CanIgnoreReturnValue
  public ByteWriter raw(byte[] value) {
    reserve(value.length);
    System.arraycopy(value, 0, buffer, size, value.length);
    size += value.length;
    return this;
  }

  /** The next bytes of a buffer, without their length. */
  @CanIgnoreReturnValue
  public ByteWriter take(ByteBuffer from, int length) {
    reserve(length);
    from.get(buffer, size, length);
    size += length;
    return this;
  }

  /** The length, then the bytes; a length of -1 for null. */
  @CanIgnoreReturnValue
  public ByteWriter nullable(byte @Nullable [] value) {
    return value == null ? int32(-1) : bytes(value);
  }

  /** The length in bytes, then the text in UTF-8. */
  @CanIgnoreReturnValue
  public ByteWriter string(String value) {
    return bytes(value.getBytes(StandardCharsets.UTF_8));
  }

  /** How many bytes were written so far. */
  public int size() {
    return size;
  }

  /** Discards the content and keeps the capacity. */
  @CanIgnoreReturnValue
  public ByteWriter clear() {
    size = 0;
    return this;
  }

  /** A view of the content, valid until the next write. */
  public ByteBuffer view() {
    return ByteBuffer.wrap(buffer, 0, size);
  }

  /** A copy of the content. */
  public byte[] toBytes() {
    return Arrays.copyOf(buffer, size);
  }

  /** The content, uncopied if it fills the array. The writer must not be used again. */
  public byte[] finish() {
    return size == buffer.length ? buffer : toBytes();
  }

  /** Small enough for the fast compiler to inline. */
  private void reserve(int more) {
    if (more > buffer.length - size) {
      grow(more);
    }
  }

  private void grow(int more) {
    int needed = Math.addExact(size, more);
    buffer = Arrays.copyOf(buffer, (int) Math.max(needed, Math.min(buffer.length * 2L, 1L << 30)));
  }
}
