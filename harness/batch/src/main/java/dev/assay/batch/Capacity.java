package dev.assay.batch;

import dev.assay.core.run.MemoryGroup;

/**
 * How many runs fit into a machine at once, which bounds every default parallelism.
 *
 * @param bytes the machine's memory, or its container's limit
 * @param heapBytes the most that the harness's heap may take of that
 */
public record Capacity(int cores, long bytes, long heapBytes) {
  /** Five JVMs with small heaps, and their clients. */
  private static final long CLUSTER_BYTES = 2L << 30;

  /** The history and the checks of a trial, and in a simulated one the nodes too. */
  private static final long HEAP_BYTES = 32L << 20;

  public static Capacity ofMachine() {
    return new Capacity(Trials.CORES, MemoryGroup.usableBytes(), Runtime.getRuntime().maxMemory());
  }

  /** As many of the {@code wanted} runs with real servers as fit, and at least one. */
  public int clusters(int wanted) {
    return inHeap(Math.min(wanted, (bytes - heapBytes) / CLUSTER_BYTES));
  }

  /** One run with real servers for each core, or as many as fit. */
  public int clusters() {
    return clusters(cores);
  }

  /** One simulated run for each core, or as many as fit. */
  public int simulations() {
    return inHeap(cores);
  }

  private int inHeap(long wanted) {
    return Math.clamp(Math.min(wanted, heapBytes / HEAP_BYTES), 1, Integer.MAX_VALUE);
  }
}
