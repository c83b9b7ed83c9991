package dev.assay.checker.judge;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.ReadHistory;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks objects whose initial value the history does not record. An unwritten value that is read
 * before any write completes may be the initial one. If that explains the history, the verdict is
 * "unknown"; if not, the violation stands.
 *
 * @param usual checks an object with the default initial value
 * @param beginning checks one with this initial value
 * @param reader infers the initial value
 * @param nothing the default, as {@code --initial} takes it
 * @param strict whether the default is known to be true: then the violation only names the option
 */
public record UnknownInitialValue(
    Checker usual,
    Function<Object, Checker> beginning,
    FirstValue.Reader reader,
    String nothing,
    boolean strict)
    implements Checker {
  @Override
  public Checker withWitness() {
    return new UnknownInitialValue(
        usual.withWitness(),
        value -> beginning.apply(value).withWitness(),
        reader,
        nothing,
        strict);
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    List<Guarantee> checked = usual.check(history, limits);
    Guarantee first = checked.getFirst();
    if (first.verdict() != Verdict.INVALID) {
      return checked;
    }
    List<List<OperationRecord>> objects = ReadHistory.of(history).byKey();
    return standsAnyway(first, objects) ? checked : List.of(reconsidered(first, objects, limits));
  }

  /** Whether the object of the counterexample shows no other initial value. */
  private boolean standsAnyway(Guarantee invalid, List<List<OperationRecord>> objects) {
    return invalid.evidence().stream()
        .filter(line -> line.type() == EntryType.INVOKE)
        .limit(1)
        .flatMap(line ->
            objects.stream()
                .filter(each -> Objects.equals(each.getFirst().invoke().key(), line.key())))
        .anyMatch(object -> reader.read(object).isEmpty());
  }

  private Guarantee reconsidered(
      Guarantee invalid, List<List<OperationRecord>> objects, Limits limits) {
    Optional<FirstValue> shown = Optional.empty();
    for (List<OperationRecord> object : objects) {
      Optional<FirstValue> value = reader.read(object);
      Checker checker = value.map(each -> beginning.apply(each.initial())).orElse(usual);
      Guarantee checked = checker.check(Checks.entries(object), limits).getFirst();
      if (checked.verdict() == Verdict.INVALID) {
        return value.isPresent() || shown.isEmpty() ? checked : invalid;
      }
      shown = shown.isPresent() ? shown : value;
    }
    return shown.map(value -> doubt(invalid, value)).orElse(invalid);
  }

  private Guarantee doubt(Guarantee invalid, FirstValue value) {
    String option = "--initial " + Remarks.brief(value.initial());
    String shown = Remarks.brief(value.shown());
    if (!strict) {
      return Guarantee.unknown(
          invalid.name(),
          ("The verdict depends on the initial value: the %s at %s shows %s, which no client"
                  + " had written. If that was the initial value, pass %s; if not, --initial %s.")
              .formatted(
                  value.by().f(),
                  HistoryException.place(value.by().returnIndex()),
                  shown,
                  option,
                  nothing));
    }
    String hint = "If %s was the initial value, pass %s.".formatted(shown, option);
    return invalid.followedBy(List.of(hint));
  }

  /**
   * An object's apparent initial value: one never written, but seen before any change completed.
   *
   * @param initial the whole initial state, as {@code --initial} takes it
   * @param shown the value that the operation {@code by} saw
   */
  public record FirstValue(Object initial, Object shown, OperationRecord by) {
    /** Infers the initial value from the operations on one object. */
    @FunctionalInterface
    public interface Reader {
      Optional<FirstValue> read(List<OperationRecord> operations);
    }

    /** A value that an operation read or wrote in one register. */
    private record Touch(String place, Object value, boolean write, OperationRecord by) {}

    /** Infers it for a register with {@code read}, {@code write} and {@code cas}. */
    public static Optional<FirstValue> ofRegister(List<OperationRecord> operations) {
      List<Touch> touches = new ArrayList<>();
      for (OperationRecord operation : operations) {
        Object argument = operation.invoke().value();
        switch (operation.f()) {
          case "read" -> touch(touches, "", result(operation), false, operation);
          case "write" -> touch(touches, "", argument, true, operation);
          case "cas" -> {
            if (argument instanceof List<?> pair && pair.size() == 2) {
              if (operation.ok()) {
                touch(touches, "", pair.getFirst(), false, operation);
              }
              touch(touches, "", pair.getLast(), true, operation);
            }
          }
          default -> {}
        }
      }
      return seen(touches, repeatsValues(touches)).values().stream()
          .findFirst()
          .map(touch -> of(touch.value(), touch));
    }

    private static boolean repeatsValues(List<Touch> touches) {
      Set<Object> written = new HashSet<>();
      return touches.stream().anyMatch(touch -> touch.write() && !written.add(touch.value()));
    }

    /** Infers it for several registers, where each operation is a list of steps. */
    public static Optional<FirstValue> ofRegisters(List<OperationRecord> operations) {
      List<Touch> touches = new ArrayList<>();
      for (OperationRecord operation : operations) {
        Object result = result(operation);
        Object value = result == null ? operation.invoke().value() : result;
        for (Object part : value instanceof List<?> parts ? parts : List.of()) {
          if (part instanceof List<?> triple && triple.size() == 3 && triple.get(1) != null) {
            boolean write = triple.getFirst() instanceof String word && word.contains("w");
            if (write || result != null) {
              String place = EntryJson.valueText(triple.get(1));
              touch(touches, place, triple.getLast(), write, operation);
            }
          }
        }
      }
      Map<String, Touch> seen = seen(touches, false);
      Map<String, Object> initial = new LinkedHashMap<>();
      seen.forEach((place, touch) -> initial.put(place.replaceAll("^\"|\"$", ""), touch.value()));
      return seen.values().stream().findFirst().map(touch -> of(initial, touch));
    }

    /**
     * As {@link #ofRegisters}, but one value for all keys if all show the same. A key that a
     * transaction read as nil had no initial value.
     */
    public static Optional<FirstValue> ofTransactions(List<OperationRecord> operations) {
      Set<String> absent = new HashSet<>();
      for (OperationRecord operation : operations) {
        for (Object part : result(operation) instanceof List<?> parts ? parts : List.of()) {
          if (part instanceof List<?> triple && triple.size() == 3 && triple.get(2) == Nil.NIL) {
            absent.add(String.valueOf(triple.get(1)));
          }
        }
      }
      return ofRegisters(operations)
          .filter(first -> Collections.disjoint(absent, first.byKey().keySet()))
          .map(first ->
              absent.isEmpty()
                      && !(first.shown instanceof Map)
                      && first.byKey().values().stream().allMatch(first.shown::equals)
                  ? new FirstValue(first.shown, first.shown, first.by)
                  : first);
    }

    private Map<?, ?> byKey() {
      return (Map<?, ?>) initial;
    }

    /** Infers it for a counter, from a read that completed before any add began. */
    public static Optional<FirstValue> ofCounter(List<OperationRecord> operations) {
      long added =
          operations.stream()
              .filter(each -> each.f().equals("add") && !each.failed())
              .mapToLong(OperationRecord::invokeIndex)
              .min()
              .orElse(Long.MAX_VALUE);
      for (OperationRecord operation : operations) {
        if (operation.f().equals("read")
            && operation.returnIndex() < added
            && result(operation) instanceof Long number) {
          return Optional.of(new FirstValue(number, number, operation));
        }
      }
      return Optional.empty();
    }

    private static FirstValue of(Object initial, Touch touch) {
      return new FirstValue(initial, touch.value(), touch.by());
    }

    private static @Nullable Object result(OperationRecord operation) {
      return operation.ok() ? operation.lastEntry().value() : null;
    }

    private static void touch(
        List<Touch> touches,
        String place,
        @Nullable Object value,
        boolean write,
        OperationRecord operation) {
      if (value != null && value != Nil.NIL) {
        touches.add(new Touch(place, value, write, operation));
      }
    }

    /**
     * By register, the first read of a value that is never written, begun before any write
     * completed. A value that a failed write had offered by then is a dirty read.
     *
     * @param fewValues whether values are written repeatedly. A later or failed write of the value
     *     is then a coincidence; only a write that may have taken effect before the read counts
     */
    private static Map<String, Touch> seen(List<Touch> touches, boolean fewValues) {
      Map<List<Object>, Long> offered = new HashMap<>();
      Map<String, Long> changed = new HashMap<>();
      for (Touch touch : touches) {
        boolean failed = touch.by().failed();
        if (touch.write()) {
          long invoked = touch.by().invokeIndex();
          long since = fewValues ? (failed ? Long.MAX_VALUE : invoked) : (failed ? invoked : -1);
          offered.merge(List.of(touch.place(), touch.value()), since, Math::min);
          changed.merge(
              touch.place(), failed ? Long.MAX_VALUE : touch.by().returnIndex(), Math::min);
        }
      }
      Map<String, Touch> seen = new LinkedHashMap<>();
      for (Touch touch : touches) {
        if (!touch.write()
            && touch.by().invokeIndex() < changed.getOrDefault(touch.place(), Long.MAX_VALUE)
            && touch.by().returnIndex()
                < offered.getOrDefault(List.of(touch.place(), touch.value()), Long.MAX_VALUE)) {
          seen.putIfAbsent(touch.place(), touch);
        }
      }
      return seen;
    }
  }
}
