package dev.assay.checker.eventual;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.Meter;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.NodesAsked;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.model.Dequeues;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Guarantee {@code at-least-once}, of queues with {@code enqueue}, {@code dequeue} and {@code
 * drain}: every acknowledged element comes out, and nothing else does. Order does not matter, and
 * repeated deliveries are only counted. Elements form a multiset.
 *
 * <p>A missing element is lost only if the queue was drained after it went in, and dequeues of
 * unknown outcome cannot account for it. A drain is a successful {@code drain}, or a poll that
 * found the queue empty and after which nothing went in or came out. The time is linear.
 *
 * @param ofRun whether the workload's rules apply: every node must be drained after the convergence
 *     time, an element that a dequeue of unknown outcome may have taken counts as delivered, and
 *     one whose enqueue failed must not come out
 */
public record TotalQueueChecker(boolean ofRun) implements Checker {
  private static final long ELEMENT_BYTES = 160;

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    Tally tally =
        new Tally(
            "at-least-once",
            List.of("lost", "unexpected"),
            "attempted acknowledged delivered duplicated recovered");
    Meter meter = Meter.start(limits, history.size(), "lines");
    FinalPhase phase = FinalPhase.of(history);
    if (ofRun) {
      tally.doubt(NodesAsked.gap(history, Operations.ofClients(history), "dequeue"));
    }
    return tally.check(
        history,
        (of, operations) -> new OneQueue(of, phase, tally, meter).check(operations),
        () -> {
          tally.doubtIf(tally.count("delivered") == 0, "No enqueued element was ever dequeued.");
          return String.format(
              Locale.ROOT,
              "No acknowledged element was lost: %,d elements were delivered%s.",
              tally.count("delivered"),
              Words.aside(
                  tally.counted("duplicated", "duplicated"),
                  tally.counted("recovered", "without an acknowledged enqueue"),
                  tally.counted("unconfirmed", "unconfirmed")));
        });
  }

  private static final class Element {
    int attempts;
    int failed;
    int acknowledged;
    int taken;

    /** The number of dequeues of unknown outcome that name this element. */
    int maybeTaken;

    /** The enqueue that was acknowledged last. */
    @Nullable OperationRecord enqueue;

    /** The dequeue that completed first. */
    @Nullable OperationRecord dequeue;
  }

  private final class OneQueue {
    private final String of;
    private final FinalPhase phase;
    private final Tally tally;
    private final Meter meter;
    private final Map<Object, Element> elements = new LinkedHashMap<>();
    private @Nullable OperationRecord drain;
    private @Nullable OperationRecord emptyPoll;

    /** For each node, whether its last poll found the queue empty after the convergence time. */
    private final Map<String, Boolean> drainedAt = new HashMap<>();

    /** The invocation index of the last successful enqueue or dequeue of an element. */
    private long lastChange = -1;

    /** How many elements of any value may have left through polls of unknown outcome. */
    private long unknownTakes;

    OneQueue(String of, FinalPhase phase, Tally tally, Meter meter) {
      this.of = of;
      this.phase = phase;
      this.tally = tally;
      this.meter = meter;
    }

    void check(List<OperationRecord> operations) {
      List<OperationRecord> decided = new ArrayList<>();
      for (OperationRecord operation : operations) {
        boolean drains = operation.f().equals("drain");
        if (drains && operation.indeterminate()) {
          unknownTakes = Integer.MAX_VALUE;
        } else {
          decided.add(operation);
          drain = drains && operation.ok() ? operation : drain;
        }
      }
      Dequeues.of(decided).forEach(this::collect);
      if (ofRun) {
        drain = drainedAt.containsValue(false) ? null : emptyPoll;
      } else if (drain == null && emptyPoll != null && emptyPoll.returnIndex() > lastChange) {
        drain = emptyPoll;
      }
      elements.forEach(this::count);
      findLost();
      meter.hold(-ELEMENT_BYTES * elements.size());
    }

    private Element element(Object value) {
      meter.hold(elements.containsKey(value) ? 0 : ELEMENT_BYTES);
      return elements.computeIfAbsent(value, _ -> new Element());
    }

    private void collect(OperationRecord operation) {
      meter.step();
      Entry invoke = operation.invoke();
      switch (invoke.f()) {
        case "enqueue" -> enqueued(operation);
        case "dequeue" -> dequeued(operation);
        default ->
            throw HistoryException.unknown(invoke, "a queue supports enqueue, dequeue, drain");
      }
    }

    private void enqueued(OperationRecord enqueue) {
      Object value = enqueue.invoke().value();
      if (value == null || value == Nil.NIL) {
        throw HistoryException.at(enqueue.invoke(), "an enqueue has no element");
      }
      Element element = element(value);
      element.attempts++;
      element.failed += enqueue.failed() ? 1 : 0;
      if (enqueue.ok()) {
        element.acknowledged++;
        lastChange = enqueue.invokeIndex();
        if (element.enqueue == null || element.enqueue.returnIndex() < enqueue.returnIndex()) {
          element.enqueue = enqueue;
        }
      }
    }

    private void dequeued(OperationRecord dequeue) {
      Object value = dequeue.completion() == null ? null : dequeue.lastEntry().value();
      boolean ok = dequeue.ok();
      boolean nothing = value == null || value == Nil.NIL;
      drainedAt.put(String.valueOf(dequeue.node()), ok && nothing && phase.converged(dequeue));
      if (dequeue.failed()) {
        return;
      }
      if (value == null || value == Nil.NIL) {
        emptyPoll = ok ? dequeue : emptyPoll;
        unknownTakes += ok ? 0 : 1;
      } else if (ok) {
        Element element = element(value);
        element.taken++;
        if (element.dequeue == null || dequeue.returnIndex() < element.dequeue.returnIndex()) {
          element.dequeue = dequeue;
        }
        lastChange = dequeue.invokeIndex();
      } else {
        element(value).maybeTaken++;
      }
    }

    private void count(Object value, Element element) {
      int delivered = Math.min(element.taken, element.attempts);
      tally.add("attempted", element.attempts);
      tally.add("acknowledged", element.acknowledged);
      tally.add("delivered", delivered);
      tally.add("recovered", Math.max(0, delivered - element.acknowledged));
      tally.add("duplicated", element.attempts == 0 ? 0 : element.taken - delivered);
      if (element.taken > 0 && element.attempts == (ofRun ? element.failed : 0)) {
        String name = Words.value(value);
        String why = element.attempts == 0 ? "no client enqueued it" : "its enqueue failed";
        tally.violation(
            "unexpected",
            Objects.requireNonNull(element.dequeue),
            () ->
                Explanation.of("the element %s%s was dequeued, but %s", name, of, why)
                    .then("The element %s was returned by %s.", name, element.dequeue)
                    .then("However, %s.", why)
                    .broken(element.dequeue, "%s cannot be in the queue", name));
      }
    }

    private void findLost() {
      List<Map.Entry<Object, Element>> overdue = new ArrayList<>();
      long missing = 0;
      for (Map.Entry<Object, Element> each : elements.entrySet()) {
        Element element = each.getValue();
        int copies = Math.max(0, element.acknowledged - element.taken);
        missing += copies;
        int unexplained = Math.max(0, copies - element.maybeTaken);
        if (isDrained(element)) {
          overdue.addAll(Collections.nCopies(unexplained, each));
        }
        missing -= ofRun ? copies - unexplained : 0;
        tally.add("unconfirmed", copies);
      }
      if (overdue.size() > unknownTakes) {
        for (Map.Entry<Object, Element> each :
            overdue.subList((int) unknownTakes, overdue.size())) {
          tally.violation(
              "lost",
              Objects.requireNonNull(drain),
              () -> lost(each.getKey(), each.getValue(), overdue.size()));
        }
      } else if (missing > (ofRun ? unknownTakes : 0)) {
        tally.doubtIf(true, unproven(missing));
      }
    }

    private boolean isDrained(Element element) {
      return drain != null
          && element.enqueue != null
          && element.enqueue.returnIndex() < drain.invokeIndex();
    }

    private String unproven(long missing) {
      String why =
          ofRun
              ? "not every node's queue was drained after the time allowed for convergence"
              : drain == null
                  ? "no drain completed"
                  : "an indeterminate dequeue may have taken them, or the drain began before they"
                      + " were enqueued";
      return "Acknowledged elements%s (%d in all) were never dequeued, but might not be lost: %s."
          .formatted(of, missing, why);
    }

    private Explanation lost(Object value, Element element, int missing) {
      String name = Words.value(value);
      return Explanation.of(
              "the element %s%s is lost, although its enqueue was acknowledged", name, of)
          .then("The element %s was in the queue after %s.", name, element.enqueue)
          .thenIf(element.taken == 0, "No dequeue returned the element.")
          .thenIf(
              element.taken > 0,
              "Copies of the element: %d enqueued and acknowledged, but only %d dequeued.",
              element.acknowledged,
              element.taken)
          .thenIf(
              unknownTakes > 0,
              "In all, %d elements are missing; indeterminate dequeues can have taken only %d.",
              missing,
              unknownTakes)
          .then("However, %s, began after the enqueue and left the queue empty.", drain)
          .known(element.enqueue, "%s is in the queue until it is dequeued", name)
          .broken(drain, "%s must still be in the queue", name);
    }
  }
}
