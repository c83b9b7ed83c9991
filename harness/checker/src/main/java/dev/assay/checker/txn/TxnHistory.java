package dev.assay.checker.txn;

import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.IntColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Transactions in arrays, numbered from 0 in the order of their invocations, so that a million of
 * them fit in little memory. What a transaction writes is an <em>element</em>: a key and a value,
 * numbered from 0. Made by {@link TxnHistoryBuilder}; the arrays must not be changed.
 */
public final class TxnHistory {
  static final byte OK = 0;
  static final byte FAIL = 1;
  static final byte INFO = 2;

  /** An append or a write; {@link #opElement} is what it wrote. */
  static final byte WRITE = 0;

  /** A read; its result is {@link #opLength} elements of {@link #pool} from {@link #opElement}. */
  static final byte READ = 1;

  /** A read whose result is unknown. */
  static final byte UNREAD = 2;

  static final int NEVER = Integer.MAX_VALUE;
  static final int NONE = -1;

  final byte[] outcome;
  final int[] process;

  /** Positions of lines in the history. */
  final int[] invoked;

  /** {@link #NEVER} where it is not known when, or whether, it took effect. */
  final int[] completed;

  /** Where the operations of each transaction begin; one longer than there are transactions. */
  final int[] opStart;

  final byte[] opKind;
  final int[] opKey;
  final int[] opElement;
  final int[] opLength;
  final int[] pool;
  final int[] elementKey;
  private final Object[] elementValue;
  private final List<String> keys;

  /** The transaction that wrote each element, {@link #NONE} if none did; failed ones come last. */
  final int[] writer;

  /** The operation by which it did. */
  final int[] writerOp;

  private TxnHistory(TxnHistoryBuilder built) {
    this.outcome = TxnHistoryBuilder.bytes(built.outcome);
    this.process = built.process.toArray();
    this.invoked = built.invoked.toArray();
    this.completed = built.completed.toArray();
    this.opStart = built.opStart.toArray();
    this.opKind = TxnHistoryBuilder.bytes(built.opKind);
    this.opKey = built.opKey.toArray();
    this.opElement = built.opElement.toArray();
    this.opLength = built.opLength.toArray();
    this.pool = built.pool.toArray();
    this.elementKey = built.elementKey.toArray();
    this.elementValue = Arrays.copyOf(built.elementValue, elementKey.length);
    this.keys = List.copyOf(built.keys);
    this.writer = new int[elementKey.length];
    this.writerOp = new int[elementKey.length];
    findWriters();
  }

  private void findWriters() {
    Arrays.fill(writer, NONE);
    Arrays.fill(writerOp, NONE);
    for (int txn = 0; txn < size(); txn++) {
      for (int op = opStart[txn]; op < opStart[txn + 1]; op++) {
        if (opKind[op] == WRITE) {
          int before = writer[opElement[op]];
          if (before == NONE || outcome[before] == FAIL) {
            writer[opElement[op]] = txn;
            writerOp[opElement[op]] = op;
          }
        }
      }
    }
  }

  /** How many transactions there are. */
  public int size() {
    return outcome.length;
  }

  /** How many of them are committed for certain. */
  int committed() {
    int committed = 0;
    for (byte how : outcome) {
      committed += how == OK ? 1 : 0;
    }
    return committed;
  }

  /** How many reads and writes they hold. */
  public int operations() {
    return opKind.length;
  }

  int keyCount() {
    return keys.size();
  }

  String key(int key) {
    return keys.get(key);
  }

  String value(int element) {
    return element == NONE ? "nil" : EntryJson.valueText(elementValue[element]);
  }

  /** Takes an operation and its transaction. */
  interface OperationVisitor {
    void visit(int txn, int op);
  }

  /** Visits the reads of committed transactions, in order. */
  void forEachCommittedRead(OperationVisitor visitor) {
    for (int txn = 0; txn < size(); txn++) {
      for (int op = opStart[txn]; outcome[txn] == OK && op < opStart[txn + 1]; op++) {
        if (opKind[op] == READ) {
          visitor.visit(txn, op);
        }
      }
    }
  }

  /** Whether the operation is the last write to its key in its transaction. */
  boolean lastWriteOfKey(int txn, int op) {
    for (int later = op + 1; later < opStart[txn + 1]; later++) {
      if (opKind[later] == WRITE && opKey[later] == opKey[op]) {
        return false;
      }
    }
    return true;
  }

  /** Whether an operation before this one in its transaction is on the same key. */
  boolean touchedBefore(int txn, int op) {
    for (int before = opStart[txn]; before < op; before++) {
      if (opKey[before] == opKey[op]) {
        return true;
      }
    }
    return false;
  }

  /**
   * How many elements a read shows without those that its own transaction appended last; {@link
   * #NONE} if the read is not the first of its key, or none.
   */
  int seen(int txn, int op, boolean lists) {
    if (opKind[op] != READ) {
      return NONE;
    }
    for (int before = opStart[txn]; before < op; before++) {
      if (opKey[before] == opKey[op] && (opKind[before] == READ || !lists)) {
        return NONE;
      }
    }
    int seen = opLength[op];
    while (lists && seen > 0 && writer[pool[opElement[op] + seen - 1]] == txn) {
      seen--;
    }
    return seen;
  }

