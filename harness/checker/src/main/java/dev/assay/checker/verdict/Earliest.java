package dev.assay.checker.verdict;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Defines which violation a result shows. The <em>index</em> of a violation is the last line of the
 * shortest prefix of the history that contains it, usually the completion of the impossible
 * operation. The <em>earliest</em> violation has the lowest index. Lines after the prefix may still
 * settle what had happened within it: that an open write failed, that a session was alive, or that
 * a missing element never came back.
 */
public final class Earliest {
  /** Detail of an invalid result: the index of the violation that it shows. */
  public static final String INDEX = "earliestIndex";

  /** Detail of an invalid result: the most severe anomaly found, unless that is the one shown. */
  public static final String WORST = "worstAnomaly";

  /** The sentence for a counterexample whose prefix could not be cleared. */
  public static final String DOUBT =
      "There may be an earlier violation: the check of the history before this one was undecided.";

  /** The time that a search for an earlier violation may take, within the time limit. */
  public static final long SEARCH_MILLIS = 5_000;

  /** Most histories have few violations, so this many cuts lie directly before the known one. */
  private static final int NEAR_CUTS = 3;

  /** Further cuts move away by this factor, which crosses a million lines in five steps. */
  private static final int STRIDE = 16;

  private Earliest() {}

  /** The line at which an operation's constraints are complete; its invocation if it has none. */
  public static long index(OperationRecord operation) {
    return operation.indeterminate() ? operation.invokeIndex() : operation.returnIndex();
  }

  /** The index of a conflict between two operations. */
  public static long index(OperationRecord one, OperationRecord other) {
    return Math.max(index(one), index(other));
  }

  /** The index of a conflict among these operations. */
  public static long index(List<OperationRecord> operations) {
    return operations.stream().mapToLong(Earliest::index).max().orElse(-1);
  }

  /** The index of a result's violation; {@link Long#MAX_VALUE} if it has no counterexample. */
  public static long index(Guarantee result) {
    return result.details().get(INDEX) instanceof Number stated
        ? stated.longValue()
        : index(result.known(), result.evidence());
  }

  /** The index of the last line marked as impossible, or else of the last line. */
  public static long index(Finding finding) {
    return index(finding.known(), finding.evidence());
  }

  private static long index(List<KnownThen> known, List<Entry> evidence) {
    return known.stream()
        .filter(KnownThen::broken)
        .mapToLong(KnownThen::line)
        .max()
        .orElseGet(() -> evidence.stream().mapToLong(Entry::index).max().orElse(Long.MAX_VALUE));
  }

  /** A copy of an invalid result that states the index of its violation. */
  public static Guarantee dated(Guarantee invalid, long index) {
    Map<String, Object> details = new TreeMap<>(invalid.details());
    details.put(INDEX, index);
    return invalid.withDetails(details);
  }

  /** The most severe anomaly of an invalid result, which need not be the earliest. */
  public static String worstAnomaly(Guarantee invalid) {
    return invalid.details().get(WORST) instanceof String worst ? worst : invalid.anomaly();
  }

  /**
   * Finds the earliest violation with a check that finds just any, in O(log n) checks.
   *
   * @param within a violation in the prefix that ends at the given index; null if there is none
   */
  public static <V> V search(V found, ToLongFunction<V> index, LongFunction<@Nullable V> within) {
    V earliest = found;
    long end = index.applyAsLong(found);
    long clear = -1;
    long distance = 1;
    for (int cuts = 1; end - clear > 1; cuts++) {
      long cut = end - Math.min(distance, (end - clear) / 2);
      V earlier = within.apply(cut);
      if (earlier == null) {
        clear = cut;
      } else {
        earliest = earlier;
        end = Math.min(cut, index.applyAsLong(earlier));
        distance = cuts < NEAR_CUTS ? 1 : Math.min(distance * STRIDE, Integer.MAX_VALUE);
      }
    }
    return earliest;
  }

  /**
   * Keeps under each key the value whose operation completed first, and returns the previous one.
   * Comparing every value with that result meets the earliest conflict, in any order of arrival.
   */
  public static <K, V> @Nullable V keep(
      Map<K, V> first, K key, V value, Function<V, OperationRecord> operation) {
    V before = first.putIfAbsent(key, value);
    if (before != null && index(operation.apply(value)) < index(operation.apply(before))) {
      first.put(key, value);
    }
    return before;
  }
}
