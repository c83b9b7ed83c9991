package dev.assay.checker.linearizability;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linearizability.Decider.Decision;
import dev.assay.checker.model.SetModel;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides sets whose elements are each added once, in time linear in the size of the reads.
 *
 * <p>Elements are never removed, so the sets read must form a chain under inclusion. The chain
 * gives a sequence of steps: the reads of the smallest set, the adds of the next set's new
 * elements, its reads, and so on. An add that no read shows comes last, or never happened if it is
 * indeterminate. A legal order exists if and only if no operation completed before one in an
 * earlier step began. Within a step, operations are ordered by invocation.
 */
final class UniqueSet {
  private static final String MISSING = "%s is missing";

  /** Names the set in explanations; empty if there is only one. */
  private final String of;

  /** Smallest first. */
  private final List<Seen> reads = new ArrayList<>();

  private final Map<Object, OperationRecord> adds = new HashMap<>();
  private final Set<Object> failed = new HashSet<>();
  private final List<List<OperationRecord>> steps = new ArrayList<>();
  private @Nullable Explanation duplicate;

  /** A read and its result. */
  private record Seen(OperationRecord operation, Set<Object> elements) {}

  private UniqueSet(String of) {
    this.of = of;
  }

  /** Returns null unless this is a real-time check of a set with unique adds. */
  static <S, C> @Nullable Decision decide(Subhistory<S, C> history) {
    if (!(history.model instanceof SetModel model) || history.order != Order.REAL_TIME) {
      return null;
    }
    UniqueSet set = new UniqueSet(Words.of(history.name()));
    if (!set.collect(model, history.operations())) {
      return null;
    }
    Explanation fault = set.duplicate != null ? set.duplicate : set.fault();
    return fault != null
        ? new Decision.Contradicted(fault)
        : history.explained(history.places(set.order()), 0);
  }

  /** Returns false if an element is added more than once. */
  private boolean collect(SetModel model, List<OperationRecord> operations) {
    for (OperationRecord operation : operations) {
      switch (model.interpret(operation)) {
        case SetModel.Call.Add(Object element) -> {
          if (adds.put(element, operation) != null) {
            return false;
          }
        }
        case SetModel.Call.Read(Set<Object> elements) -> reads.add(new Seen(operation, elements));
        case SetModel.Call.Twice(Object element, List<Object> _) ->
            duplicate = duplicate == null ? twice(operation, element) : duplicate;
        case null -> {
          Object element = operation.invoke().value();
          if (operation.failed() && element != null) {
            failed.add(element);
          }
        }
      }
    }
    reads.sort(
        Comparator.comparingInt((Seen seen) -> seen.elements().size())
            .thenComparingLong(seen -> seen.operation().invokeIndex()));
    return true;
  }

  /** The legal order; valid once {@code fault} has returned null. */
  List<OperationRecord> order() {
    Comparator<OperationRecord> byBegin = Comparator.comparingLong(OperationRecord::invokeIndex);
    return steps.stream().flatMap(step -> step.stream().sorted(byBegin)).toList();
  }

  /** Returns the violation, or null if there is none and {@code steps} holds an order. */
  @Nullable Explanation fault() {
    Set<Object> before = Set.of();
    Seen last = null;
    Set<Object> unseen = new HashSet<>(adds.keySet());
    for (Seen read : reads) {
      if (!read.elements().containsAll(before)) {
        boolean later =
            read.operation().returnIndex() > Objects.requireNonNull(last).operation().returnIndex();
        return later ? apart(last, read) : apart(read, last);
      }
      List<OperationRecord> added = new ArrayList<>();
      for (Object element : read.elements()) {
        OperationRecord add = adds.get(element);
        if (add == null) {
          return phantom(read, element);
        }
        if (unseen.remove(element)) {
          added.add(add);
        }
      }
      steps.add(added);
      steps.add(List.of(read.operation()));
      before = read.elements();
      last = read;
    }
    steps.add(unseen.stream().map(adds::get).filter(add -> add != null && add.ok()).toList());
    return against();
  }