  /** The read's result in words: {@code [1, 2]}; with only its last elements if it is long. */
  String listText(int start, int length) {
    StringBuilder text = new StringBuilder("[");
    int shown = Math.min(length, 8);
    if (shown < length) {
      text.append("… ");
    }
    for (int at = start + length - shown; at < start + length; at++) {
      text.append(value(pool[at])).append(at + 1 < start + length ? " " : "");
    }
    return text.append(']').toString();
  }

  /** Puts a {@link TxnHistory} together, one transaction after the other. Used by one thread. */
  public static final class TxnHistoryBuilder {
    private final IntColumn outcome = new IntColumn();
    private final IntColumn process = new IntColumn();
    private final IntColumn invoked = new IntColumn();
    private final IntColumn completed = new IntColumn();
    private final IntColumn opStart = new IntColumn();
    private final IntColumn opKind = new IntColumn();
    private final IntColumn opKey = new IntColumn();
    private final IntColumn opElement = new IntColumn();
    private final IntColumn opLength = new IntColumn();
    private final IntColumn pool = new IntColumn();
    private final IntColumn elementKey = new IntColumn();
    private Object[] elementValue = new Object[64];
    private final List<String> keys = new ArrayList<>();
    private final Map<String, Integer> keyNumbers = new HashMap<>();
    private final List<Map<Object, Integer>> elements = new ArrayList<>();

    private final List<Longest> longestReads = new ArrayList<>();

    /** A key's longest read in the pool, with room to grow. Reads of its prefixes share it. */
    private static final class Longest {
      private int start;
      private int length;
      private int room;
    }

    /** A transaction begins, at this position of the history. */
    public void begin(int ofProcess, int position) {
      opStart.add(opKind.size());
      process.add(ofProcess);
      invoked.add(position);
    }

    /** The transaction begun last is committed, at this position. */
    public void committed(int position) {
      end(TxnHistory.OK, position);
    }

    /** It did not happen. */
    public void failed(int position) {
      end(TxnHistory.FAIL, position);
    }

    /** Its outcome is unknown. */
    public void unknown() {
      end(TxnHistory.INFO, TxnHistory.NEVER);
    }

    private void end(byte how, int position) {
      outcome.add(how);
      completed.add(position);
    }

    /** The number of a key. */
    public int key(String name) {
      return keyNumbers.computeIfAbsent(
          name,
          _ -> {
            keys.add(name);
            longestReads.add(new Longest());
            elements.add(new HashMap<>());
            return keys.size() - 1;
          });
    }

    /** The number of an element: the same for the same key and value. */
    public int element(int key, Object value) {
      return elements.get(key).computeIfAbsent(value, _ -> newElement(key, value));
    }

    /** The number of an element that surely is a new one. */
    public int newElement(int key, Object value) {
      int number = elementKey.size();
      if (number == elementValue.length) {
        elementValue = Arrays.copyOf(elementValue, 2 * number);
      }
      elementValue[number] = value;
      elementKey.add(key);
      return number;
    }

    public void write(int key, int element) {
      operation(TxnHistory.WRITE, key, element, 0);
    }

    /** A read that showed these elements, in this order. */
    public void read(int key, int[] shown, int from, int length) {
      Longest longest = longestReads.get(key);
      int shared = 0;
      while (shared < Math.min(length, longest.length)
          && pool.get(longest.start + shared) == shown[from + shared]) {
        shared++;
      }
      int start = longest.start;
      if (shared < length && (shared < longest.length || length > longest.room)) {
        start = pool.size();
        shared = 0;
        int room = length > longest.length ? length + length / 2 : length;
        for (int at = 0; at < room; at++) {
          pool.add(TxnHistory.NONE);
        }
        longest.room = length > longest.length ? room : longest.room;
      }
      for (int at = shared; at < length; at++) {
        pool.set(start + at, shown[from + at]);
      }
      if (length > longest.length) {
        longest.start = start;
        longest.length = length;
      }
      operation(TxnHistory.READ, key, start, length);
    }

    /** The elements of a list that was read; those of the key's longest read need no lookup. */
    int[] elements(int key, List<?> values) {
      Longest longest = longestReads.get(key);
      int[] shown = new int[values.size()];
      int at = 0;
      for (Object value : values.toArray()) {
        int likely = at < longest.length ? pool.get(longest.start + at) : TxnHistory.NONE;
        boolean same = likely != TxnHistory.NONE && elementValue[likely].equals(value);
        shown[at++] = same ? likely : element(key, value);
      }
      return shown;
    }

    /** A read of unknown result. */
    public void unread(int key) {
      operation(TxnHistory.UNREAD, key, TxnHistory.NONE, 0);
    }

    private void operation(byte kind, int key, int element, int length) {
      opKind.add(kind);
      opKey.add(key);
      opElement.add(element);
      opLength.add(length);
    }

    public TxnHistory build() {
      opStart.add(opKind.size());
      return new TxnHistory(this);
    }

    private static byte[] bytes(IntColumn values) {
      byte[] bytes = new byte[values.size()];
      for (int at = 0; at < bytes.length; at++) {
        bytes[at] = (byte) values.get(at);
      }
      return bytes;
    }
  }
}
