package dev.assay.virtual.io;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;

/** A queue of bytes, which keeps the arrays that it is given. */
public final class ByteQueue {
  private final Deque<byte[]> chunks = new ArrayDeque<>();
  private int offset;
  private int size;

  public int size() {
    return size;
  }

  public void add(byte[] bytes) {
    chunks.add(bytes);
    size += bytes.length;
  }

  /** What remains of the first array that was added. */
  public int firstSize() {
    return chunks.isEmpty() ? 0 : chunks.element().length - offset;
  }

  public byte[] peek(int most) {
    byte[] bytes = new byte[Math.min(most, size)];
    int done = 0;
    int from = offset;
    for (Iterator<byte[]> each = chunks.iterator(); done < bytes.length; from = 0) {
      byte[] chunk = each.next();
      int part = Math.min(chunk.length - from, bytes.length - done);
      System.arraycopy(chunk, from, bytes, done, part);
      done += part;
    }
    return bytes;
  }

  public byte[] take(int most) {
    byte[] bytes = peek(most);
    size -= bytes.length;
    offset += bytes.length;
    while (!chunks.isEmpty() && offset >= chunks.element().length) {
      offset -= chunks.remove().length;
    }
    return bytes;
  }
}
