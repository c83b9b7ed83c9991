package dev.assay.checker.txn;

import dev.assay.checker.Meter;
import dev.assay.checker.arrays.IntStack;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * The version order of each list: that of its longest read, of which every other read must be a
 * prefix. Also finds the anomalies that involve no cycle.
 */
final class ListVersions {
  private final TxnHistory history;
  private final Anomalies anomalies;

  /** The pool offset and length of each key's longest read. */
  final int[] start;

  final int[] length;

  /** The transaction of that read. */
  private final int[] reader;

  /** Each element's position in its key's order; {@link TxnHistory#NONE} if never read. */
  final int[] position;

  ListVersions(TxnHistory history, Anomalies anomalies, Meter meter) {
    this.history = history;
    this.anomalies = anomalies;
    this.start = new int[history.keyCount()];
    this.length = new int[history.keyCount()];
    this.reader = IntStack.filled(history.keyCount(), TxnHistory.NONE);
    this.position = IntStack.filled(history.elementKey.length, TxnHistory.NONE);

    findLongest();
    number();
    for (int txn = 0; txn < history.size(); txn++) {
      meter.step();
      if (history.outcome[txn] != TxnHistory.FAIL) {
        checkAppends(txn);
      }
      if (history.outcome[txn] == TxnHistory.OK) {
        check(txn);
      }
    }
  }

  /** The element at a position in a key's order. */
  int element(int key, int place) {
    return history.pool[start[key] + place];
  }

  private void findLongest() {

    history.forEachCommittedRead((txn, op) -> {
      int key = history.opKey[op];
      if (history.opLength[op] > length[key]) {
        start[key] = history.opElement[op];
        length[key] = history.opLength[op];
        reader[key] = txn;
      }
    });
  }

  private void number() {

    for (int key = 0; key < start.length; key++) {
      for (int place = 0; place < length[key]; place++) {
        int element = element(key, place);
        if (position[element] != TxnHistory.NONE) {
          duplicate(reader[key], key, element);
        } else {
          position[element] = place;
          checkWriter(key, element);
        }
      }
    }
  }

  private void checkWriter(int key, int element) {
    int writer = history.writer[element];
    int who = reader[key];
    if (writer == TxnHistory.NONE) {
      anomalies.add(
          AnomalyKind.PHANTOM_READ,
          List.of(who),
          "a read of key %s shows %s, which no transaction appended",
          "T1 saw %2$s in key %1$s, but no transaction tried to append it.",
          List.of(history.key(key), history.value(element)));
    } else if (history.outcome[writer] == TxnHistory.FAIL) {
      anomalies.add(
          AnomalyKind.G1A,
          List.of(writer, who),
          "a read of key %s shows %s, which only a failed transaction appended",
          "T2 saw T1's append of %2$s to key %1$s, although T1 aborted.",
          List.of(history.key(key), history.value(element)));
    }
  }

  /** Checks that a transaction's appends to one list appear in their original order. */
  private void checkAppends(int txn) {
    for (int op = history.opStart[txn] + 1; op < history.opStart[txn + 1]; op++) {
      int before = op - 1;
      while (before >= history.opStart[txn] && !bothAppend(before, op)) {
        before--;
      }
      if (before >= history.opStart[txn] && !inOrder(before, op)) {
        String earlier = history.written(before);
        String later = history.written(op);
        int key = history.opKey[op];
        anomalies.add(
            AnomalyKind.INCOMPATIBLE_ORDER,
            List.of(txn, reader[key]),
            "a read of key %1$s shows %2$s without %3$s before it, although one transaction"
                + " appended %3$s and then %2$s",
            "T1 appended %3$s before %2$s, but in %4$s's read, no %3$s precedes %2$s.",
            List.of(history.key(key), later, earlier, longestReader(txn, key)));
      }
    }
  }

  private boolean bothAppend(int op, int other) {
    return history.opKey[op] == history.opKey[other]
        && history.opKind[op] == TxnHistory.WRITE
        && history.opKind[other] == TxnHistory.WRITE;
  }

  private boolean inOrder(int append, int later) {
    int place = position[history.opElement[append]];
    int laterPlace = position[history.opElement[later]];
    return laterPlace == TxnHistory.NONE || (place != TxnHistory.NONE && place < laterPlace);
  }

  private void check(int txn) {
    for (int op = history.opStart[txn]; op < history.opStart[txn + 1]; op++) {
      if (history.opKind[op] == TxnHistory.READ) {
        boolean prefix = checkPrefix(txn, op);
        checkIntermediate(txn, op);
        checkFuture(txn, op, prefix);
        checkInternal(txn, op);
      }
    }
  }

