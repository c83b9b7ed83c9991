package dev.assay.checker.watch;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.watch.Registration.Kind;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Indexes when objects changed. Covers only objects that were never deleted, whose versions grow by
 * one per change and whose children are never removed.
 */
final class Changes {
  private final Set<String> mortal;

  /** The invoked changes, by value as text; of two with the same value, the earlier. */
  private final Map<Change, OperationRecord> asked = new HashMap<>();

  /** By key and version. */
  private final Map<String, NavigableMap<Long, OperationRecord>> writes = new HashMap<>();

  /** The children of a folder, by its version. */
  private final Map<String, NavigableMap<Long, Collection<?>>> lists = new HashMap<>();

  /** By key and version: the first write of at least that version to be acknowledged. */
  private final Map<String, NavigableMap<Long, OperationRecord>> writesOver = new HashMap<>();

  /** Likewise for adds, by folder and invocation index. */
  private final Map<String, NavigableMap<Long, OperationRecord>> addsOver = new HashMap<>();

  private record Change(String f, String key, String value) {}

  /** Indexes the client operations; {@code mortal} holds the keys that may have been deleted. */
  Changes(List<OperationRecord> operations, Set<String> mortal) {
    this.mortal = Set.copyOf(mortal);
    for (OperationRecord operation : operations) {
      Entry invoke = operation.invoke();
      if (invoke.f().equals("write") || invoke.f().equals("add")) {
        asked.merge(
            new Change(invoke.f(), Registration.key(invoke), String.valueOf(invoke.value())),
            operation,
            Changes::begunFirst);
      }
    }
    for (OperationRecord operation : operations) {
      if (operation.ok()) {
        answered(operation, operation.lastEntry());
      }
    }
    writes.forEach((key, ofKey) -> writesOver.put(key, over(ofKey)));
    addsOver.replaceAll((_, ofFolder) -> over(ofFolder));
  }

  private static OperationRecord begunFirst(OperationRecord one, OperationRecord other) {
    return one.invokeIndex() <= other.invokeIndex() ? one : other;
  }

  private void answered(OperationRecord operation, Entry completion) {
    String key = Registration.key(operation.invoke());
    switch (operation.f()) {
      case "write" -> {
        if (completion.value() instanceof List<?> result
            && result.size() == 2
            && result.get(1) instanceof Long version) {
          of(writes, key).merge(version, operation, Changes::begunFirst);
        }
      }
      case "observe" -> {
        Registration look = Registration.of(operation, Kind.DATA, completion);
        OperationRecord write = asked.get(new Change("write", key, String.valueOf(look.shown())));
        if (write != null && look.version() >= 0) {
          of(writes, key).merge(look.version(), write, Changes::begunFirst);
        }
      }
      case "list" -> {
        Registration look = Registration.of(operation, Kind.CHILDREN, completion);
        of(lists, key).putIfAbsent(look.version(), children(look));
      }
      case "add" -> of(addsOver, key).put(operation.invokeIndex(), operation);
      default -> {}
    }
  }

  private static <T> NavigableMap<Long, T> of(Map<String, NavigableMap<Long, T>> map, String key) {
    return map.computeIfAbsent(key, _ -> new TreeMap<>());
  }

  /** For each position, the first operation at or after it to be acknowledged. */
  private static NavigableMap<Long, OperationRecord> over(NavigableMap<Long, OperationRecord> all) {
    NavigableMap<Long, OperationRecord> over = new TreeMap<>();
    OperationRecord first = null;
    for (Map.Entry<Long, OperationRecord> each : all.descendingMap().entrySet()) {
      OperationRecord operation = each.getValue();
      if (operation.ok() && (first == null || operation.returnIndex() < first.returnIndex())) {
        first = operation;
        over.put(each.getKey(), first);
      }
    }
    return over;
  }

  private static Collection<?> children(Registration look) {
    return look.shown() instanceof Collection<?> children ? children : List.of();
  }

  /**
   * The first acknowledged change that is definitely no earlier than the one a registration waits
   * for; null if none is known.
   */
  @Nullable OperationRecord over(Registration registration) {
    String key = registration.key();
    if (mortal.contains(key)) {
      return null;
    }
    return switch (registration.kind()) {
      case DATA -> first(writesOver, key, registration.version());
      case CHILDREN -> first(addsOver, key, registration.operation().returnIndex());
    };
  }

  private static @Nullable OperationRecord first(
      Map<String, NavigableMap<Long, OperationRecord>> over, String key, long after) {
    Map.Entry<Long, OperationRecord> first = of(over, key).higherEntry(after);
    return first == null ? null : first.getValue();
  }

  /** The change that a registration waits for, or one that began no later; null if unknown. */
  @Nullable OperationRecord next(Registration registration) {
    String key = registration.key();
    if (mortal.contains(key)) {
      return null;
    }
    return switch (registration.kind()) {
      case DATA -> of(writes, key).get(registration.version() + 1);
      case CHILDREN -> {
        Map.Entry<Long, Collection<?>> later = of(lists, key).higherEntry(registration.version());
        yield later == null ? null : firstAdded(registration, later.getValue());
      }
    };
  }

  /** The earliest add of a child that the registration did not show; null if unknown. */
  private @Nullable OperationRecord firstAdded(Registration registration, Collection<?> later) {
    Set<Object> known = new HashSet<>(children(registration));
    OperationRecord first = null;
    for (Object child : later) {
      OperationRecord add = asked.get(new Change("add", registration.key(), String.valueOf(child)));
      if (!known.contains(child)) {
        if (add == null) {
          return null;
        }
        first = first == null ? add : begunFirst(first, add);
      }
    }
    return first;
  }

  /**
   * Of the changes that the server had definitely applied when it answered an operation, the last
   * to be invoked; null if the response shows none.
   */
  @Nullable OperationRecord shown(OperationRecord operation, Entry completion) {
    String key = Registration.key(operation.invoke());
    String f = operation.f();
    if (mortal.contains(key) && (f.equals("observe") || f.equals("list"))) {
      return null;
    }
    return switch (f) {
      case "observe" -> {
        Registration look = Registration.of(operation, Kind.DATA, completion);
        yield of(writes, key).get(look.version());
      }
      case "list" -> {
        OperationRecord last = null;
        for (Object child : children(Registration.of(operation, Kind.CHILDREN, completion))) {
          OperationRecord add = asked.get(new Change("add", key, String.valueOf(child)));
          boolean later = add != null && (last == null || add.invokeIndex() > last.invokeIndex());
          last = later ? add : last;
        }
        yield last;
      }
      default -> operation;
    };
  }
}
