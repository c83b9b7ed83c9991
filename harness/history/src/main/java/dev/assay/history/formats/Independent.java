package dev.assay.history.formats;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.History;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.ReadHistory;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Splits histories of Jepsen's {@code independent}, whose values are key-value pairs. A
 * compare-and-set may be flattened to {@code [key from to]}.
 */
public final class Independent {
  private Independent() {}

  /**
   * Moves each client operation's key from its value to the key field. Operations without a key are
   * dropped with a notice; other entries are unchanged.
   *
   * @throws HistoryException if no operation has a key, or a value is not a pair although others of
   *     the same function are
   */
  public static History split(History history) {
    ReadHistory entries = ReadHistory.unchecked(history.entries());
    int[] partners = entries.partners();
    IntFunction<Entry> keyed =
        at -> {
          Entry entry = splitIfPair(entries.get(at));
          return entry.key() == null && partners[at] > at
              ? entry.withKey(splitIfPair(entries.get(partners[at])).key())
              : entry;
        };
    ReadHistory split = ReadHistory.packed(IntStream.range(0, partners.length).mapToObj(keyed));
    List<String> notices = new ArrayList<>(history.notices());
    BitSet keyless = keyless(split, partners, notices);
    IntStream kept = IntStream.range(0, partners.length).filter(at -> !keyless.get(at));
    return new History(
        keyless.isEmpty() ? split : ReadHistory.packed(kept.mapToObj(split::get)), notices);
  }

  private static Entry splitIfPair(Entry entry) {
    return isPair(entry) ? split(entry) : entry;
  }

  /** The positions of the operations without a key. */
  private static BitSet keyless(List<Entry> entries, int[] partners, List<String> notices) {
    Set<String> keyed = new HashSet<>();
    BitSet keyless = new BitSet();
    for (int at = 0; at < partners.length; at++) {
      Entry entry = entries.get(at);
      if (isInvocation(entry) && entry.key() == null) {
        keyless.set(at);
      } else if (isInvocation(entry)) {
        keyed.add(entry.f());
      }
    }
    Map<String, Integer> left = new TreeMap<>();
    for (int at : keyless.stream().toArray()) {
      Entry entry = entries.get(at);
      boolean failed = partners[at] > at && entries.get(partners[at]).type() == EntryType.FAIL;
      if (!isNothing(entry) && (keyed.isEmpty() || (!failed && keyed.contains(entry.f())))) {
        throw notAPair(entry);
      }
      left.merge(entry.f(), 1, Integer::sum);
      keyless.set(Math.max(at, partners[at]));
    }
    left.forEach((f, count) ->
        notices.add("%s operations without a key are ignored (%d in all)".formatted(f, count)));
    return keyless;
  }

  private static boolean isInvocation(Entry entry) {
    return entry.type() == EntryType.INVOKE && entry.actor() instanceof Actor.Client;
  }

  /** Whether an entry names its key, in its key field or as the first part of a pair. */
  public static boolean hasKey(Entry entry) {
    return entry.key() != null || isPair(entry);
  }

  /** Whether an entry has no value, or nil. */
  public static boolean isNothing(Entry entry) {
    return entry.value() == null || entry.value() == Nil.NIL;
  }

  /** As {@link #split(History)}, without the notices. */
  public static List<Entry> split(List<Entry> history) {
    return split(new History(history, List.of())).entries();
  }

  /**
   * Moves an entry's key from its value to the key field, unless it already has a key.
   *
   * @throws HistoryException if a client's entry has a value that is not a pair
   */
  public static Entry split(Entry entry) {
    if (!(entry.actor() instanceof Actor.Client) || entry.key() != null || isNothing(entry)) {
      return entry;
    }
    if (!isPair(entry) || !(bare(entry.value()) instanceof List<?> pair)) {
      throw notAPair(entry);
    }
    return entry
        .withKey(String.valueOf(pair.getFirst()))
        .withValue(pair.size() == 2 ? pair.getLast() : pair.subList(1, pair.size()));
  }

  private static boolean isPair(Entry entry) {
    return entry.actor() instanceof Actor.Client
        && entry.key() == null
        && bare(entry.value()) instanceof List<?> pair
        && (pair.size() == 2 || (pair.size() == 3 && entry.f().equals("cas")));
  }

  private static HistoryException notAPair(Entry entry) {
    return HistoryException.at(entry, "not a [key value] pair: %s", entry.value());
  }

  /** Unwraps a pair that some versions of Jepsen print as a tagged literal. */
  private static @Nullable Object bare(@Nullable Object value) {
    return value instanceof Map<?, ?> tagged
            && tagged.get("tag") instanceof String tag
            && (tag.contains("independent") || tag.contains("MapEntry"))
        ? tagged.get("value")
        : value;
  }
}
