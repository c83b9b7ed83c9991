package dev.assay.simulator;

import java.util.Arrays;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One simulated file: its current bytes, and how many of them are durable. */
final class SimFile {
  private static final int SECTOR = 512;
  private byte[] bytes = new byte[256];
  private int length;

  private int durable;

  private int settled;

  /** The durable content while a truncation below the durable length is not synced. */
  private byte @Nullable [] beforeCut;

  void append(byte[] more) {
    if (length + more.length > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(bytes.length * 2, length + more.length));
    }
    System.arraycopy(more, 0, bytes, length, more.length);
    length += more.length;
  }

  void truncate(long size) {
    int cut = Math.toIntExact(size);
    if (cut < durable) {
      if (beforeCut == null) {
        beforeCut = Arrays.copyOf(bytes, durable);
      }
      durable = cut;
      settled = Math.min(settled, cut);
    }
    length = cut;
  }

  int length() {
    return length;
  }

  /** The number of bytes of {@link #content} that survive any power loss. */
  int durable() {
    return durable;
  }

  /** The backing array, which may extend beyond the length; must not be changed. */
  byte[] content() {
    return bytes;
  }

  /**
   * The durable length before the last sync that increased it. A writer of consecutive batches may
   * have recorded in the last one that these bytes are durable.
   */
  int settled() {
    return settled;
  }

  /** Completes a sync that was requested at length {@code upTo}. */
  void synced(int upTo) {
    int now = Math.min(upTo, length);
    if (now > durable) {
      settled = durable;
      durable = now;
    }
    beforeCut = null;
  }

  byte[] read(long offset, int count) {
    int from = (int) Math.min(offset, length);
    return Arrays.copyOfRange(bytes, from, Math.min(length, from + count));
  }

  void flip(int offset, int bit) {
    bytes[offset] ^= (byte) (1 << bit);
  }

  /** Copies the whole state, for {@link #restore}. */
  SimFile copy() {
    SimFile copy = new SimFile();
    copy.restore(this);
    return copy;
  }

  void restore(SimFile copy) {
    bytes = copy.bytes.clone();
    length = copy.length;
    durable = copy.durable;
    settled = copy.settled;
    beforeCut = copy.beforeCut;
  }

  /** Loses everything from an offset on, including durable bytes. */
  void damageFrom(int offset) {
    length = Math.min(length, offset);
    durable = Math.min(durable, offset);
    settled = Math.min(settled, offset);
    beforeCut = null;
  }

  /**
   * Simulates a power loss or a failed sync: a random prefix of the unsynced bytes survives. Its
   * sectors may be zeroed, or the last one may hold garbage.
   */
  void losePower(RandomGenerator random) {
    byte[] cut = beforeCut;
    if (cut != null && random.nextBoolean()) {
      bytes = cut;
      length = cut.length;
    } else {
      int end = durable + (length > durable ? random.nextInt(length - durable + 1) : 0);
      switch (random.nextInt(5)) {
        case 0 -> loseSectors(end, random);
        case 1 -> garble(Math.max(durable, end - 1 - (end - 1) % SECTOR), end, random);
        default -> {}
      }
      length = end;
    }
    beforeCut = null;
    durable = length;
  }

  /** Undoes everything since the last sync; returns the number of appended bytes that are lost. */
  int loseUnsynced() {
    int lost = length - durable;
    if (beforeCut != null) {
      bytes = beforeCut;
      durable = bytes.length;
      beforeCut = null;
    }
    length = durable;
    return lost;
  }

  private void loseSectors(int end, RandomGenerator random) {
    for (int at = durable; at < end; at += SECTOR) {
      if (random.nextInt(3) == 0) {
        Arrays.fill(bytes, at, Math.min(end, at + SECTOR), (byte) 0);
      }
    }
  }

  private void garble(int from, int end, RandomGenerator random) {
    for (int at = from; at < end; at++) {
      bytes[at] = (byte) random.nextInt();
    }
  }
}
