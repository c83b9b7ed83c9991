package dev.assay.checker.txn;

import static dev.assay.checker.txn.TxnHistory.NONE;

import dev.assay.checker.Meter;
import dev.assay.checker.arrays.IntStack;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;

/**
 * Orders register transactions greedily, taking the eligible one that completed first. A
 * transaction is eligible if it reads the current values, overwrites nothing that others have yet
 * to read, and respects process or real-time order where that counts. This finds an order for most
 * histories that have one; the result must be verified.
 */
final class RegisterOrder {
  private final TxnHistory history;
  private final boolean[] part;
  private final AnomalyKind.Level level;
  private final Meter meter;

  /** The current value of each register. */
  private final int[] content;

  /** The number of pending readers of each element, followed by those of each key's nil. */
  private final int[] unread;

  private final boolean[] placed;

  /** Each transaction's predecessor in its process. */
  private final int[] before;

  /**
   * Linked lists of the transactions that wait for an element, for a key's nil, or for another
   * transaction to be placed. Each transaction waits for one thing at a time.
   */
  private final int[] firstWaiting;

  private final int[] nextWaiting;

  private final PriorityQueue<Integer> ready;

  private RegisterOrder(TxnHistory history, boolean[] part, AnomalyKind.Level level, Meter meter) {
    this.history = history;
    this.part = part;
    this.level = level;
    this.meter = meter;
    this.content = IntStack.filled(history.keyCount(), NONE);
    this.unread = new int[history.elementKey.length + history.keyCount()];
    this.placed = new boolean[history.size()];
    this.before = IntStack.filled(history.size(), NONE);
    this.firstWaiting = IntStack.filled(unread.length + history.size(), NONE);
    this.nextWaiting = IntStack.filled(history.size(), NONE);
    this.ready = new PriorityQueue<>(this::earlier);
  }

  private int earlier(int txn, int other) {
    return Integer.compare(history.completed[txn], history.completed[other]);
  }

  /** An order of the transactions in {@code part}; only a prefix if the rule gets stuck. */
  static int[] find(TxnHistory history, boolean[] part, AnomalyKind.Level level, Meter meter) {
    RegisterOrder order = new RegisterOrder(history, part, level, meter);
    if (level == AnomalyKind.Level.PROCESS) {
      order.findBefore();
    }
    return order.run();
  }

  private void findBefore() {
    Map<Integer, Integer> last = new HashMap<>();
    for (int txn = 0; txn < history.size(); txn++) {
      int process = history.process[txn];
      if (part[txn] && process >= 0) {
        before[txn] = last.getOrDefault(process, NONE);
        if (history.completed[txn] != TxnHistory.NEVER) {
          last.put(process, txn);
        }
      }
    }
  }

  private int[] run() {
    int count = 0;
    for (int txn = 0; txn < history.size(); txn++) {
      if (part[txn]) {
        count++;
        reads(txn, 1);
      }
    }
    int[] order = new int[count];
    PriorityQueue<Integer> open = new PriorityQueue<>(this::earlier);
    int next = 0;
    for (int at = 0; at < count; at++) {
      next = open(open, next);
      int chosen = choose();
      if (chosen == NONE) {
        return Arrays.copyOf(order, at);
      }
      place(chosen);
      order[at] = chosen;
    }
    return order;
  }

  /** Admits transactions; with real time, only those that began before any open one ended. */
  private int open(PriorityQueue<Integer> open, int from) {
    boolean strict = level == AnomalyKind.Level.REALTIME;
    while (!open.isEmpty() && placed[open.element()]) {
      open.remove();
    }
    int next = from;
    while (next < history.size()
        && (!strict
            || open.isEmpty()
            || history.invoked[next] < history.completed[open.element()])) {
      if (part[next]) {
        if (strict) {
          open.add(next);
        }
        queue(next);
      }
      next++;
    }
    return next;
  }

  private int choose() {
    while (!ready.isEmpty()) {
      int txn = ready.remove();
      if (obstacle(txn) == NONE) {
        return txn;
      }
      queue(txn);
    }
    return NONE;
  }

  /** Marks the transaction ready, or adds it to the waiting list of its obstacle. */
  private void queue(int txn) {
    meter.look();
    int obstacle = obstacle(txn);
    if (obstacle == NONE) {
      ready.add(txn);
    } else {
      nextWaiting[txn] = firstWaiting[obstacle];
      firstWaiting[obstacle] = txn;
    }
  }

  private void wake(int slot) {
    int txn = firstWaiting[slot];
    firstWaiting[slot] = NONE;
    while (txn != NONE) {
      int next = nextWaiting[txn];
      queue(txn);
      txn = next;
    }
  }

  private int slot(int key, int element) {
    return element == NONE ? history.elementKey.length + key : element;
  }

  private void reads(int txn, int change) {
    for (int op = history.opStart[txn]; op < history.opStart[txn + 1]; op++) {
      if (history.seen(txn, op, false) != NONE) {
        unread[slot(history.opKey[op], RegisterReads.shown(history, op))] += change;
      }
    }
  }

  /** The slot that must change before the transaction is eligible; NONE if it is eligible. */
  private int obstacle(int txn) {
    if (before[txn] != NONE && !placed[before[txn]]) {
      return unread.length + before[txn];
    }
    for (int op = history.opStart[txn]; op < history.opStart[txn + 1]; op++) {
      if (history.opKind[op] == TxnHistory.UNREAD || history.touchedBefore(txn, op)) {
        continue;
      }
      int key = history.opKey[op];
      boolean read = history.opKind[op] == TxnHistory.READ;
      if (read && RegisterReads.shown(history, op) != content[key]) {
        return slot(key, RegisterReads.shown(history, op));
      }
      int there = slot(key, content[key]);
      if (unread[there] > (read ? 1 : 0) && (!read || !history.lastWriteOfKey(txn, op))) {
        return there;
      }
    }
    return NONE;
  }

  private void place(int txn) {
    placed[txn] = true;
    reads(txn, -1);
    for (int op = history.opStart[txn]; op < history.opStart[txn + 1]; op++) {
      if (history.opKind[op] == TxnHistory.WRITE) {
        content[history.opKey[op]] = history.opElement[op];
      }
    }
    wake(unread.length + txn);
    for (int op = history.opStart[txn]; op < history.opStart[txn + 1]; op++) {
      int key = history.opKey[op];
      if (history.opKind[op] == TxnHistory.WRITE) {
        wake(slot(key, content[key]));
      } else if (history.opKind[op] == TxnHistory.READ
          && unread[slot(key, RegisterReads.shown(history, op))] <= 1) {
        wake(slot(key, RegisterReads.shown(history, op)));
      }
    }
  }
}