  /** Returns whether the read is a prefix of the longest read. */
  private boolean checkPrefix(int txn, int op) {
    int key = history.opKey[op];
    int from = history.opElement[op];
    int end = from + history.opLength[op];
    int[] pool = history.pool;
    if (Arrays.equals(pool, from, end, pool, start[key], start[key] + history.opLength[op])) {
      return true;
    }
    BitSet seen = new BitSet();
    for (int at = from; at < end; at++) {
      if (seen.get(pool[at])) {
        duplicate(txn, key, pool[at]);
        return false;
      }
      seen.set(pool[at]);
    }
    anomalies.add(
        AnomalyKind.INCOMPATIBLE_ORDER,
        List.of(txn, reader[key]),
        "key %s was read as %s and as %s, neither of which is a prefix of the other",
        "%4$s",
        List.of(
            history.key(key),
            history.readText(op, true),
            history.listText(start[key], length[key]),
            divergence(txn, op)));
    return false;
  }

  /** Names the first difference, which the abbreviated text of a long list may not show. */
  private String divergence(int txn, int op) {
    int key = history.opKey[op];
    int at = 0;
    while (history.shown(op, at) == element(key, at)) {
      at++;
    }
    return "At position %d of key %s, T1 saw %s and %s saw %s, but appends never change a position."
        .formatted(
            at + 1,
            history.key(key),
            history.value(history.shown(op, at)),
            longestReader(txn, key),
            history.value(element(key, at)));
  }

  /** The name of the transaction with the key's longest read, where {@code first} is T1. */
  private String longestReader(int first, int key) {
    return reader[key] == first ? "T1" : "T2";
  }

  private void duplicate(int txn, int key, int element) {
    anomalies.add(
        AnomalyKind.DUPLICATE_ELEMENTS,
        List.of(txn),
        "a read of key %s shows %s twice",
        "T1 saw %2$s twice in key %1$s, but no value is appended to a key twice.",
        List.of(history.key(key), history.value(element)));
  }

  private void checkIntermediate(int txn, int op) {
    if (history.opLength[op] == 0) {
      return;
    }
    int last = history.shown(op, history.opLength[op] - 1);
    int writer = history.writer[last];
    if (writer != TxnHistory.NONE
        && writer != txn
        && !history.lastWriteOfKey(writer, history.writerOp[last])) {
      anomalies.add(
          AnomalyKind.G1B,
          List.of(writer, txn),
          "a read of key %s shows an intermediate state: it ends with %s, but the"
              + " transaction that appended that element went on to append more",
          "T2's read of key %s ends with T1's append of %s, without T1's next append to it.",
          List.of(history.keyOf(op), history.value(last)));
    }
  }

  private void checkFuture(int txn, int op, boolean prefix) {
    for (int write = op + 1; write < history.opStart[txn + 1]; write++) {
      if (history.opKind[write] == TxnHistory.WRITE
          && history.opKey[write] == history.opKey[op]
          && shows(op, history.opElement[write], prefix)) {
        anomalies.add(
            AnomalyKind.FUTURE_READ,
            List.of(txn),
            "a transaction read key %s and saw %s before it appended that element itself",
            "Only T1 appended %2$s, and it did so after the read that shows it.",
            List.of(history.keyOf(op), history.written(write)));
        return;
      }
    }
  }

  private boolean shows(int read, int element, boolean prefix) {
    if (prefix) {
      return position[element] != TxnHistory.NONE && position[element] < history.opLength[read];
    }
    int from = history.opElement[read];
    return Arrays.stream(history.pool, from, from + history.opLength[read])
        .anyMatch(shown -> shown == element);
  }

  /** Checks the read against its transaction's earlier operations on the key. */
  private void checkInternal(int txn, int op) {
    int key = history.opKey[op];
    if (!history.touchedBefore(txn, op)) {
      return;
    }
    List<Integer> expected = new ArrayList<>();
    boolean known = false;
    for (int before = history.opStart[txn]; before < op; before++) {
      if (history.opKey[before] == key && history.opKind[before] == TxnHistory.WRITE) {
        expected.add(history.opElement[before]);
      } else if (history.opKey[before] == key && history.opKind[before] == TxnHistory.READ) {
        expected.clear();
        known = true;
        for (int at = 0; at < history.opLength[before]; at++) {
          expected.add(history.shown(before, at));
        }
      }
    }
    int surplus = history.opLength[op] - expected.size();
    boolean agrees = known ? surplus == 0 : surplus >= 0;
    for (int at = 0; agrees && at < expected.size(); at++) {
      agrees = history.shown(op, surplus + at) == expected.get(at);
    }
    if (!agrees) {
      internal(txn, op, expected, known);
    }
  }

  /** With {@code whole}, the read had to equal the expected elements, and else to end with them. */
  private void internal(int txn, int op, List<Integer> expected, boolean whole) {
    String key = history.keyOf(op);
    String read = history.readText(op, true);
    anomalies.add(
        AnomalyKind.INTERNAL,
        List.of(txn),
        "a transaction read key %s as %s, which contradicts its own earlier operations",
        "After T1's earlier operations, key %1$s must %3$s %4$s, but T1 then read %2$s.",
        List.of(
            key,
            read,
            whole ? "be" : "end with",
            history.listText(expected::get, expected.size())));
  }
}
