package dev.assay.virtual.kernel;

import dev.assay.virtual.linux.Sys;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.zip.CRC32C;

/**
 * A hash of all that the hosted processes do: each system call with its time, thread and emulated
 * result, and all bytes that they write. Its low 16 bits after each call form the <em>trail</em>,
 * in which a replay finds its first difference.
 */
public final class Fingerprint {
  /** Raise it with each release in which a program can get other answers or another timing. */
  public static final int EMULATION_VERSION = 5;

  /** A longer run's trail ends here. */
  private static final int MOST_CALLS = 16 << 20;

  private final ByteBuffer expected;
  private final CRC32C checksum = new CRC32C();
  private ByteBuffer trail = ByteBuffer.allocate(1 << 16);
  private long hash;
  private long calls;
  private String difference = "";

  /** {@code expected} is the trail of the run that is replayed, or empty. */
  public Fingerprint(byte[] expected) {
    this.expected = ByteBuffer.wrap(expected);
  }

  private void add(long value) {
    long mixed = (hash ^ value) * 0x9e3779b97f4a7c15L;
    hash = (mixed ^ mixed >>> 32) + 1;
  }

  void wrote(byte[] bytes) {
    checksum.reset();
    checksum.update(bytes);
    add(checksum.getValue());
  }

  void call(long nanos, String guest, int thread, int number, long result) {
    add(nanos);
    add((long) guest.hashCode() << 32 | (long) thread << 10 | number);
    add(result);
    if (++calls > MOST_CALLS) {
      return;
    }
    if (!trail.hasRemaining()) {
      trail = ByteBuffer.allocate(2 * trail.capacity()).put(trail.flip());
    }
    trail.putShort((short) hash);
    if (difference.isEmpty() && expected.remaining() > 1 && expected.getShort() != (short) hash) {
      difference =
          String.format(
              Locale.ROOT,
              "system call %,d, at %.3f ms: %s by thread %d of %s",
              calls,
              nanos / 1e6,
              Sys.name(number),
              thread,
              guest);
    }
  }

  public String hash() {
    return HexFormat.of().toHexDigits(hash);
  }

  public long calls() {
    return calls;
  }

  public byte[] trail() {
    return Arrays.copyOf(trail.array(), trail.position());
  }

  /** The first call that differs from the expected trail; empty if there is none. */
  public String difference() {
    return difference;
  }
}
