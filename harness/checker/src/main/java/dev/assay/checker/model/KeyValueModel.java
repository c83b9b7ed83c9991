package dev.assay.checker.model;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One key of a store of strings with {@code get}, {@code put} and {@code append}. A key that was
 * never put reads as the empty string.
 */
public record KeyValueModel() implements Model<String, KeyValueModel.Call> {
  /** A function name with the result of a get or the argument of a put or append. */
  public record Call(String f, String value) {}

  @Override
  public String initial() {
    return "";
  }

  @Override
  public @Nullable Call interpret(OperationRecord operation) {
    Entry invoke = operation.invoke();

    return switch (invoke.f()) {
      case "get" -> operation.ok() ? new Call("get", text(operation.lastEntry())) : null;
      case "put", "append" -> operation.failed() ? null : new Call(invoke.f(), text(invoke));
      default ->
          throw HistoryException.unknown(invoke, "a key-value store supports get, put and append");
    };
  }

  private static String text(Entry entry) {
    return switch (entry.value()) {
      case String text -> text;
      case Nil _ -> "";
      case null, default ->
          throw HistoryException.at(entry, "a kv value must be a string, not %s", entry.value());
    };
  }

  @Override
  public @Nullable String step(String state, Call call) {
    return switch (call.f()) {
      case "get" -> state.equals(call.value()) ? state : null;
      case "put" -> call.value();
      default -> state + call.value();
    };
  }

  @Override
  public boolean readOnly(Call call) {
    return call.f().equals("get");
  }

  /** Merges all states that are a prefix of no value read: no get is legal until a put. */
  @Override
  public UnaryOperator<String> representative(List<Call> calls) {
    NavigableSet<String> read = new TreeSet<>();
    calls.stream().filter(this::readOnly).forEach(get -> read.add(get.value()));
    String unreadable = (read.isEmpty() ? "" : read.last()) + " ";
    return state -> {
      String next = read.ceiling(state);
      return next != null && next.startsWith(state) ? state : unreadable;
    };
  }

  @Override
  public long stateBytes(String state) {
    return 64 + 2L * state.length();
  }

  @Override
  public String describe(Call call) {
    return "%s of \"%s\"".formatted(call.f(), call.value());
  }

  @Override
  public String describeState(String state) {
    return '"' + state + '"';
  }
}
