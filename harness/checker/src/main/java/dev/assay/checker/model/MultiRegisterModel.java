package dev.assay.checker.model;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Several registers, with operations that atomically apply a list of {@code ["r", key, value]} and
 * {@code ["w", key, value]} (or {@code read} and {@code write}). {@code initial} holds the initial
 * values by key; other registers are absent.
 */
public record MultiRegisterModel(NilReads nilReads, Map<Object, Object> initial)
    implements Model<Map<Object, Object>, List<MultiRegisterModel.Part>> {
  /** One read or write within an operation, with the value read or written. */
  public record Part(boolean read, Object key, Object value) {
    private String describe() {
      String what = Words.value(value) + (read ? " from key " : " to key ");
      return (read ? "read of " : "write of ") + what + Words.value(key);
    }
  }

  public MultiRegisterModel {
    initial = Map.copyOf(initial);
  }

  @Override
  public @Nullable List<Part> interpret(OperationRecord operation) {
    if (operation.failed()) {
      return null;
    }
    Entry last = operation.lastEntry();
    boolean known = operation.ok() && last.value() != null && last.value() != Nil.NIL;
    Entry source = known ? last : operation.invoke();
    if (!(source.value() instanceof List<?> things)) {
      throw HistoryException.at(
          source, "expected a list of [f, key, value], not %s", source.value());
    }
    List<Part> parts = new ArrayList<>();
    for (Object thing : things) {
      Part part = part(source, thing);
      boolean observed = known && (part.value() != Nil.NIL || nilReads == NilReads.ABSENT);
      if (!part.read() || observed) {
        parts.add(part);
      }
    }
    return parts.isEmpty() ? null : List.copyOf(parts);
  }

  private static Part part(Entry entry, @Nullable Object thing) {
    if (!(thing instanceof List<?> triple)
        || triple.size() < 2
        || triple.get(1) == null
        || !(triple.get(0) instanceof String word)) {
      throw HistoryException.at(entry, "expected [f, key, value], not %s", thing);
    }
    Object value = triple.size() < 3 || triple.get(2) == null ? Nil.NIL : triple.get(2);
    return switch (word) {
      case "r", "read" -> new Part(true, triple.get(1), value);
      case "w", "write" -> new Part(false, triple.get(1), value);
      default -> throw HistoryException.at(entry, "registers support r and w, not %s", word);
    };
  }

  @Override
  public @Nullable Map<Object, Object> step(Map<Object, Object> state, List<Part> call) {
    Map<Object, Object> after = state;
    boolean copied = false;
    for (Part part : call) {
      if (!part.read()) {
        after = copied ? after : new HashMap<>(state);
        copied = true;
        after.put(part.key(), part.value());
      } else if (!after.getOrDefault(part.key(), Nil.NIL).equals(part.value())) {
        return null;
      }
    }
    return Map.copyOf(after);
  }

  @Override
  public boolean readOnly(List<Part> call) {
    return call.stream().allMatch(Part::read);
  }

  @Override
  public long stateBytes(Map<Object, Object> state) {
    return 64 + 64L * state.size();
  }

  @Override
  public String describe(List<Part> call) {
    return call.stream().map(Part::describe).collect(Collectors.joining(", "));
  }

  @Override
  public String describeState(Map<Object, Object> state) {
    return state.entrySet().stream()
        .map(each -> Words.value(each.getKey()) + "=" + Words.value(each.getValue()))
        .sorted()
        .toList()
        .toString();
  }
}
