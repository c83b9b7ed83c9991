package dev.assay.checker.queue;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.verdict.Earliest;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Verdict;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks the order in which a drain took the elements of a FIFO queue, then delegates to {@code
 * rest}, which treats a drain as concurrent dequeues and cannot see that order. Both check the
 * guarantee {@code name}.
 */
public record DrainOrderChecker(String name, Checker rest) implements Checker {
  private static final String DRAIN = "drain";

  @Override
  public Checker withWitness() {
    return new DrainOrderChecker(name, rest.withWitness());
  }

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    Guarantee drain = misordered(Operations.ofClients(history));
    if (drain == null) {
      return rest.check(history, limits);
    }
    long index = Earliest.index(drain);
    long millis = Math.min(limits.timeoutMillis(), Earliest.SEARCH_MILLIS);
    Guarantee earlier =
        rest.check(
                history.stream().takeWhile(entry -> entry.index() < index).toList(),
                new Limits(millis, limits.memoryBytes(), limits.allKeys(), limits.explains()))
            .getFirst();
    return List.of(earlier.verdict() == Verdict.INVALID ? earlier : Earliest.dated(drain, index));
  }

  /** The earliest drain that returned elements out of order; null if there is none. */
  private @Nullable Guarantee misordered(List<OperationRecord> operations) {
    if (operations.stream().noneMatch(operation -> operation.f().equals(DRAIN))) {
      return null;
    }
    List<Guarantee> found = new ArrayList<>();
    for (List<OperationRecord> queue : Operations.byKey(operations).values()) {
      Map<Object, OperationRecord> enqueues = enqueues(queue);
      queue.forEach(each -> Optional.ofNullable(misordered(each, enqueues)).ifPresent(found::add));
    }
    return found.stream().min(Comparator.comparingLong(Earliest::index)).orElse(null);
  }

  /** The enqueue of each element that was enqueued only once. */
  private static Map<Object, OperationRecord> enqueues(List<OperationRecord> queue) {
    Map<Object, OperationRecord> enqueues = new HashMap<>();
    Set<Object> repeated = new HashSet<>();
    for (OperationRecord operation : queue) {
      Object element = operation.invoke().value();
      if (operation.f().equals("enqueue")
          && !operation.failed()
          && element != null
          && enqueues.put(element, operation) != null) {
        repeated.add(element);
      }
    }
    enqueues.keySet().removeAll(repeated);
    return enqueues;
  }

  /** Null unless the operation is a successful drain that returned elements out of order. */
  private @Nullable Guarantee misordered(
      OperationRecord drain, Map<Object, OperationRecord> enqueues) {
    if (!(drain.f().equals(DRAIN)
        && drain.ok()
        && drain.lastEntry().value() instanceof List<?> taken)) {
      return null;
    }
    @Nullable OperationRecord earliest = null;
    for (Object element : taken.reversed()) {
      OperationRecord enqueue = element == null ? null : enqueues.get(element);
      if (enqueue == null) {
        continue;
      }
      if (earliest != null && earliest.returnIndex() < enqueue.invokeIndex()) {
        return outOfOrder(drain, earliest, enqueue);
      }
      earliest =
          earliest == null || enqueue.returnIndex() < earliest.returnIndex() ? enqueue : earliest;
    }
    return null;
  }

  private Guarantee outOfOrder(
      OperationRecord drain, OperationRecord first, OperationRecord second) {
    String before = text(first);
    String after = text(second);
    return Explanation.of(
            "a drain returned element %s before %s, which was enqueued first", after, before)
        .then("%s enqueued %s, %s.", Words.who(first), before, Words.when(first))
        .then("Then %s asked to enqueue %s, %s.", Words.who(second), after, Words.when(second))
        .then("However, %s, returned %s before %s.", drain, after, before)
        .known(first, "%s is in the queue", before)
        .showing(second)
        .broken(drain, "%s is dequeued after %s", before, after)
        .invalid(name, "out-of-order", "Not %s (out-of-order): ".formatted(name));
  }

  private static String text(OperationRecord enqueue) {
    return Words.value(Objects.requireNonNull(enqueue.invoke().value()));
  }
}
