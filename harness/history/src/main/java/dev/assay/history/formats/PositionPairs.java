package dev.assay.history.formats;

import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Pairs invocations and completions in a history without processes. If several operations are open,
 * a completion belongs to the one that matches its {@code f} and value, or else to the preceding
 * line. Each operation gets its own process, so only file order is assumed.
 */
final class PositionPairs {
  private static final int MOST_OPEN = 10_000;

  /** An open invocation. */
  record Open(int process, String f, @Nullable Object value, long index) {}

  private final List<Open> open = new ArrayList<>();
  private int operations;

  int invoke(String f, @Nullable Object value, long index) {
    if (open.size() == MOST_OPEN) {
      throw new HistoryException(
          ("%d operations are open, and no line names a process; add :process so that"
                  + " completions can be paired with invocations")
              .formatted(MOST_OPEN));
    }
    open.add(new Open(operations, f, value, index));
    return operations++;
  }

  /**
   * Finds the invocation that a line completes. Throws {@code HistoryException}, without a line
   * number, if there is none or it is ambiguous.
   */
  Open complete(@Nullable String f, @Nullable Object value, long index) {
    if (open.isEmpty()) {
      throw new HistoryException("this completion has no open invocation");
    }
    List<Open> named = open.stream().filter(each -> f == null || f.equals(each.f())).toList();
    List<Open> fitting = named.stream().filter(each -> fits(each.value(), value)).toList();
    List<Open> candidates = fitting.isEmpty() ? named : fitting;
    if (candidates.isEmpty()
        || (candidates.size() > 1 && candidates.getLast().index() != index - 1)) {
      throw new HistoryException(
          ("this completion matches %d open operations, and no line names a process;"
                  + " add :process to show which one it completes")
              .formatted(candidates.size()));
    }
    open.remove(candidates.getLast());
    return candidates.getLast();
  }

  private static boolean none(@Nullable Object value) {
    return value == null || value == Nil.NIL;
  }

  /** Whether a value is missing, or they are equal apart from a transaction's read results. */
  private static boolean fits(@Nullable Object asked, @Nullable Object answered) {
    if (none(asked) || none(answered) || Objects.equals(asked, answered)) {
      return true;
    }
    return asked instanceof List<?> left
        && answered instanceof List<?> right
        && left.size() == right.size()
        && IntStream.range(0, left.size()).allMatch(at -> sameStep(left.get(at), right.get(at)));
  }

  private static boolean sameStep(@Nullable Object asked, @Nullable Object answered) {
    if (none(asked) || asked == null || asked.equals(answered)) {
      return true;
    }
    return asked instanceof List<?> left
        && answered instanceof List<?> right
        && left.size() == right.size()
        && left.size() > 1
        && left.subList(0, 2).equals(right.subList(0, 2))
        && (left.size() == 2 || none(left.getLast()));
  }
}
