package dev.assay.history.formats;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.History;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.history.TimeOrder;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A history from any recorder, normalized for checkers: clients are numbers, every completion has
 * an invocation, and the invocation holds the argument. The history carries the notices to show
 * with the verdict; {@code meaning} gives the recorder's conventions.
 */
public record RecordedHistory(History history, Meaning meaning) {
  /** Functions whose completion value is a result rather than the argument. */
  static final Set<String> FINDING = Set.of("read", "txn");

  /** Functions with an argument, which a recorder may give only on completion. */
  private static final Set<String> CHANGING = Set.of("write", "cas", "add", "enqueue");

  private static final int MOST_NAMED = 5;

  /** Normalizes a history that was read in this format. */
  public static RecordedHistory of(History read, HistoryFormat format) {
    List<String> notices = new ArrayList<>(read.notices());
    List<Entry> entries = withNumbers(read.entries(), notices);
    entries = withInvocations(entries, notices);
    Meaning meaning =
        read.entries().isEmpty() ? Meaning.ASSAY : Meaning.of(read.entries().getFirst(), format);
    if (meaning.completionsHoldTheValue()) {
      entries = withCompletedValues(entries);
    }
    if (meaning != Meaning.ASSAY) {
      noteIgnoredLines(entries, notices);
    }
    TimeOrder.broken(entries)
        .ifPresent(broken ->
            notices.add(
                "the timestamps (:time) first run backwards at line %d; the worst jump is %d ns"
                    .formatted(broken.line() + 1, broken.backwards())));
    return new RecordedHistory(new History(entries, notices), meaning);
  }

  /** Replaces client names by unused process numbers. */
  private static List<Entry> withNumbers(List<Entry> entries, List<String> notices) {
    Map<Actor, Actor> numbers = new LinkedHashMap<>();
    List<Actor> named =
        Events.besideOperations(entries)
            .filter(entry -> entry.type() != EntryType.EVENT && entry.type() != EntryType.INFO)
            .map(Entry::actor)
            .filter(Actor.Node.class::isInstance)
            .distinct()
            .toList();
    if (named.isEmpty()) {
      return entries;
    }
    int next = 0;
    for (Entry entry : entries) {
      if (entry.actor() instanceof Actor.Client(int number, _)) {
        next = Math.max(next, number == Integer.MAX_VALUE ? 0 : number + 1);
      }
    }
    for (Actor name : named) {
      numbers.put(name, new Actor.Client(next++));
    }
    notices.add(
        "processes that have names are reported by number: "
            + numbers.entrySet().stream()
                .limit(MOST_NAMED)
                .map(each -> "%s is process %s".formatted(each.getKey(), each.getValue()))
                .collect(Collectors.joining(", "))
            + (numbers.size() > MOST_NAMED ? ", …" : ""));
    return ReadHistory.packed(
        entries.stream()
            .map(entry ->
                entry.type() == EntryType.EVENT
                    ? entry
                    : entry.withActor(numbers.getOrDefault(entry.actor(), entry.actor()))));
  }

  /**
   * If only completions were recorded, makes every operation span the whole history in a process of
   * its own, so that no order is assumed that the file does not record.
   */
  private static List<Entry> withInvocations(List<Entry> entries, List<String> notices) {
    if (entries.stream().anyMatch(entry -> entry.type() == EntryType.INVOKE)) {
      return entries;
    }
    List<Entry> done =
        entries.stream()
            .filter(entry -> entry.actor() instanceof Actor.Client && entry.type().completes())
            .toList();
    if (done.isEmpty()) {
      return entries;
    }
    notices.add(
        "the file has only completions and no invocations, so real-time order is not checked; in"
            + " this output, \"process N\" means the file's Nth entry");
    List<Entry> invoked = new ArrayList<>();
    for (EntryType type : List.of(EntryType.INVOKE, EntryType.OK)) {
      for (Entry entry : done) {
        Actor alone = new Actor.Client(Math.toIntExact(entry.index() + 1));
        invoked.add(
            entry
                .withActor(alone)
                .withIndex(invoked.size())
                .withTime(-1)
                .withType(type == EntryType.INVOKE ? type : entry.type()));
      }
    }
    return invoked;
  }

  /** Copies the completion's value, if any, to the invocation of each acknowledged change. */
  private static List<Entry> withCompletedValues(List<Entry> entries) {
    int[] partners = ReadHistory.unchecked(entries).partners();
    BitSet changed = new BitSet();
    for (int at = 0; at < partners.length; at++) {
      if (partners[at] > at && replaces(entries.get(at), entries.get(partners[at]))) {
        changed.set(at);
      }
    }
    if (changed.isEmpty()) {
      return entries;
    }
    IntFunction<Entry> completed =
        at -> entries.get(at).withValue(entries.get(partners[at]).value());
    return ReadHistory.packed(
        IntStream.range(0, partners.length)
            .mapToObj(at -> changed.get(at) ? completed.apply(at) : entries.get(at)));
  }

  private static boolean replaces(Entry invoke, Entry done) {
    boolean answered = done.value() != null && done.value() != Nil.NIL;
    boolean asked = invoke.value() != null && invoke.value() != Nil.NIL;
    return answered
        && done.type() == EntryType.OK
        && !FINDING.contains(invoke.f())
        && (asked || CHANGING.contains(invoke.f()))
        && !Objects.equals(invoke.value(), done.value());
  }

  private static void noteIgnoredLines(List<Entry> entries, List<String> notices) {
    List<String> whose =
        Events.besideOperations(entries).map(entry -> entry.actor().toString()).toList();
    if (!whose.isEmpty()) {
      List<String> named = whose.stream().distinct().sorted().limit(MOST_NAMED).toList();
      notices.add(
          "lines that are not client operations are not checked (%d in all, from %s)"
              .formatted(whose.size(), String.join(", ", named)));
    }
  }
}
