package dev.assay.checker.model;

import dev.assay.checker.history.OperationRecord;

/**
 * A model whose state is one value that is written, read and replaced, and whose calls all have
 * closed-form effects. Its violations get register anomaly names: stale read, lost write, etc.
 */
public interface RegisterLike<S, C> extends Model<S, C> {
  /** Whether this operation would have produced the state had it not failed. */
  boolean wouldHaveMade(OperationRecord operation, S state);
}
