package dev.assay.server.log;

/**
 * Byte limits on a node's memory besides its state, and on the log that it may have to replay.
 *
 * @param historyBytes history kept in memory; the rest is read from the log
 * @param pieceBytes snapshot data written, or data sent to a follower, between confirmations
 * @param snapshotAfterBytes bytes applied since the last snapshot after which the next is due, or
 *     the size of the last snapshot if that is larger
 */
public record MemoryBudget(long historyBytes, int pieceBytes, long snapshotAfterBytes) {
  private static final int LEAST_PIECE = 4 << 10;
  private static final int MOST_PIECE = 1 << 20;
  private static final int MOST_SPENT = 1 << 20;

  /** The number of pieces that may be in flight to a follower. */
  private static final int WINDOW = 4;

  public MemoryBudget {
    if (historyBytes < 0 || pieceBytes < 1 || snapshotAfterBytes < 1) {
      throw new IllegalArgumentException(
          "invalid memory budget: historyBytes=%s, pieceBytes=%s, snapshotAfterBytes=%s"
              .formatted(historyBytes, pieceBytes, snapshotAfterBytes));
    }
  }

  /** The budget of a node with the given total memory. */
  public static MemoryBudget of(long memoryBytes, long snapshotAfterBytes) {
    long piece = Math.clamp(memoryBytes / 256, LEAST_PIECE, MOST_PIECE);
    return new MemoryBudget(memoryBytes / 8, (int) piece, snapshotAfterBytes);
  }

  /**
   * The bytes kept of entries that are applied and sent to all followers. More would outlive the
   * heap's young generation, and only full collections would free it.
   */
  long spentBytes() {
    return Math.min(historyBytes / 128, MOST_SPENT);
  }

  /** The limit on bytes in flight to one follower; the last message may exceed it. */
  public long windowBytes() {
    return (long) WINDOW * pieceBytes;
  }
}
