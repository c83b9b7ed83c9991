package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Skips operations that a model does not have, such as a {@code status} among a queue's operations,
 * as Jepsen's checkers do. Skipping an operation on the data could invent or hide a violation. So
 * an operation with a name like {@code poll} is not skipped, and a violation is only {@code
 * unknown} if a skipped operation shares a value with a checked one.
 *
 * @param known the model's operations
 * @param stateful false if no other operation can affect the verdict
 */
record UnrelatedOperations(Checker checker, Set<String> known, boolean stateful)
    implements Checker {
  private static final int MOST_NAMED = 5;

  private static final Set<String> DATA_WORDS =
      words(
          "add append broadcast cas clear consume dec decr decrease decrement del delete dequeue"
              + " drain drop enqueue fetch get inc incr increase increment insert offer poll pop"
              + " produce publish purge push put read receive recv remove reset send set sub"
              + " subtract take truncate txn update write");

  /** These change nothing, and their results equal an element only by chance. */
  private static final Set<String> QUERY_WORDS = words("count length peek size stats status");

  private static Set<String> words(String text) {
    return Stream.of(text.split("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])"))
        .map(word -> word.toLowerCase(Locale.ROOT))
        .collect(Collectors.toSet());
  }

  private static boolean hasWord(String f, Set<String> words) {
    return words(f).stream().anyMatch(words::contains);
  }

  @Override
  public Checker withWitness() {
    return new UnrelatedOperations(checker.withWitness(), known, stateful);
  }

  @Override
  public List<Guarantee> check(List<Entry> entries, Limits limits) {
    ReadHistory history = ReadHistory.unchecked(entries);
    Set<String> skipped = new TreeSet<>(history.kinds());
    boolean fits = skipped.removeAll(known);
    skipped.removeIf(f -> stateful && hasWord(f, DATA_WORDS));
    if (!fits || skipped.isEmpty()) {
      return checker.check(history, limits);
    }
    // Events keep the positions of the other lines.
    Stream<Entry> rest =
        history.stream()
            .map(entry ->
                Events.isOfOperation(entry) && skipped.contains(entry.f())
                    ? Entry.line(entry.index(), EntryType.EVENT, entry.actor(), "skipped", null)
                        .withTime(entry.time())
                    : entry);
    return checker.check(ReadHistory.packed(rest), limits).stream()
        .map(result -> qualified(result, history, skipped))
        .toList();
  }

  private Guarantee qualified(Guarantee result, List<Entry> history, Set<String> skipped) {
    Optional<String> doubt =
        stateful && result.verdict() == Verdict.INVALID
            ? sharedValue(history, skipped)
            : Optional.empty();
    if (doubt.isPresent()) {
      return Guarantee.unknown(result.name(), doubt.get());
    }
    String names = skipped.stream().limit(MOST_NAMED).collect(Collectors.joining(", "));
    return result.because(
        "%s Skipped operations: %s%s"
            .formatted(result.reason(), names, skipped.size() > MOST_NAMED ? ", …" : "."));
  }

  /** The reason for doubt, if a skipped operation has a value that a checked one has too. */
  private Optional<String> sharedValue(List<Entry> history, Set<String> skipped) {
    Set<String> suspects = new TreeSet<>(skipped);
    suspects.removeIf(f -> hasWord(f, QUERY_WORDS));
    Map<Object, String> carriers = new HashMap<>();
    linesOf(history, suspects)
        .forEach(line -> atoms(line.value()).forEach(atom -> carriers.put(atom, line.f())));
    return linesOf(history, known)
        .flatMap(line -> atoms(line.value()))
        .filter(carriers::containsKey)
        .findFirst()
        .map(value ->
            ("The history is invalid without the unknown operation %s, but that operation has the"
                    + " value %.40s and may have changed the data; remove it, or rename it to one"
                    + " of %s.")
                .formatted(
                    carriers.get(value),
                    EntryJson.valueText(value),
                    String.join(", ", new TreeSet<>(known))));
  }

  private static Stream<Entry> linesOf(List<Entry> history, Set<String> functions) {
    return history.stream()
        .filter(entry -> Events.isOfOperation(entry) && functions.contains(entry.f()));
  }

  private static Stream<Object> atoms(@Nullable Object value) {
    return switch (value) {
      case null -> Stream.empty();
      case Nil _ -> Stream.empty();
      case Collection<?> elements -> elements.stream().flatMap(UnrelatedOperations::atoms);
      case Map<?, ?> map -> atoms(map.values());
      default -> Stream.of(value);
    };
  }
}
