package dev.assay.checker.txn;

import java.util.function.Supplier;

/** Finds the anomalies of individual register reads, which involve no cycle. */
record RegisterReads(TxnHistory history, Anomalies anomalies) {

  static void check(TxnHistory history, Anomalies anomalies) {
    history.forEachCommittedRead(new RegisterReads(history, anomalies)::check);
  }

  /** The element that a read returned; {@link TxnHistory#NONE} for nil. */
  static int shown(TxnHistory history, int op) {
    return history.opLength[op] == 0 ? TxnHistory.NONE : history.pool[history.opElement[op]];
  }

  /** Whether the write's transaction first read the same value as {@code read}. */
  static boolean replaced(TxnHistory history, int read, int write) {
    int txn = history.writer[history.opElement[write]];
    for (int op = history.opStart[txn]; op < history.opStart[txn + 1]; op++) {
      if (history.opKey[op] == history.opKey[read] && history.seen(txn, op, false) > 0) {
        return shown(history, op) == shown(history, read);
      }
    }
    return false;
  }

  private void check(int txn, int op) {
    int shown = shown(history, op);
    checkInternal(txn, op, shown);
    if (shown == TxnHistory.NONE) {
      return;
    }
    int writer = history.writer[shown];
    if (writer == TxnHistory.NONE) {
      anomalies.add(
          AnomalyKind.PHANTOM_READ,
          what(op, shown) + ", which no transaction wrote",
          explain("T1 read key %s as %s, but no transaction tried to write that value.", op),
          txn);
    } else if (history.outcome[writer] == TxnHistory.FAIL) {
      anomalies.add(
          AnomalyKind.G1A,
          what(op, shown) + ", which only a failed transaction wrote",
          explain("T2 read key %s as %s, which T1 wrote, although T1 aborted.", op),
          writer,
          txn);
    } else if (writer == txn && history.writerOp[shown] > op) {
      anomalies.add(
          AnomalyKind.FUTURE_READ,
          what(op, shown) + ", which the reading transaction wrote only later",
          explain("T1 read key %s as %s before T1, the only writer of that value, wrote it.", op),
          txn);
    } else if (writer != txn && !history.lastWriteOfKey(writer, history.writerOp[shown])) {
      anomalies.add(
          AnomalyKind.G1B,
          what(op, shown) + ", which the writing transaction itself overwrote",
          explain("T2 read key %s as %s, but only T1's last write to a key may be visible.", op),
          writer,
          txn);
    }
  }

  private Supplier<String> explain(String pattern, int read) {
    return () -> pattern.formatted(history.keyOf(read), history.readText(read, false));
  }

  private String what(int op, int shown) {
    return "a read of key %s returned %s".formatted(history.keyOf(op), history.value(shown));
  }

  private void checkInternal(int txn, int op, int shown) {
    for (int before = op - 1; before >= history.opStart[txn]; before--) {
      if (history.opKey[before] != history.opKey[op]) {
        continue;
      }
      int expected =
          history.opKind[before] == TxnHistory.WRITE
              ? history.opElement[before]
              : shown(history, before);
      if (expected != shown) {
        anomalies.add(
            AnomalyKind.INTERNAL,
            "a transaction read key %s as %s, although it had just written or read the value %s"
                .formatted(history.keyOf(op), history.value(shown), history.value(expected)),
            () ->
                "After T1's earlier operations, key %s must be %s, but T1 then read %s."
                    .formatted(history.keyOf(op), history.value(expected), history.value(shown)),
            txn);
      }
      return;
    }
  }
}
