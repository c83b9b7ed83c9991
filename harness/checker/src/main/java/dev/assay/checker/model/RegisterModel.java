package dev.assay.checker.model;

import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.PlainValue;
import dev.assay.checker.verdict.Words;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A register with {@code read}, {@code write}, {@code delete} and {@code cas} (argument: the list
 * of the expected value and the replacement). The state is the value, or {@link Nil#NIL} if the
 * register is absent. A read that is acknowledged without a value is ignored.
 */
public record RegisterModel(FailedOps failedOps, NilReads nilReads, Object initial)
    implements RegisterLike<Object, RegisterCall> {

  public RegisterModel {
    initial = PlainValue.of(initial);
  }

  /** A register that is initially absent. */
  public RegisterModel(FailedOps failedOps, NilReads nilReads) {
    this(failedOps, nilReads, Nil.NIL);
  }

  @Override
  public @Nullable RegisterCall interpret(OperationRecord operation) {
    return switch (operation.f()) {
      case "read" -> read(operation);
      case "write" -> operation.failed() ? null : new RegisterCall.Write(argument(operation));
      case "delete" -> operation.failed() ? null : new RegisterCall.Delete();
      case "cas" -> compareAndSet(operation);
      default ->
          throw HistoryException.unknown(
              operation.invoke(), "a register supports read, write, delete and cas");
    };
  }

  private @Nullable RegisterCall read(OperationRecord operation) {
    Object value = operation.ok() ? operation.lastEntry().value() : null;
    return value == null || (value == Nil.NIL && nilReads == NilReads.UNKNOWN)
        ? null
        : new RegisterCall.Read(value);
  }

  private @Nullable RegisterCall compareAndSet(OperationRecord operation) {
    if (!(argument(operation) instanceof List<?> pair)
        || pair.size() != 2
        || pair.get(0) == null
        || pair.get(1) == null) {
      throw HistoryException.at(
          operation.invoke(),
          "the value of a cas must be [expected, replacement], not %s",
          operation.invoke().value());
    }
    if (operation.failed()) {
      return failedOps.constrains(operation.lastEntry().error())
          ? new RegisterCall.Differs(pair.get(0))
          : null;
    }
    return new RegisterCall.CompareAndSet(pair.get(0), pair.get(1));
  }

  private static Object argument(OperationRecord operation) {
    Object value = operation.invoke().value();
    if (value == null) {
      throw HistoryException.at(operation.invoke(), "a %s has no value", operation.f());
    }
    return value;
  }

  @Override
  public @Nullable Object step(Object state, RegisterCall call) {
    return switch (call) {
      case RegisterCall.Read(Object value) -> state.equals(value) ? state : null;
      case RegisterCall.Write(Object value) -> value;
      case RegisterCall.Delete() -> Nil.NIL;
      case RegisterCall.CompareAndSet(Object expected, Object replacement) ->
          state.equals(expected) ? replacement : null;
      case RegisterCall.Differs(Object expected) -> state.equals(expected) ? null : state;
    };
  }

  @Override
  public boolean readOnly(RegisterCall call) {
    return call instanceof RegisterCall.Read || call instanceof RegisterCall.Differs;
  }

  @Override
  public Effect<Object> effect(RegisterCall call) {
    return switch (call) {
      case RegisterCall.Read(Object value) -> new Effect<>(value, null, null);
      case RegisterCall.Write(Object value) -> new Effect<>(null, null, value);
      case RegisterCall.Delete() -> new Effect<>(null, null, Nil.NIL);
      case RegisterCall.CompareAndSet(Object expected, Object replacement) ->
          new Effect<>(expected, null, replacement);
      case RegisterCall.Differs(Object expected) -> new Effect<>(null, expected, null);
    };
  }

  @Override
  public boolean wouldHaveMade(OperationRecord operation, Object state) {
    Object argument = operation.f().equals("delete") ? Nil.NIL : operation.invoke().value();
    return state.equals(argument)
        || (argument instanceof List<?> pair && state.equals(pair.getLast()));
  }

  @Override
  public String describe(RegisterCall call) {
    return switch (call) {
      case RegisterCall.Read(Object value) -> "read of " + Words.value(value);
      case RegisterCall.Write(Object value) -> "write of " + Words.value(value);
      case RegisterCall.Delete() -> "delete";
      case RegisterCall.CompareAndSet(Object expected, Object replacement) ->
          "compare-and-set from %s to %s"
              .formatted(Words.value(expected), Words.value(replacement));
      case RegisterCall.Differs(Object expected) ->
          "compare-and-set from %s (refused)".formatted(Words.value(expected));
    };
  }

  @Override
  public String describeState(Object state) {
    return Words.value(state);
  }
}
