package dev.assay.junit;

/** The outcome of a test whose run has the verdict unknown. */
public enum WhenUnknown {
  /** The test fails: an inconclusive run is not a pass. */
  FAIL,
  /** The test is reported as skipped, with the reason. */
  ABORT
}
