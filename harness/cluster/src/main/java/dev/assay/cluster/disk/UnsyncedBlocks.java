package dev.assay.cluster.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;

/**
 * Tracks the durable state of one file by keeping the old contents of blocks changed since the last
 * sync. Not thread-safe.
 */
final class UnsyncedBlocks {
  /** The unit that a disk writes atomically. */
  static final int SECTOR = 512;

  private static final int BLOCK = 4096;

  /** The old contents of changed blocks below the durable size, by block number. */
  private final Map<Long, byte[]> blocks = new TreeMap<>();

  private final FileDamages damages = new FileDamages();
  private long durable;
  private long settled;
  private long kept;
  private boolean dirty;

  /** The smallest and the latest size that truncations have set since the last commit, or -1. */
  private long lowest = -1;

  private long resized = -1;

  /** A committed truncation has extended the file with zeros to this size. */
  private long extended;

  /** The file has only ever had zeros from here on, as when it is preallocated. */
  long dataEnd;

  /** Its number in the disk's journal; 0 until it is first opened. */
  int number;

  UnsyncedBlocks(long durable) {
    this.durable = durable;
    this.settled = durable;
    this.dataEnd = durable;
  }

  /** The length of the file's durable prefix. */
  long durable() {
    return durable;
  }

  /**
   * The durable size before the last sync that extended the file. The data after it proves to a
   * reader that this prefix had been synced.
   */
  long settled() {
    return settled;
  }

  FileDamages damages() {
    return damages;
  }

  boolean dirty() {
    return dirty;
  }

  /** The number of bytes in the kept blocks. */
  long kept() {
    return kept;
  }

  /** Must be called before each write. */
  void aboutToWrite(FileChannel file, long offset, long length) throws IOException {
    dirty = true;
    keep(file, offset, Math.min(offset + length, durable));
    dataEnd = Math.max(dataEnd, offset + length);
  }

  /** Must be called before the file is truncated or extended. */
  void aboutToResize(FileChannel file, long size) throws IOException {
    dirty = true;
    keep(file, size, Math.min(durable, dataEnd));
    lowest = lowest < 0 ? size : Math.min(lowest, size);
    resized = size;
  }

  /** Makes the truncations durable, as a sync of any file does on a journaling file system. */
  void commit() {
    if (resized < 0) {
      return;
    }
    durable = Math.min(durable, lowest);
    settled = Math.min(settled, durable);
    extended = resized;
    blocks.keySet().removeIf(block -> block * BLOCK >= durable);
    blocks.computeIfPresent(
        durable / BLOCK, (_, bytes) -> Arrays.copyOf(bytes, (int) (durable % BLOCK)));
    kept = blocks.values().stream().mapToLong(bytes -> bytes.length).sum();
    lowest = -1;
    resized = -1;
  }

  private void clean() {
    blocks.clear();
    kept = 0;
    dirty = false;
    lowest = -1;
    resized = -1;
    extended = 0;
  }

  private void keep(FileChannel file, long from, long to) throws IOException {
    for (long block = from / BLOCK; from < to && block * BLOCK < to; block++) {
      if (!blocks.containsKey(block)) {
        long start = block * BLOCK;
        ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(BLOCK, durable - start));
        fill(file, bytes, start);
        blocks.put(block, bytes.array());
        kept += bytes.capacity();
      }
    }
  }

  /** Reads from an offset until the buffer is full or the file ends. */
  static void fill(FileChannel file, ByteBuffer bytes, long offset) throws IOException {
    int read = 0;
    while (read >= 0 && bytes.hasRemaining()) {
      read = file.read(bytes, offset + bytes.position());
    }
  }

  /** Marks the whole file as durable. */
  void synced(long size) {
    clean();
    if (size > durable) {
      settled = durable;
    }
    durable = size;
    settled = Math.min(settled, size);
    damages.synced();
  }

  /**
   * Simulates a power loss: restores the synced contents, plus the surviving appended sectors.
   * Returns the number of bytes lost or reverted.
   */
  long lose(FileChannel file, Survivors survivors) throws IOException {
    if (!dirty) {
      return 0;
    }
    long size = file.size();
    long appended = Math.max(0, size - durable);
    long survives = resized >= 0 ? 0 : survivors.sectors(appended / SECTOR) * SECTOR;
    long lost = appended - survives + kept();
    file.truncate(durable + survives);
    for (Map.Entry<Long, byte[]> block : blocks.entrySet()) {
      ByteBuffer bytes = ByteBuffer.wrap(block.getValue());
      while (bytes.hasRemaining()) {
        file.write(bytes, block.getKey() * BLOCK + bytes.position());
      }
    }
    long least = Math.max(durable, extended);
    if (file.size() < least) {
      file.write(ByteBuffer.allocate(1), least - 1);
    }
    clean();
    durable = file.size();
    damages.lost();
    return lost;
  }
}
