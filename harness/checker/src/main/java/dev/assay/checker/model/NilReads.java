package dev.assay.checker.model;

/** How a read of {@code nil} is interpreted. */
public enum NilReads {
  /** The register was absent. */
  ABSENT,
  /** The result is unknown, so the read is ignored. */
  UNKNOWN
}
