package dev.assay.checker.judge;

import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A read or a change of one key, in a form that is the same for all workloads. Failed operations
 * and reads without an answer have none.
 */
record KeyAccess(OperationRecord operation, String key, Kind kind, Object value) {
  enum Kind {
    /** Its value is the whole state of a register, a list or a counter. */
    READ,
    WRITE,
    APPEND,
    INCREMENT,
    /** A read whose value is the version that it saw. */
    READ_VERSION,
    /** An acknowledged write whose value is the version that it created. */
    WRITE_VERSION
  }

  boolean reads() {
    return kind == Kind.READ || kind == Kind.READ_VERSION;
  }

  long begin() {
    return operation.invokeIndex();
  }

  long end() {
    return operation.returnIndex();
  }

  /** The accesses of an operation; none if this class does not know it. */
  static Stream<KeyAccess> of(OperationRecord operation) {
    if (operation.failed()) {
      return Stream.empty();
    }
    String key = Objects.requireNonNullElse(operation.invoke().key(), "");
    Object argument = operation.invoke().value();
    Object result = operation.ok() ? operation.lastEntry().value() : null;
    if (result instanceof Map<?, ?> fields) {
      return versioned(operation, key, fields);
    }
    return switch (operation.f()) {
      case "read" -> one(operation, key, Kind.READ, result);
      case "write" ->
          result instanceof List<?> pair && !pair.equals(argument)
              ? one(operation, key, Kind.WRITE_VERSION, at(pair, 1))
              : one(operation, key, Kind.WRITE, argument);
      case "cas" ->
          one(operation, key, Kind.WRITE, argument instanceof List<?> pair ? at(pair, 1) : null);
      case "delete" ->
          argument instanceof Map ? Stream.empty() : one(operation, key, Kind.WRITE, Nil.NIL);
      case "append" -> one(operation, key, Kind.APPEND, argument);
      case "increase" -> one(operation, key, Kind.INCREMENT, 1L);
      case "txn" -> parts(result == null ? argument : result).flatMap(it -> ofTxn(operation, it));
      case "burst", "init" -> parts(result).flatMap(it -> ofBurst(operation, it));
      default -> Stream.empty();
    };
  }

  /** A revision counts the changes of the whole store, and a version those of one key. */
  private static Stream<KeyAccess> versioned(
      OperationRecord operation, String key, Map<?, ?> fields) {
    return switch (operation.f()) {
      case "observe" -> one(operation, key, Kind.READ_VERSION, fields.get("version"));
      case "range" -> one(operation, "", Kind.READ_VERSION, fields.get("revision"));
      case "put" -> one(operation, "", Kind.WRITE_VERSION, fields.get("revision"));
      default -> Stream.empty();
    };
  }

  private static Stream<KeyAccess> ofTxn(OperationRecord operation, List<?> part) {
    String key = String.valueOf(at(part, 1));
    Object value = at(part, 2);
    return switch (String.valueOf(at(part, 0))) {
      case "r" ->
          operation.ok()
              ? one(operation, key, Kind.READ, Objects.requireNonNullElse(value, Nil.NIL))
              : Stream.empty();
      case "w" -> one(operation, key, Kind.WRITE, value);
      case "append" -> one(operation, key, Kind.APPEND, value);
      default -> Stream.empty();
    };
  }

  private static Stream<KeyAccess> ofBurst(OperationRecord operation, List<?> part) {
    Kind kind = "r".equals(at(part, 0)) ? Kind.READ_VERSION : Kind.WRITE_VERSION;
    Object version = "ok".equals(at(part, 3)) ? at(part, 4) : null;
    return one(operation, String.valueOf(at(part, 1)), kind, version);
  }

  private static Stream<List<?>> parts(@Nullable Object value) {
    return value instanceof List<?> all
        ? all.stream().filter(List.class::isInstance).map(each -> (List<?>) each)
        : Stream.empty();
  }

  private static @Nullable Object at(List<?> list, int index) {
    return index < list.size() ? list.get(index) : null;
  }

  private static Stream<KeyAccess> one(
      OperationRecord operation, String key, Kind kind, @Nullable Object value) {
    return value == null ? Stream.empty() : Stream.of(new KeyAccess(operation, key, kind, value));
  }
}
