package dev.assay.core.view;

import java.util.List;
import java.util.stream.IntStream;

/**
 * Which resident clients are threads of one program: those with the same number modulo {@code
 * count}.
 */
public record Programs(int clients, int count) {
  /** Enough for two threads at one lock and a third at another. */
  private static final int THREADS = 3;

  /**
   * With {@code sharing}, there are still two programs, and at least one for each of the {@code
   * pinned} nodes.
   */
  public static Programs of(int clients, boolean sharing, int pinned) {
    int fewest = Math.ceilDiv(Math.max(2, Math.ceilDiv(clients, THREADS)), pinned) * pinned;
    return new Programs(clients, Math.max(1, sharing ? Math.min(clients, fewest) : clients));
  }

  /** The first client of this one's program. */
  public int first(int client) {
    return client % count;
  }

  /** All clients of this one's program. */
  public List<Integer> with(int client) {
    return IntStream.range(0, clients).filter(it -> first(it) == first(client)).boxed().toList();
  }
}
