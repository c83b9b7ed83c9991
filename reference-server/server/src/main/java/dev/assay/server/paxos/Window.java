package dev.assay.server.paxos;

import java.util.ArrayDeque;
import java.util.List;

/** The batches in flight, oldest first. More may be sent until they reach a byte limit. */
final class Window {
  /** The overhead per value, so that small values fill the window too. */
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

  /** Adds a batch for the slots from {@code first} on. */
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

  /** Removes the batches that are chosen up to a slot. */
  void chosen(long slot) {
    while (!batches.isEmpty() && batches.element().lastSlot() <= slot) {
      answered();
    }
  }
}
