package dev.assay.core.spi;

import dev.assay.checker.history.Entry;

/**
 * The coverage that a workload's checkers need for a verdict, beyond one success of each kind of
 * operation. The runner extends the main phase for it, up to a bound. Each run has its own
 * instance, used by one thread at a time.
 */
public interface RequiredCoverage {
  /** Requires nothing. */
  RequiredCoverage NOTHING =
      new RequiredCoverage() {
        @Override
        public void completed(Entry entry) {}

        @Override
        public boolean enough() {
          return true;
        }
      };

  /** Receives each client completion. */
  void completed(Entry entry);

  /** Whether the coverage has been reached. */
  boolean enough();
}
