package dev.assay.checker.queue;

import dev.assay.checker.Checker;
import dev.assay.checker.Limits;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.NodesAsked;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.linearizability.UniqueQueue;
import dev.assay.checker.linearizability.UniqueQueue.Anomaly;
import dev.assay.checker.linearizability.UniqueQueue.Conflict;
import dev.assay.checker.linearizability.UniqueQueue.Stay;
import dev.assay.checker.model.Dequeues;
import dev.assay.checker.model.QueueModel.Call;
import dev.assay.checker.verdict.Checks;
import dev.assay.checker.verdict.Explanation;
import dev.assay.checker.verdict.Guarantee;
import dev.assay.checker.verdict.Tally;
import dev.assay.checker.verdict.Words;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@code queue} guarantee on FIFO queues with {@code enqueue} (value: a unique element)
 * and {@code dequeue} (result: an element, or nil if the queue is empty). Keys are checked
 * independently. Anomalies:
 *
 * <ul>
 *   <li>{@code lost}: the queue was found empty after an element's enqueue was acknowledged, and no
 *       dequeue can have taken the element;
 *   <li>{@code duplicated}: an element was dequeued twice;
 *   <li>{@code phantom}: a dequeued element was never enqueued, or its enqueue failed;
 *   <li>{@code out-of-order}: an element was dequeued while an earlier one was definitely present;
 *   <li>{@code missed}: the queue was found empty while it held an element that was dequeued later.
 * </ul>
 *
 * <p>Concurrent operations may take effect in either order. An enqueue of unknown outcome may take
 * effect at any time, or never. A dequeue of unknown outcome that began before an element was
 * missed can account for it: for the element in its value, or for any one if it has no value. It
 * can therefore hide a loss, but never causes an alarm.
 *
 * <p>The check is exact if every outcome is known ({@link UniqueQueue}). Time and memory are O(n
 * log n); the limits are ignored.
 */
public final class QueueChecker implements Checker {
  private static final String NAME = "queue";
  private static final int MOST_SHOWN = 3;

  @Override
  public List<Guarantee> check(List<Entry> history, Limits limits) {
    return Checks.of(NAME, () -> evaluate(history));
  }

  private static Guarantee evaluate(List<Entry> history) {
    Tally tally =
        new Tally(
            NAME, Arrays.stream(Anomaly.values()).map(QueueChecker::word).toArray(String[]::new));
    long acknowledged = 0;
    long taken = 0;
    List<OperationRecord> operations = Operations.ofClients(history);
    for (Map.Entry<String, List<OperationRecord>> key : Operations.byKey(operations).entrySet()) {
      List<OperationRecord> own = Dequeues.of(key.getValue());
      QueueExplainer stories = new QueueExplainer(Words.of(key.getKey()), enqueues(own));
      audit(own, stories, tally);
      for (OperationRecord operation : own) {
        if (operation.ok()) {
          acknowledged += meaning(operation) instanceof Call.Enqueue ? 1 : 0;
          taken += meaning(operation) instanceof Call.Dequeue ? 1 : 0;
        }
      }
    }
    tally.doubtIf(acknowledged == 0 || taken == 0, "No element was both enqueued and dequeued.");
    tally.doubt(NodesAsked.gap(history, operations, "dequeue"));
    return tally.conclude(
        Map.of("acknowledged", acknowledged, "taken", taken),
        "%d elements were enqueued and %d dequeued, in FIFO order and without duplicates."
            .formatted(acknowledged, taken));
  }

  /** A loss dates from the first dequeue that passed over the element. */
  private static void audit(List<OperationRecord> own, QueueExplainer stories, Tally tally) {
    Map<Object, OperationRecord> passedOver = new HashMap<>();
    UniqueQueue.audit(
        own,
        QueueChecker::meaning,
        (anomaly, dequeue, conflict) -> {
          boolean single = anomaly == Anomaly.OUT_OF_ORDER || anomaly == Anomaly.LOST;
          Object element = single ? conflict.get().elements().getFirst().element() : Nil.NIL;
          OperationRecord earlier = anomaly == Anomaly.LOST ? passedOver.get(element) : null;
          if (anomaly == Anomaly.OUT_OF_ORDER) {
            passedOver.put(element, dequeue);
          }
          OperationRecord first =
              earlier != null && earlier.returnIndex() < dequeue.returnIndex() ? earlier : null;
          tally.violation(
              word(anomaly),
              first == null ? dequeue : first,
              () ->
                  stories
                      .explain(anomaly, conflict.get())
                      .thenIf(first != null, "Before that, %s had passed over the element.", first)
                      .showing(first));
        });
  }