  private Explanation twice(OperationRecord read, Object element) {
    return Explanation.of("a read%s shows the element %s twice", of, element)
        .then("%s showed the element %s twice.", read, element)
        .broken(read, "it shows %s twice", element);
  }

  private Explanation phantom(Seen read, Object element) {
    return Explanation.of(
            "the element %s%s was read, but %s",
            element, of, failed.contains(element) ? "its add had failed" : "no client had added it")
        .then(
            "%s showed the element %s, which cannot have been in the set.",
            read.operation(), element)
        .broken(read.operation(), "%s cannot be in the set", element);
  }

  /** Looks for an operation that completed before one in an earlier step began. */
  private @Nullable Explanation against() {
    OperationRecord latest = null;
    for (List<OperationRecord> step : steps) {
      for (OperationRecord operation : step) {
        if (latest != null && operation.returnIndex() < latest.invokeIndex()) {
          return turned(operation, latest);
        }
      }
      for (OperationRecord operation : step) {
        if (latest == null || operation.invokeIndex() > latest.invokeIndex()) {
          latest = operation;
        }
      }
    }
    return null;
  }

  /** Two reads of which neither contains the other. */
  private Explanation apart(Seen one, Seen other) {
    Object only = missing(one, other);
    Object instead = missing(other, one);
    return Explanation.of("two reads%s disagree: each shows an element that the other lacks", of)
        .then("%s showed %s but not %s.", one.operation(), only, instead)
        .then(
            "However, %s showed %s but not %s, although elements are never removed.",
            other.operation(), instead, only)
        .known(one.operation(), "%s is present, %s is not", only, instead)
        .broken(other.operation(), "%s is present, %s is not", instead, only);
  }

  /** The reads order {@code late} first, though {@code early} completed before it began. */
  private Explanation turned(OperationRecord early, OperationRecord late) {
    if (!isRead(late)) {
      return isRead(early) ? tooSoon(early, late) : between(early, late);
    }
    Object lost = isRead(early) ? missing(seen(early), seen(late)) : element(early);
    return Explanation.of(
            isRead(early)
                ? "the element %2$s%1$s was read, but a later read does not show it"
                : "a read%s does not show the element %s, which was added before the read began",
            of,
            lost)
        .then(isRead(early) ? "%s showed %s." : "%s added %s.", early, lost)
        .then("However, %s, which began later, did not show %s.", late, lost)
        .known(early, "%s is in the set from now on", lost)
        .broken(late, MISSING, lost);
  }

  private Explanation tooSoon(OperationRecord read, OperationRecord add) {
    return Explanation.of("the element %s%s was read before its add began", element(add), of)
        .then("%s added %s.", add, element(add))
        .then("However, %s completed before that add began, and showed the element.", read)
        .showing(add)
        .broken(read, "%s cannot be in the set yet", element(add));
  }

  /** Two adds, where some read shows only the later one. */
  private Explanation between(OperationRecord early, OperationRecord late) {
    Object first = element(early);
    Object second = element(late);
    OperationRecord read =
        reads.stream()
            .filter(seen -> seen.elements().contains(second) && !seen.elements().contains(first))
            .findFirst()
            .orElseThrow()
            .operation();
    return Explanation.of(
            "a read%s shows the element %s but not %s, which was added before the add of %s"
                + " began",
            of, second, first, second)
        .then("%s added %s.", early, first)
        .then("Then %s, which began later, added %s.", late, second)
        .then("However, %s showed %s but not %s.", read, second, first)
        .known(early, "%s is in the set", first)
        .known(late, "%s and %s are in the set", first, second)
        .broken(read, MISSING, first);
  }

  private boolean isRead(OperationRecord operation) {
    return reads.stream().anyMatch(seen -> seen.operation().equals(operation));
  }

  private Seen seen(OperationRecord read) {
    return reads.stream().filter(seen -> seen.operation().equals(read)).findFirst().orElseThrow();
  }

  private static Object element(OperationRecord add) {
    return Objects.requireNonNull(add.invoke().value());
  }

  /** An element of {@code one} that {@code other} lacks. */
  private static Object missing(Seen one, Seen other) {
    return one.elements().stream()
        .filter(element -> !other.elements().contains(element))
        .findFirst()
        .orElseThrow();
  }
}
