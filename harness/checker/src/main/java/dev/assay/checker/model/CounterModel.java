package dev.assay.checker.model;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import org.jspecify.annotations.Nullable;

/**
 * A counter with {@code add} (argument: the amount, which may be negative), {@code increase} (adds
 * one) and {@code read}. A read of nil found no counter and counts as 0.
 *
 * @param midway whether the initial value is unknown, for a history whose prefix is omitted
 * @param start the initial value otherwise
 */
public record CounterModel(boolean midway, long start) implements Model<Long, CounterModel.Call> {
  /** The state in which the value is unknown. */
  private static final long ANYWHERE = Long.MIN_VALUE;

  public CounterModel() {
    this(false, 0);
  }

  /** A read that returned {@code number}, or an add of {@code number}. */
  public record Call(boolean read, long number) {}

  @Override
  public Long initial() {
    return midway ? ANYWHERE : start;
  }

  @Override
  public @Nullable Call interpret(OperationRecord operation) {
    Entry invoke = operation.invoke();
    Entry answer = operation.result();
    return switch (invoke.f()) {
      case "read" ->
          answer == null || answer.value() == null
              ? null
              : new Call(true, answer.value() == Nil.NIL ? 0 : number(answer));
      case "add" -> operation.failed() ? null : new Call(false, number(invoke));
      case "increase" -> operation.failed() ? null : new Call(false, 1);
      default -> throw HistoryException.unknown(invoke, "a counter supports add and read");
    };
  }

  private static long number(Entry entry) {
    if (entry.value() instanceof Long number) {
      return number;
    }
    throw HistoryException.at(
        entry, "the value of %s is not an integer: %s", entry.f(), entry.value());
  }

  @Override
  public @Nullable Long step(Long state, Call call) {
    if (midway && state == ANYWHERE) {
      return call.read() ? call.number() : ANYWHERE;
    }
    if (call.read()) {
      return state == call.number() ? state : null;
    }
    return state + call.number();
  }

  @Override
  public boolean readOnly(Call call) {
    return call.read() && !midway;
  }

  @Override
  public String describe(Call call) {
    return (call.read() ? "read of " : "add of ") + call.number();
  }

  @Override
  public String describeState(Long state) {
    return midway && state == ANYWHERE ? "any count" : state.toString();
  }
}