  private static String word(Anomaly anomaly) {
    return anomaly.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** All enqueues by element, including failed ones. */
  private static Map<Object, OperationRecord> enqueues(List<OperationRecord> operations) {
    Map<Object, OperationRecord> enqueues = new HashMap<>();
    for (OperationRecord operation : operations) {
      Entry invoke = operation.invoke();
      Object element = invoke.value();
      if (invoke.f().equals("dequeue")) {
        continue;
      }
      if (!invoke.f().equals("enqueue")) {
        throw HistoryException.unknown(invoke, "a queue supports enqueue, dequeue, drain");
      }
      if (element == null || element == Nil.NIL) {
        throw HistoryException.at(invoke, "an enqueue has no element");
      }
      if (enqueues.put(element, operation) != null) {
        throw HistoryException.at(
            invoke, "the element was already enqueued; elements must be unique");
      }
    }
    return enqueues;
  }

  /** The operation as a call of the queue model; null if it failed. */
  private static @Nullable Call meaning(OperationRecord operation) {
    Object put = operation.invoke().value();
    Entry completion = operation.completion();
    Object taken = completion == null ? null : completion.value();
    if (operation.failed()) {
      return null;
    }
    if (put != null && operation.f().equals("enqueue")) {
      return new Call.Enqueue(put);
    }
    if (taken != null && taken != Nil.NIL) {
      return new Call.Dequeue(taken);
    }
    return operation.ok() ? new Call.Empty() : new Call.DequeueAny();
  }

  /** Explains the anomalies of one queue; {@code of} names it after an element. */
  private record QueueExplainer(String of, Map<Object, OperationRecord> enqueues) {
    Explanation explain(Anomaly anomaly, Conflict conflict) {
      Stay first = conflict.elements().getFirst();
      OperationRecord dequeue = conflict.dequeue();
      return switch (anomaly) {
        case LOST -> lost(first, dequeue, conflict.strays());
        case DUPLICATED -> duplicated(first, dequeue);
        case PHANTOM -> phantom(first, dequeue);
        case OUT_OF_ORDER -> outOfOrder(first, conflict.elements().getLast(), dequeue);
        case MISSED -> missed(dequeue, conflict.elements());
      };
    }

    private static String name(Stay stay) {
      return Words.value(stay.element());
    }

    private @Nullable OperationRecord put(Stay stay) {
      return enqueues.get(stay.element());
    }

    private String enqueued(Stay stay) {
      OperationRecord put = put(stay);
      if (put == null) {
        return "no client enqueued the element %s".formatted(name(stay));
      }
      String end =
          switch (put.outcome()) {
            case OK -> "the enqueue was acknowledged";
            case FAIL -> "the enqueue was refused";
            case INFO, INVOKE, EVENT -> "the outcome is unknown";
          };
      return "%s %s the element %s%s, %s; %s"
          .formatted(
              Words.who(put),
              put.ok() ? "enqueued" : "tried to enqueue",
              name(stay),
              of,
              Words.when(put),
              end);
    }

    private Explanation phantom(Stay item, OperationRecord take) {
      return Explanation.of("the element %s%s was dequeued but never enqueued", name(item), of)
          .then("%s.", enqueued(item))
          .then("However, %s returned the element %s.", take, name(item))
          .showing(put(item))
          .broken(take, "%s cannot be in the queue", name(item));
    }

    private Explanation duplicated(Stay item, OperationRecord again) {
      return Explanation.of("the element %s%s was dequeued twice", name(item), of)
          .then("%s.", enqueued(item))
          .then("Then %s returned the element.", item.take())
          .then("However, %s returned the same element again.", again)
          .known(put(item), "%s is in the queue, once", name(item))
          .known(item.take(), "%s is out of the queue", name(item))
          .broken(again, "%s was already dequeued", name(item));
    }

    private Explanation outOfOrder(Stay item, Stay overtook, OperationRecord early) {
      OperationRecord late = item.take();
      return Explanation.of(
              "the element %s%s was dequeued before %s, which had been enqueued earlier",
              name(overtook), of, name(item))
          .then("%s.", enqueued(item))
          .then("Then %s.", enqueued(overtook))
          .then("However, %s returned the later element.", early)
          .thenIf(late == null, "No dequeue returned the earlier element.")
          .thenIf(late != null, "The earlier element was returned afterwards, by %s.", late)
          .known(put(item), "%s is in the queue", name(item))
          .known(put(overtook), "%s is behind %s", name(overtook), name(item))
          .broken(early, "%s must be dequeued before %s", name(item), name(overtook))
          .known(late, "%s is dequeued too late", name(item));
    }

    private Explanation missed(OperationRecord empty, List<Stay> there) {
      Explanation explanation =
          Explanation.of(
              "%2$s found no element%1$s, although the queue was non-empty the whole time",
              of, empty);
      for (Stay item : there.subList(0, Math.min(MOST_SHOWN, there.size()))) {
        explanation
            .then("%s.", enqueued(item))
            .thenIf(item.take() != null, "%s returned the element %s.", item.take(), name(item))
            .known(put(item), "%s is in the queue", name(item))
            .known(item.take(), "%s is out of the queue", name(item));
      }
      return explanation
          .then("However, %s found the queue empty while an element must have been in it.", empty)
          .broken(empty, "the queue cannot be empty");
    }

    private Explanation lost(Stay item, OperationRecord empty, int others) {
      return Explanation.of(
              "the element %s%s is lost, although its enqueue was acknowledged", name(item), of)
          .then("%s.", enqueued(item))
          .thenIf(others == 0, "No dequeue returned the element.")
          .thenIf(
              others > 0,
              "No dequeue returned the element. The dequeues of unknown outcome (%d in all) are too"
                  + " few to have taken every missing element.",
              others)
          .then("However, %s, which began after the acknowledgement, found the queue empty.", empty)
          .known(put(item), "%s is in the queue until it is dequeued", name(item))
          .broken(empty, "%s must be in the queue", name(item));
    }
  }
}
