package dev.assay.checker.verdict;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Helpers shared by checkers. */
public final class Checks {
  private Checks() {}

  /** Runs a check; the guarantee is unknown if it throws {@link HistoryException}. */
  public static List<Guarantee> of(String name, Supplier<Guarantee> check) {
    try {
      return List.of(check.get());
    } catch (HistoryException e) {
      return List.of(Guarantee.unknown(name, "The history cannot be checked: " + e.getMessage()));
    }
  }

  /**
   * An operation's session; null if uncertain, because the client may have started a new session
   * while the request was lost.
   */
  public static @Nullable String certainSession(OperationRecord operation) {
    Entry completion = operation.completion();
    boolean same =
        completion != null && Objects.equals(operation.invoke().session(), completion.session());
    return same || operation.ok() ? operation.session() : null;
  }

  /** The history entries of these operations, in history order. */
  public static List<Entry> entries(List<OperationRecord> operations) {
    List<Entry> entries = Finding.lines(operations.toArray(OperationRecord[]::new));
    entries.sort(Comparator.comparingLong(Entry::index));
    return entries;
  }

  /** Describes the nodes that were not read in the final phase. */
  public static List<String> unread(Set<String> nodes, Set<String> read) {
    return read.isEmpty()
        ? List.of("no node answered a read in the final phase")
        : nodes.stream()
            .filter(node -> !read.contains(node))
            .map("node %s was never read in the final phase"::formatted)
            .toList();
  }

  /** Joins gaps into the reason for an unknown verdict; empty if there are none. */
  public static Optional<String> missing(List<String> gaps) {
    return doubt(!gaps.isEmpty(), Words.sentence(String.join("; ", gaps)));
  }

  /** The reason for an unknown verdict if the condition holds, otherwise empty. */
  public static Optional<String> doubt(boolean so, String why) {
    return so ? Optional.of(why) : Optional.empty();
  }
}
