package dev.assay.core.spi;

import dev.assay.checker.history.Entry;
import java.util.List;

/**
 * The final phase of a workload that allows the system to lag. It tracks acknowledged operations,
 * so that the final reads can continue until all are visible. Each run has its own instance, and
 * calls it on the driver's thread; no method may block.
 */
public interface Convergence {
  /** Receives each client completion of the main and final phases. */
  void completed(Entry entry);

  /**
   * Replaces {@link Workload#finalReads}. Each node is read until nothing is missing, or until a
   * round of reads has begun {@code waitNanos} after the first.
   */
  Generator finalReads(List<String> keys, long waitNanos);
}
