package dev.assay.checker.model;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds sets whose adds no read could have checked: no read succeeded after the first add began.
 * Such a history is trivially linearizable, so its verdict is {@code unknown}.
 */
public final class UnreadSets {
  /** The indexes of the first add's invocation and the last successful read's completion. */
  private record Span(long firstAdd, long lastRead) {
    Span merge(Span other) {
      return new Span(Math.min(firstAdd, other.firstAdd), Math.max(lastRead, other.lastRead));
    }

    boolean unread() {
      return lastRead < (firstAdd == Long.MAX_VALUE ? 0 : firstAdd);
    }
  }

  private final Map<String, Span> sets = new TreeMap<>();

  private UnreadSets() {}

  /** Why a history of sets cannot be valid; empty if every set was read. */
  public static Optional<String> in(List<OperationRecord> operations) {
    UnreadSets sets = new UnreadSets();
    operations.forEach(sets::accept);
    return sets.reason();
  }

  /** Records an operation, open or completed. */
  private void accept(OperationRecord operation) {
    Entry invoke = operation.invoke();
    boolean add = invoke.f().equals("add");
    boolean read = !add && operation.ok();
    sets.merge(
        Objects.requireNonNullElse(invoke.key(), ""),
        new Span(add ? invoke.index() : Long.MAX_VALUE, read ? operation.returnIndex() : -1),
        Span::merge);
  }

  /** Names the first unread set; empty if there is none. */
  private Optional<String> reason() {
    return sets.entrySet().stream()
        .filter(set -> set.getValue().unread())
        .findFirst()
        .map(set ->
            "No read of the set%s succeeded%s, so a lost element could not be detected."
                .formatted(
                    set.getKey().isEmpty() ? "" : " " + set.getKey(),
                    set.getValue().lastRead() < 0 ? "" : " after the first add"));
  }
}
