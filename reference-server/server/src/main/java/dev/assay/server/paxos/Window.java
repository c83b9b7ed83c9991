package dev.assay.server.paxos;

import java.util.ArrayDeque;
import java.util.List;

/**
 * The batches that are on their way, oldest first. More may follow until they have so many bytes.
 */
final class Window {
  /** What is kept of a value besides its bytes, so that small ones fill the window too. */
  private static final int BYTES_BESIDE = 64;

  private final long mostBytes;
  private final ArrayDeque<Batch> batches = new ArrayDeque<>();
  private long bytes;

  private record Batch(long lastSlot, long bytes) {}

  Window(long mostBytes) {
    this.mostBytes = mostBytes;
  }

  boolean open() {
    return bytes < mostBytes;
  }

  /** Values are sent, for the slots from one on. */
  void add(long first, List<byte[]> values) {
    long size = 0;
    for (byte[] value : values) {
      size += value.length + BYTES_BESIDE;
    }
    batches.add(new Batch(first + values.size() - 1, size));
    bytes += size;
  }

  /** The oldest batch is answered. */
  void answered() {
    Batch oldest = batches.poll();
    bytes -= oldest == null ? 0 : oldest.bytes();
  }

  /** All up to a slot is chosen. */
  void chosen(long slot) {
    while (!batches.isEmpty() && batches.element().lastSlot() <= slot) {
      answered();
    }
  }
}
