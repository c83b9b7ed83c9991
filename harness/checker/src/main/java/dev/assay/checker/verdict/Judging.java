package dev.assay.checker.verdict;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the checks of one promise have in common. */
public final class Judging {
  private Judging() {}

  /**
   * What a check says of a promise; that it is not known when the history is not one of this kind.
   *
   * @param name the promise
   * @param check throws {@link HistoryException} for a history that it cannot read
   */
  public static List<Guarantee> of(String name, Supplier<Guarantee> check) {
    try {
      return List.of(check.get());
    } catch (HistoryException e) {
      return List.of(Guarantee.unknown(name, "The history cannot be judged: " + e.getMessage()));
    }
  }

  /**
   * The session that an operation was part of; null when that is not certain: a client may have
   * begun a new session while the request was lost.
   */
  public static @Nullable String certainSession(OperationRecord operation) {
    Entry completion = operation.completion();
    boolean same =
        completion != null && Objects.equals(operation.invoke().session(), completion.session());
    return same || operation.outcome() == EntryType.OK ? operation.session() : null;
  }

  /** What is missing where not all nodes were read at the end. */
  public static List<String> unread(Set<String> nodes, Set<String> read) {
    return read.isEmpty()
        ? List.of("no node was read in a final phase")
        : nodes.stream()
            .filter(node -> !read.contains(node))
            .map("node %s was never read in the final phase"::formatted)
            .toList();
  }

  /** The same, and more, as a reason for which nothing can be said; empty if nothing is missing. */
  public static Optional<String> missing(List<String> gaps) {
    return doubt(!gaps.isEmpty(), Words.sentence(String.join("; ", gaps)));
  }

  /** A reason for which nothing can be said, if it is one. */
  public static Optional<String> doubt(boolean so, String why) {
    return so ? Optional.of(why) : Optional.empty();
  }
}
