package dev.assay.virtual.linux;

import dev.assay.cluster.disk.FileNames;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Builds and reads the kernel's little-endian structures. */
public final class Bytes {
  private Bytes() {}

  public static ByteBuffer buffer(int size) {
    return wrap(new byte[size]);
  }

  public static ByteBuffer wrap(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** The array of a buffer from this class. */
  @SuppressWarnings("ByteBufferBackingArray") // It wraps a whole array.
  public static byte[] of(ByteBuffer buffer) {
    return buffer.array();
  }

  public static byte[] ofLongs(long... values) {
    ByteBuffer bytes = buffer(values.length * Long.BYTES);
    bytes.asLongBuffer().put(values);
    return of(bytes);
  }

  public static byte[] ofInts(int... values) {
    ByteBuffer bytes = buffer(values.length * Integer.BYTES);
    bytes.asIntBuffer().put(values);
    return of(bytes);
  }

  /** With its terminating zero. */
  public static byte[] ofText(String text) {
    return FileNames.bytes(text + "\0");
  }
}
