package dev.assay.checker.txn;

import java.util.List;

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
          List.of(txn),
          "a read of key %s returned %s, which no transaction wrote",
          "T1 read key %s as %s, but no transaction tried to write that value.",
          keyAndValue(op));
    } else if (history.outcome[writer] == TxnHistory.FAIL) {
      anomalies.add(
          AnomalyKind.G1A,
          List.of(writer, txn),
          "a read of key %s returned %s, which only a failed transaction wrote",
          "T2 read key %s as %s, which T1 wrote, although T1 aborted.",
          keyAndValue(op));
    } else if (writer == txn && history.writerOp[shown] > op) {
      anomalies.add(
          AnomalyKind.FUTURE_READ,
          List.of(txn),
          "a read of key %s returned %s, which the reading transaction wrote only later",
          "T1 read key %s as %s before T1, the only writer of that value, wrote it.",
          keyAndValue(op));
    } else if (writer != txn && !history.lastWriteOfKey(writer, history.writerOp[shown])) {
      anomalies.add(
          AnomalyKind.G1B,
          List.of(writer, txn),
          "a read of key %s returned %s, which the writing transaction itself overwrote",
          "T2 read key %s as %s, but only T1's last write to a key may be visible.",
          keyAndValue(op));
    }
  }

  private List<String> keyAndValue(int read) {
    return List.of(history.keyOf(read), history.readText(read, false));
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
            List.of(txn),
            "a transaction read key %s as %s, although it had just written or read the value %s",
            "After T1's earlier operations, key %1$s must be %3$s, but T1 then read %2$s.",
            List.of(history.keyOf(op), history.value(shown), history.value(expected)));
      }
      return;
    }
  }
}
