package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Errno;
import java.nio.ByteBuffer;

/** The memory that a call reads into or writes from: pairs of an address and a length. */
record Buffers(Call call, long[] parts) {
  /** A longer transfer is cut short, as Linux may do. */
  private static final int MOST_BYTES = 64 << 20;

  private static final int MOST_PARTS = 1_024;

  static Buffers of(Call call, long address, long length) {
    Errno.require(length >= 0, Errno.EINVAL);
    return new Buffers(call, new long[] {address, length});
  }

  /** From an array of {@code iovec}. */
  static Buffers vector(Call call, long address, long count) {
    Errno.require(count >= 0 && count <= MOST_PARTS, Errno.EINVAL);
    long[] parts = new long[2 * (int) count];
    call.struct(address, 16 * (int) count).asLongBuffer().get(parts);
    return new Buffers(call, parts);
  }

  int size() {
    long size = 0;
    for (int i = 1; i < parts.length; i += 2) {
      size += Math.clamp(parts[i], 0, MOST_BYTES);
    }
    return (int) Math.min(size, MOST_BYTES);
  }

  /** Up to {@code most} bytes from an offset on. */
  byte[] gather(int offset, int most) {
    int length = Math.min(most, size() - offset);
    if (parts.length == 2) {
      return call.bytes(parts[0] + offset, length);
    }
    ByteBuffer bytes = ByteBuffer.allocate(length);
    each(offset, length, (address, count) -> bytes.put(call.bytes(address, count)));
    return bytes.array();
  }

  /** Stores as much as fits from an offset on, and returns that number. */
  int scatter(int offset, byte[] bytes) {
    int[] done = {0};
    each(
        offset,
        Math.min(bytes.length, size() - offset),
        (address, count) -> {
          call.put(address, bytes, done[0], count);
          done[0] += count;
        });
    return done[0];
  }

  private interface Part {
    void take(long address, int count);
  }

  private void each(int offset, int length, Part part) {
    long skip = offset;
    int left = length;
    for (int i = 0; i < parts.length && left > 0; i += 2) {
      int count = Math.clamp(parts[i + 1] - skip, 0, left);
      if (count > 0) {
        part.take(parts[i] + skip, count);
      }
      skip = Math.max(0, skip - parts[i + 1]);
      left -= count;
    }
  }
}
