package dev.assay.checker.history;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.IntFunction;

/**
 * Puts invocations and completions together: by operation id, and where the recorder gave none, by
 * process, which then does one thing after the other.
 */
public final class Operations {
  private Operations() {}

  /**
   * The operations of clients and of the nemesis, in the order of their invocations.
   *
   * @throws HistoryException if the history contradicts itself; the message names the index
   */
  public static List<OperationRecord> pair(List<Entry> entries) {
    return List.copyOf(ReadHistory.unchecked(entries).all());
  }

  /** As {@link #pair}, of clients alone. */
  public static List<OperationRecord> ofClients(List<Entry> entries) {
    return entries instanceof ReadHistory read
        ? read.ofClients()
        : List.copyOf(ReadHistory.of(entries).ofClients());
  }

  /** A list that holds nothing, and asks for an operation each time it is needed. */
  public static List<OperationRecord> view(int size, IntFunction<OperationRecord> operation) {
    return new View(size, operation);
  }

  /** By the object that they work on, in the order of its first one; "" where there is only one. */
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
