package dev.assay.server.log;

/**
 * The checks made when files are read: records match their {@code checksums}, {@code tails} after
 * the last valid record are only torn writes, and entries are in {@code order} without gaps.
 */
record Checks(boolean checksums, boolean tails, boolean order) {
  /** Anything less is a seeded bug. */
  static final Checks ALL = new Checks(true, true, true);
}
