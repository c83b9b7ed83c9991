package dev.assay.checker.txn;

import dev.assay.checker.arrays.IntStack;

/** A value that a key held, with its writer and readers. */
final class Version {
  /** {@link TxnHistory#NONE} for the initial version. */
  final int writer;

  final IntStack readers = new IntStack(2);

  /** The latest invocation among the writer and the readers. */
  int lastBegin = -1;

  /** The earliest completion among them. */
  int firstEnd = TxnHistory.NEVER;

  Version(int writer) {
    this.writer = writer;
  }

  void touched(TxnHistory history, int txn) {
    lastBegin = Math.max(lastBegin, history.invoked[txn]);
    firstEnd = Math.min(firstEnd, history.completed[txn]);
  }
}
