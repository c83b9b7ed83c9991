package dev.assay.server.log;

/**
 * How many bytes a node may hold besides its state, and how many of its log it may have to read
 * again.
 *
 * @param historyBytes so much of the history is kept in memory; the rest is read from the log
 * @param pieceBytes so much of a snapshot is written, and so much is sent to a follower, before it
 *     is asked whether that has arrived
 * @param snapshotAfterBytes a snapshot is due when so many bytes were applied since the last one,
 *     and more than that one has
 */
public record MemoryBudget(long historyBytes, int pieceBytes, long snapshotAfterBytes) {
  private static final int LEAST_PIECE = 4 << 10;
  private static final int MOST_PIECE = 1 << 20;

  /** So many pieces may be on their way to a follower. */
  private static final int WINDOW = 4;

  public MemoryBudget {
    if (historyBytes < 0 || pieceBytes < 1 || snapshotAfterBytes < 1) {
      throw new IllegalArgumentException(
          "a budget of %s, %s and %s bytes"
              .formatted(historyBytes, pieceBytes, snapshotAfterBytes));
    }
  }

  /** For a node that has so much memory in all. */
  public static MemoryBudget of(long memoryBytes, long snapshotAfterBytes) {
    long piece = Math.clamp(memoryBytes / 256, LEAST_PIECE, MOST_PIECE);
    return new MemoryBudget(memoryBytes / 8, (int) piece, snapshotAfterBytes);
  }

  /**
   * So much is kept of what is applied and sent to all followers. More would outlive the young
   * generation of the heap, and only full collections would free it.
   */
  long spentBytes() {
    return historyBytes / 128;
  }

  /** So many bytes may be on their way to one follower, and what the last message has beyond. */
  public long windowBytes() {
    return (long) WINDOW * pieceBytes;
  }
}
