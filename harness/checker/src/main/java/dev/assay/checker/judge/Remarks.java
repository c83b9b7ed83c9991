package dev.assay.checker.judge;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.model.Dequeues;
import dev.assay.checker.model.FailedOps;
import dev.assay.checker.model.NilReads;
import dev.assay.checker.verdict.Finding;
import dev.assay.history.formats.Meaning;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Assumptions and hints that accompany the verdict on a history from another tool. */
public final class Remarks {
  /** The models in which a failed operation or a read of nil is ambiguous. */
  private static final Set<String> REGISTERS = Set.of("register", "cas-register", "multi-register");

  /** The models with arbitrary single values, where pairs probably mean something else. */
  private static final Set<String> PLAIN_VALUES =
      Set.of(
          "register",
          "cas-register",
          "set",
          "queue",
          "unordered-queue",
          "counter",
          "set-full",
          "total-queue",
          "pn-counter");

  private static final Pattern NUMBER = Pattern.compile("\\s*[+-]?\\d{1,18}(\\.0+)?\\s*");
  private static final int MOST_VALUES = 100_000;
  private static final int MOST_OPERATIONS = 5_000;
  private static final int LONGEST_VALUE = 40;

  private Remarks() {}

  /** Describes what was assumed where the history is ambiguous; empty if it is not. */
  public static Optional<String> assumed(
      String model, List<Entry> history, Meaning meaning, ModelSettings settings) {
    if (!REGISTERS.contains(model)) {
      return assumedOfCollection(model, history, settings);
    }
    boolean refused = ReadHistory.of(history).count("cas", EntryType.FAIL) > 0;
    boolean nothing =
        history.stream()
            .filter(line -> line.type() == EntryType.OK && line.actor() instanceof Actor.Client)
            .anyMatch(line -> holdsNil(line.value()));
    List<String> parts = new ArrayList<>();
    if (refused) {
      parts.add(text(settings.failedOps()) + " (--failed-ops)");
    }
    if (nothing) {
      parts.add(text(settings.nilReads()) + " (--nil)");
    }
    return parts.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "that %s; the defaults follow %s"
                .formatted(String.join(", and that ", parts), meaning.whose()));
  }

  private static Optional<String> assumedOfCollection(
      String model, List<Entry> history, ModelSettings settings) {
    if (model.endsWith("queue") && history.stream().anyMatch(Dequeues::isEmptyPoll)) {
      return Optional.of(
          settings.emptyPolls()
              ? "that the queue was empty if a dequeue failed with :empty or :exhausted"
                  + " (--failed-ops drop ignores such dequeues)"
              : "that a failed dequeue is ignored (--failed-ops)");
    }
    boolean set = model.startsWith("set");
    if ((set || model.endsWith("counter")) && history.stream().anyMatch(Remarks::isNilRead)) {
      return Optional.of(
          settings.nilIsEmpty()
              ? "that a read of nil found %s (--nil unknown ignores such reads)"
                  .formatted(set ? "the empty set" : "0")
              : "that a read of nil is ignored (--nil)");
    }
    return Optional.empty();
  }

  private static boolean isNilRead(Entry entry) {
    return entry.type() == EntryType.OK && entry.f().equals("read") && entry.value() == Nil.NIL;
  }

  /** A value as JSON, cut so that a hint with two values fits three lines of a terminal. */
  static String brief(Object value) {
    String text = EntryJson.valueText(value);
    return text.codePointCount(0, text.length()) <= LONGEST_VALUE
        ? text
        : text.substring(0, text.offsetByCodePoints(0, LONGEST_VALUE - 1)) + "…";
  }

  private static boolean holdsNil(@Nullable Object value) {
    return value == Nil.NIL
        || (value instanceof List<?> list
            && list.stream()
                .anyMatch(part ->
                    part instanceof List<?> triple
                        && !triple.isEmpty()
                        && triple.getLast() == Nil.NIL));
  }

  private static String text(FailedOps failedOps) {
    return switch (failedOps) {
      case CONSTRAIN -> "a failed compare-and-set found a different value";
      case CONSTRAIN_MISMATCH ->
          "a failed compare-and-set found a different value if its error is mismatch, and is"
              + " ignored otherwise";
      case CONSTRAIN_UNEXPLAINED ->
          "a failed compare-and-set found a different value unless it reports another error";
      case DROP -> "a failed compare-and-set is ignored";
    };
  }

  private static String text(NilReads nilReads) {
    return switch (nilReads) {
      case ABSENT -> "a read of nil found no value";
      case UNKNOWN -> "a read of nil is ignored";
    };
  }

  /** Likely misreadings of the history, each with a remedy. */
  public static List<String> hints(String model, List<Entry> history) {
    List<OperationRecord> operations = Operations.ofClients(history);
    List<String> hints = new ArrayList<>();
    if (PLAIN_VALUES.contains(model) && allPairs(operations)) {
      hints.add(
          "all values are pairs: if they are [key value], as in jepsen.independent, pass"
              + " --independent");
    }
    if ((model.equals("register") || model.equals("cas-register"))
        && !operations.isEmpty()
        && operations.stream().noneMatch(Remarks::observesRegister)) {
      hints.add("no read returned a value and no cas succeeded, so this history tests very little");
    }
    textForNumber(operations).ifPresent(hints::add);
    return hints;
  }

  private static boolean observesRegister(OperationRecord operation) {
    Entry done = operation.result();
    return done != null
        && (done.f().equals("cas")
            || (done.f().equals("read") && done.value() != null && done.value() != Nil.NIL));
  }

  private static boolean allPairs(List<OperationRecord> operations) {
    boolean any = false;
    for (OperationRecord operation : operations) {
      for (Entry entry : Finding.lines(operation)) {
        Object value = entry.value();
        if (value == null || value == Nil.NIL || entry.f().equals("cas")) {
          continue;
        }
        if (entry.key() != null
            || !(value instanceof List<?> pair)
            || pair.size() != 2
            || pair.getFirst() instanceof List<?>) {
          return false;
        }
        any = true;
      }
    }
    return any;
  }

  /** A hint if a string was read but only the matching number was written, or vice versa. */
  private static Optional<String> textForNumber(List<OperationRecord> operations) {
    Set<Object> asked = new HashSet<>();
    Set<Object> answered = new HashSet<>();
    for (OperationRecord operation :
        operations.subList(0, Math.min(operations.size(), MOST_OPERATIONS))) {
      collect(operation.invoke().value(), asked);
      if (operation.ok()) {
        collect(operation.lastEntry().value(), answered);
      }
      if (asked.size() + answered.size() > MOST_VALUES) {
        return Optional.empty();
      }
    }
    for (Object value : answered) {
      Object other = other(value);
      if (other != null && !asked.contains(value) && asked.contains(other)) {
        return Optional.of(
            "%s was read and %s was written: a string never equals a number; use one type"
                .formatted(brief(value), brief(other)));
      }
    }
    return Optional.empty();
  }

  /** Converts a numeric string to a number and a number to a string; otherwise null. */
  private static @Nullable Object other(Object value) {
    return switch (value) {
      case Long number -> number.toString();
      case String text when NUMBER.matcher(text).matches() ->
          Long.valueOf(text.strip().replaceAll("\\.0+$|^\\+", ""));
      default -> null;
    };
  }

  private static void collect(@Nullable Object value, Set<Object> values) {
    switch (value) {
      case null -> {}
      case Long _, String _ -> values.add(value);
      case List<?> list -> list.forEach(element -> collect(element, values));
      case Map<?, ?> map -> map.values().forEach(element -> collect(element, values));
      default -> {}
    }
  }
}
