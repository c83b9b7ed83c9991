package dev.assay.checker.model;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Words;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An initially empty grow-only set with {@code add} and {@code read} (result: the elements). A read
 * of nil found the empty set. A read that returns an element twice is always illegal.
 */
public record SetModel() implements Model<Set<Object>, SetModel.Call> {
  public sealed interface Call {
    record Add(Object element) implements Call {}

    record Read(Set<Object> elements) implements Call {}

    /** A read that returned {@code element} twice. */
    record Twice(Object element, List<Object> elements) implements Call {}
  }

  @Override
  public Set<Object> initial() {
    return Set.of();
  }

  @Override
  public @Nullable Call interpret(OperationRecord operation) {
    Entry invoke = operation.invoke();
    return switch (invoke.f()) {
      case "add" -> add(operation);
      case "read" -> operation.ok() ? shown(elements(operation.lastEntry())) : null;
      default -> throw HistoryException.unknown(invoke, "a set supports add and read");
    };
  }

  public static Object element(Entry add) {
    Object element = add.value();
    if (element == null) {
      throw HistoryException.at(add, "an add has no value");
    }
    return element;
  }

  private static @Nullable Call add(OperationRecord operation) {
    Call add = new Call.Add(element(operation.invoke()));
    return operation.failed() ? null : add;
  }

  /** The elements in the completion of a successful read; none if its value is nil or missing. */
  public static List<?> elements(Entry completion) {
    return switch (completion.value()) {
      case null -> List.of();
      case Nil _ -> List.of();
      case List<?> elements -> elements;
      default -> throw HistoryException.at(completion, "a read of a set must return a list");
    };
  }

  /** For {@code --nil unknown}: turns a read of nil into a failed read; keeps other entries. */
  public static Entry ignoringNil(Entry entry) {
    boolean nil = entry.value() == null || entry.value() == Nil.NIL;
    return nil && entry.type() == EntryType.OK && entry.f().equals("read")
        ? entry.withType(EntryType.FAIL)
        : entry;
  }

  private static Call shown(List<?> elements) {
    Set<Object> set = new HashSet<>();
    for (Object element : elements) {
      if (!set.add(element)) {
        return new Call.Twice(element, List.copyOf(elements));
      }
    }
    return new Call.Read(Collections.unmodifiableSet(set));
  }

  @Override
  public @Nullable Set<Object> step(Set<Object> state, Call call) {
    return switch (call) {
      case Call.Read(Set<Object> elements) -> state.equals(elements) ? state : null;
      case Call.Twice _ -> null;
      case Call.Add(Object element) -> {
        Set<Object> after = new HashSet<>(state);
        after.add(element);
        yield Set.copyOf(after);
      }
    };
  }

  @Override
  public Walk<Call> walk() {
    return new Growing();
  }

  @Override
  public boolean readOnly(Call call) {
    return !(call instanceof Call.Add);
  }

  @Override
  public long stateBytes(Set<Object> state) {
    return 64 + 16L * state.size();
  }

  @Override
  public String describe(Call call) {
    return switch (call) {
      case Call.Add(Object element) -> "add of " + Words.value(element);
      case Call.Read(Set<Object> elements) -> "read of " + sorted(elements);
      case Call.Twice(Object element, List<Object> elements) ->
          "read of %s, with %s twice".formatted(sorted(elements), Words.value(element));
    };
  }

  @Override
  public String describeState(Set<Object> state) {
    return sorted(state);
  }

  private static String sorted(Collection<Object> elements) {
    return elements.stream().map(Words::value).sorted().toList().toString();
  }

  /** A walk that mutates one set in place, so that nothing is copied. */
  private static final class Growing implements Walk<Call> {
    private final Set<Object> elements = new HashSet<>();

    /** What each step has added: one element, or nothing. */
    private final Backlog<List<Object>> added = new Backlog<>();

    @Override
    public boolean step(Call call) {
      if (call instanceof Call.Twice
          || (call instanceof Call.Read(Set<Object> shown) && !elements.equals(shown))) {
        return false;
      }
      boolean fresh = call instanceof Call.Add(Object element) && elements.add(element);
      added.push(fresh && call instanceof Call.Add(Object element) ? List.of(element) : List.of());
      return true;
    }

    @Override
    public boolean back() {
      List<Object> last = added.pop();
      if (last != null) {
        last.forEach(elements::remove);
      }
      return last != null;
    }
  }
}
