package dev.assay.checker.verdict;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import org.jspecify.annotations.Nullable;

/**
 * Annotates one step of a counterexample with the possible state after it, or with what must hold
 * from then on, so that a reader can follow the steps to the violation.
 *
 * @param line the history index from which it holds: a completion, event or pending invocation
 * @param text a few words, without a final period
 * @param broken whether this entry is the impossible one
 */
public record KnownThen(long line, String text, boolean broken) {
  /** What is known after an operation; null if the operation is null. */
  public static @Nullable KnownThen after(@Nullable OperationRecord operation, String text) {
    return operation == null ? null : new KnownThen(operation.lastEntry().index(), text, false);
  }

  /** What is known after an entry. */
  public static KnownThen after(Entry entry, String text) {
    return new KnownThen(entry.index(), text, false);
  }

  /** Why an operation's effect or result is impossible; null if the operation is null. */
  public static @Nullable KnownThen breaks(@Nullable OperationRecord operation, String text) {
    return operation == null ? null : new KnownThen(operation.lastEntry().index(), text, true);
  }

  /** Why an entry is impossible. */
  public static KnownThen breaks(Entry entry, String text) {
    return new KnownThen(entry.index(), text, true);
  }
}
