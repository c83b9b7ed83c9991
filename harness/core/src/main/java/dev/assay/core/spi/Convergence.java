package dev.assay.core.spi;

import dev.assay.checker.history.Entry;
import java.util.List;

/**
 * The final phase of a workload that allows the system to lag. It tracks what was acknowledged, so
 * that the final reads can go on until all of it is visible. Each run has its own, and calls it on
 * the driver's thread; no method may block.
 */
public interface Convergence {
  /** Takes the completion of a client's operation, in the main phase and in the final one. */
  void completed(Entry entry);

  /**
   * Replaces {@link Workload#finalReads}. Each node is read until nothing is missing, or until a
   * round of reads has begun {@code waitNanos} after the first.
   */
  Generator finalReads(List<String> keys, long waitNanos);
}
