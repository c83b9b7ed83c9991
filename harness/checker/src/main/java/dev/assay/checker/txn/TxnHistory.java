package dev.assay.checker.txn;

import dev.assay.checker.arrays.IntStack;
import dev.assay.checker.history.Actor;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.IntColumn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Transactions in arrays, numbered from 0 in invocation order, so that a million fit in little
 * memory. An <em>element</em> is a pair of key and value, also numbered from 0. Built by {@link
 * TxnHistoryBuilder}; the arrays must not be modified.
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

  /** See {@link Actor.Client#clients}. */
  private final int clients;

  /** Positions of entries in the history. */
  final int[] invoked;

  /** {@link #NEVER} for an indeterminate transaction. */
  final int[] completed;

  /** The index of each transaction's first operation, plus a final end index. */
  final int[] opStart;

  final byte[] opKind;
  final int[] opKey;
  final int[] opElement;
  final int[] opLength;
  final int[] pool;
  final int[] elementKey;
  private final Object[] elementValue;
  private final List<String> keys;

  /** Each element's writer, or {@link #NONE}; a failed one only if there is no other. */
  final int[] writer;

  /** The operation that wrote each element. */
  final int[] writerOp;

  /** The history that this one is a prefix of, or this one itself. */
  final TxnHistory whole;

  private TxnHistory(TxnHistoryBuilder built) {
    this.whole = this;
    this.outcome = TxnHistoryBuilder.bytes(built.outcome);
    this.process = built.process.toArray();
    this.clients = built.clients;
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
    this.writer = IntStack.filled(elementKey.length, NONE);
    this.writerOp = IntStack.filled(elementKey.length, NONE);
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

  private TxnHistory(TxnHistory whole) {
    this.whole = whole;
    this.outcome = whole.outcome.clone();
    this.completed = whole.completed.clone();
    this.opKind = whole.opKind.clone();
    this.opLength = whole.opLength.clone();
    this.opElement = whole.opElement.clone();
    this.process = whole.process;
    this.clients = whole.clients;
    this.invoked = whole.invoked;
    this.opStart = whole.opStart;
    this.opKey = whole.opKey;
    this.pool = whole.pool;
    this.elementKey = whole.elementKey;
    this.elementValue = whole.elementValue;
    this.keys = whole.keys;
    this.writer = whole.writer;
    this.writerOp = whole.writerOp;
  }

  /**
   * The prefix up to a position: later commits become indeterminate. They stay, because models
   * without real time allow a read of a write that began later.
   */
  TxnHistory upTo(long end) {
    TxnHistory prefix = new TxnHistory(this);
    for (int txn = 0; txn < size(); txn++) {
      if (outcome[txn] == OK && completed[txn] > end) {
        prefix.outcome[txn] = INFO;
        prefix.completed[txn] = NEVER;
        for (int op = opStart[txn]; op < opStart[txn + 1]; op++) {
          if (opKind[op] == READ) {
            prefix.opKind[op] = UNREAD;
            prefix.opElement[op] = NONE;
            prefix.opLength[op] = 0;
          }
        }
      }
    }
    return prefix;
  }

  /** The number of transactions. */
  public int size() {
    return outcome.length;
  }

  /** The number of transactions known to have committed. */
  int committed() {
    return count(OK);
  }

  /** The number of transactions with this outcome. */
  int count(byte wanted) {
    return (int) IntStream.range(0, size()).filter(txn -> outcome[txn] == wanted).count();
  }

  /** The total number of reads and writes. */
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

  String keyOf(int op) {
    return key(opKey[op]);
  }

  /** The value that a write wrote, as text. */
  String written(int op) {
    return value(opElement[op]);
  }

  String readText(int op, boolean lists) {
    if (lists) {
      return listText(opElement[op], opLength[op]);
    }
    return opLength[op] == 0 ? "nil" : String.valueOf(value(shown(op, 0)));
  }

  /** The element at this index of a read's result. */
  int shown(int op, int at) {
    return pool[opElement[op] + at];
  }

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

  /** Whether no later operation of the transaction writes this operation's key. */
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
   * The number of elements that a read shows, excluding its own transaction's trailing appends.
   * {@link #NONE} unless this is the first read of its key (for registers, the first access).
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

  /** A read's result as text, such as {@code [1 2]}; only the last elements if it is long. */
  String listText(int start, int length) {
    return listText(at -> pool[start + at], length);
  }

  String listText(IntUnaryOperator elements, int length) {
    StringBuilder text = new StringBuilder("[");
    int shown = Math.min(length, 8);
    if (shown < length) {
      text.append("… ");
    }
    for (int at = length - shown; at < length; at++) {
      text.append(value(elements.applyAsInt(at))).append(at + 1 < length ? " " : "");
    }
    return text.append(']').toString();
  }

  /** The name of the client that ran a transaction, which must have one. */
  String who(int txn) {
    return new Actor.Client(process[txn], clients).name();
  }

  /** Builds a {@link TxnHistory}, one transaction at a time. Not thread-safe. */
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
    private int clients;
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

    /** Sets the number of the run's clients, from which the processes get their names. */
    void clients(int count) {
      clients = count;
    }

    /** Begins a transaction at this position of the history. */
    public void begin(int ofProcess, int position) {
      opStart.add(opKind.size());
      process.add(ofProcess);
      invoked.add(position);
    }

    /** Ends the current transaction as committed, at this position. */
    public void committed(int position) {
      end(TxnHistory.OK, position);
    }

    /** Ends the current transaction as failed. */
    public void failed(int position) {
      end(TxnHistory.FAIL, position);
    }

    /** Ends the current transaction as indeterminate. */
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

    /** The number of an element; equal for the same key and value. */
    public int element(int key, Object value) {
      return elements.get(key).computeIfAbsent(value, _ -> newElement(key, value));
    }

    /** Numbers an element that the caller knows to be new. */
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

    /** Adds a read that returned these elements, in this order. */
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

    /** Adds a read with an unknown result. */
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
