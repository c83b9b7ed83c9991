package dev.assay.checker.history;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;

/** Pairs invocations and completions by operation id, or else by (sequential) process. */
public final class Operations {
  private Operations() {}

  /**
   * The operations of clients and of the nemesis, in invocation order.
   *
   * @throws HistoryException if the history is inconsistent; the message names the index
   */
  public static List<OperationRecord> pair(List<Entry> entries) {
    return List.copyOf(ReadHistory.unchecked(entries).all());
  }

  /** As {@link #pair}, for clients only. */
  public static List<OperationRecord> ofClients(List<Entry> entries) {
    return entries instanceof ReadHistory read
        ? read.ofClients()
        : List.copyOf(ReadHistory.of(entries).ofClients());
  }

  /** A list view that computes an operation on each access. */
  public static List<OperationRecord> view(int size, IntFunction<OperationRecord> operation) {
    return new View(size, operation);
  }

  /** Groups operations by key, in order of first occurrence; "" stands for no key. */
  public static Map<String, List<OperationRecord>> byKey(List<OperationRecord> operations) {
    Map<String, List<OperationRecord>> keys = new LinkedHashMap<>();
    for (OperationRecord operation : operations) {
      String key = operation.invoke().key();
      keys.computeIfAbsent(key == null ? "" : key, _ -> new ArrayList<>()).add(operation);
    }
    return keys;
  }

  private static final class View extends AbstractList<OperationRecord> implements RandomAccess {
    private final int size;
    private final IntFunction<OperationRecord> operation;

    private View(int size, IntFunction<OperationRecord> operation) {
      this.size = size;
      this.operation = operation;
    }

    @Override
    public OperationRecord get(int at) {
      return operation.apply(Objects.checkIndex(at, size));
    }

    @Override
    public int size() {
      return size;
    }
  }
}
