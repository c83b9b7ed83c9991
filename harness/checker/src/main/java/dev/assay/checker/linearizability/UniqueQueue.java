package dev.assay.checker.linearizability;

import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.linearizability.Decider.Decision;
import dev.assay.checker.model.QueueModel;
import dev.assay.checker.model.QueueModel.Call;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides, in O(n log n), queues whose elements are each enqueued once. Such a queue can fail in
 * four ways (Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability proofs", CONCUR
 * 2013): an element comes from nowhere, is dequeued twice or is overtaken, or a dequeue returns
 * empty although the queue never was. If none of these occurs, an order is built:
 *
 * <ul>
 *   <li>Each element's intervals are narrowed: it was enqueued before its dequeue completed, and
 *       dequeued after its enqueue began.
 *   <li>Each empty dequeue gets the first moment at which the queue can be empty. Elements
 *       certainly enqueued before that are dequeued before it; all others are enqueued after it.
 *   <li>In between, the next element is one whose enqueue and dequeue need not wait for any other.
 *       One always exists, since no element overtook another.
 * </ul>
 *
 * <p>In an unordered queue, overtaking is no anomaly, and each element stays as briefly as
 * possible.
 *
 * <p>An indeterminate enqueue whose element was never dequeued is dropped. Indeterminate dequeues
 * are assigned to missing elements, in the order in which those must have been gone; if that yields
 * no legal order, nothing is decided.
 */
public final class UniqueQueue {
  private static final long NEVER = Long.MAX_VALUE;

  private final List<OperationRecord> operations;
  private final Conflicts conflicts;

  /** The elements that were certainly enqueued. */
  private final List<Element> elements = new ArrayList<>();

  private final List<Integer> empties = new ArrayList<>();

  /** The dequeues whose result is unknown. */
  private final List<Integer> strays = new ArrayList<>();

  /** The empty dequeues, each as an element enqueued and dequeued at the same moment. */
  private final List<Element> moments = new ArrayList<>();

  private boolean unique = true;

  /** Queue anomalies, most severe first. */
  public enum Anomaly {
    /** The queue was found empty, but no dequeue can have taken the element. */
    LOST,
    DUPLICATED,

    /** An element was dequeued that cannot have been enqueued by then. */
    PHANTOM,

    /** The first element was enqueued before the second, which was dequeued ahead of it. */
    OUT_OF_ORDER,

    /** A dequeue returned empty although one of the elements was always in the queue. */
    MISSED
  }

  /**
   * A counterexample: {@code dequeue} is the impossible operation, and {@code strays} counts the
   * indeterminate dequeues assigned to other missing elements.
   */
  public record Conflict(List<Stay> elements, OperationRecord dequeue, int strays) {
    private List<OperationRecord> operations() {
      return Stream.concat(
              elements.stream().flatMap(stay -> Stream.of(stay.put(), stay.take())),
              Stream.of(dequeue))
          .filter(Objects::nonNull)
          .distinct()
          .toList();
    }
  }

  /** Receives anomalies. */
  public interface Conflicts {
    /** {@code dequeue} is impossible; {@code conflict} is valid only during the call. */
    void accept(Anomaly anomaly, OperationRecord dequeue, Supplier<Conflict> conflict);
  }

  /** An element with its enqueue and dequeue, where known. */
  public record Stay(
      Object element, @Nullable OperationRecord put, @Nullable OperationRecord take) {}

  /** An operation's list index and linearization point. */
  private record Effect(int place, long moment) {}

  /** An element, with the intervals in which its enqueue and its dequeue took effect. */
  private static final class Element {
    final Object value;
    int put = -1;
    int take = -1;
    long putFrom;
    long putUntil = NEVER;
    long takeFrom = NEVER;
    long takeUntil = NEVER;

    /** Whether an indeterminate dequeue may have taken this element. */
    boolean doubtful;

    boolean placed;

    Element(Object value) {
      this.value = value;
    }

    /** Represents an empty dequeue. */
    Element(int empty, long from, long until) {
      this(Nil.NIL);
      put = empty;
      take = empty;
      putFrom = from;
      takeFrom = from;
      putUntil = until;
      takeUntil = until;
    }

    void narrow() {
      putUntil = Math.min(putUntil, takeUntil);
      takeFrom = Math.max(takeFrom, putFrom);
    }

    boolean taken() {
      return take >= 0;
    }

    boolean empty() {
      return put == take;
    }
  }

  private UniqueQueue(List<OperationRecord> operations, Conflicts conflicts) {
    this.operations = operations;
    this.conflicts = conflicts;
  }

  /** Returns null if this decider does not apply or cannot decide. */
  static <S, C> @Nullable Decision decide(Subhistory<S, C> history) {
    if (!(history.model instanceof QueueModel model) || history.order != Order.REAL_TIME) {
      return null;
    }
    List<Conflict> found = new ArrayList<>();
    UniqueQueue queue =
        new UniqueQueue(
            history.operations(),
            (_, dequeue, conflict) -> {
              if (found.isEmpty()
                  || dequeue.returnIndex() < found.getLast().dequeue.returnIndex()) {
                found.add(conflict.get());
              }
            });
    queue.collect(model::interpret);
    if (!queue.unique) {
      return null;
    }
    queue.audit(queue.known(), model.fifo());
    if (!found.isEmpty()) {
      return new Decision.Impossible(model, found.getLast().operations());
    }
    if (!queue.strays.isEmpty()) {
      queue.handOut(model.fifo() ? queue.known() : List.of());
      queue.audit(queue.elements, model.fifo());
    }
    return found.isEmpty()
        ? history.explained(model.fifo() ? queue.order() : queue.anyOrder(), 0)
        : null;
  }

  /**
   * Finds all anomalies of a FIFO queue. Indeterminate dequeues never cause one.
   *
   * @param meaning interprets an operation; an indeterminate {@link Call.Dequeue} may have taken
   *     that element and no other
   */
  public static void audit(
      List<OperationRecord> operations,
      Function<OperationRecord, @Nullable Call> meaning,
      Conflicts conflicts) {
    UniqueQueue queue = new UniqueQueue(operations, conflicts);
    queue.collect(meaning);
    queue.audit(queue.known(), true);
    queue.handOut(List.of());
  }

  private long from(int place) {
    return operations.get(place).invokeIndex();
  }

  private long until(int place) {
    return operations.get(place).returnIndex();
  }

  private void fail(Anomaly anomaly, int dequeue, int others, Supplier<Stream<Element>> elements) {
    OperationRecord by = operations.get(dequeue);
    conflicts.accept(
        anomaly, by, () -> new Conflict(elements.get().map(this::stay).toList(), by, others));
  }

  private Stay stay(Element element) {
    return new Stay(
        element.value,
        element.put < 0 ? null : operations.get(element.put),
        element.take < 0 ? null : operations.get(element.take));
  }

  private void collect(Function<OperationRecord, @Nullable Call> meaning) {
    Map<Object, Element> byValue = new LinkedHashMap<>();
    for (int place = 0; place < operations.size(); place++) {
      switch (meaning.apply(operations.get(place))) {
        case Call.Enqueue(Object value) -> {
          Element element = byValue.computeIfAbsent(value, Element::new);
          unique &= element.put < 0;
          element.put = place;
          element.putFrom = from(place);
          element.putUntil = until(place);
        }
        case Call.Dequeue(Object value) ->
            take(byValue.computeIfAbsent(value, Element::new), place);
        case Call.DequeueAny() -> strays.add(place);
        case Call.Empty() -> empties.add(place);
        case null -> {}
      }
    }
    for (Element element : byValue.values()) {
      if (element.taken() && (element.put < 0 || element.takeUntil < element.putFrom)) {
        fail(Anomaly.PHANTOM, element.take, 0, () -> Stream.of(element));
      } else if (element.taken() || (element.putUntil != NEVER && !element.doubtful)) {
        element.narrow();
        elements.add(element);
      }
    }
  }

  private void take(Element element, int dequeue) {
    if (until(dequeue) == NEVER) {
      element.doubtful = true;
      return;
    }
    int again = dequeue;
    if (until(dequeue) < element.takeUntil) {
      again = element.take;
      element.take = dequeue;
      element.takeFrom = from(dequeue);
      element.takeUntil = until(dequeue);
    }
    if (again >= 0) {
      fail(Anomaly.DUPLICATED, again, 0, () -> Stream.of(element));
    }
  }

  /** The elements for which it is known whether and when they were dequeued. */
  private List<Element> known() {
    return elements.stream().filter(element -> strays.isEmpty() || element.taken()).toList();
  }

  private void audit(List<Element> known, boolean fifo) {
    if (fifo) {
      overtaken(
          known,
          known,
          (element, next) ->
              fail(Anomaly.OUT_OF_ORDER, next.take, 0, () -> Stream.of(element, next)));
    }
    findMoments(known);
  }

  /** Finds elements that were still queued when one enqueued after them was dequeued. */
  private static void overtaken(
      List<Element> elements, List<Element> others, BiConsumer<Element, Element> found) {
    List<Element> behind = sorted(others, other -> other.putFrom);
    Element first = null;
    for (Element element : sorted(elements, each -> each.putUntil).reversed()) {
      while (!behind.isEmpty() && behind.getLast().putFrom > element.putUntil) {
        Element next = behind.removeLast();
        first = first == null || next.takeUntil < first.takeUntil ? next : first;
      }
      if (first != null && first.takeUntil < element.takeFrom) {
        found.accept(element, first);
      }
    }
  }

  private static List<Element> sorted(Collection<Element> elements, ToLongFunction<Element> time) {
    List<Element> sorted = new ArrayList<>(elements);
    sorted.sort(Comparator.comparingLong(time));
    return sorted;
  }

  /**
   * Gives each empty dequeue the first moment at which the queue can be empty: if elements' stays
   * overlap without a gap, the end of that chain.
   */
  private void findMoments(List<Element> known) {
    Deque<Element> there =
        new ArrayDeque<>(
            sorted(
                known.stream().filter(element -> element.putUntil < element.takeFrom).toList(),
                element -> element.putUntil));
    List<Element> cover = new ArrayList<>();
    moments.clear();
    long until = -1;
    for (int empty : empties) {
      long moment = from(empty);
      while (!there.isEmpty() && there.element().putUntil < Math.max(moment, until)) {
        Element element = there.remove();
        if (element.takeFrom > until) {
          if (element.putUntil > until) {
            cover.clear();
          }
          cover.add(element);
          until = element.takeFrom;
        }
      }
      moment = Math.max(moment, until);
      if (moment > until(empty)) {
        Predicate<Element> held =
            each -> each.takeFrom > from(empty) && each.putUntil < until(empty);
        fail(Anomaly.MISSED, empty, 0, () -> cover.stream().filter(held));
      }
      moments.add(new Element(empty, moment, moment));
    }
  }

  /** An element that must be gone, and the earliest evidence of that. */
  private record Missing(Element element, Element sign) {}

  /**
   * Assigns the indeterminate dequeues to the elements that must be gone, because the queue was
   * found empty or an element of {@code taken}, enqueued after them, was dequeued.
   */
  private void handOut(List<Element> taken) {
    List<Element> signs = new ArrayList<>(taken);
    empties.forEach(empty -> signs.add(new Element(empty, from(empty), until(empty))));
    List<Missing> gone = new ArrayList<>();
    overtaken(
        elements.stream().filter(element -> !element.taken()).toList(),
        signs,
        (element, sign) -> gone.add(new Missing(element, sign)));
    gone.sort(
        Comparator.comparingLong((Missing each) -> each.sign().takeUntil)
            .thenComparingLong(each -> each.element().putUntil));
    int used = 0;
    for (Missing missing : gone) {
      Element element = missing.element();
      Element sign = missing.sign();
      if (used < strays.size() && from(strays.get(used)) < sign.takeUntil) {
        element.take = strays.get(used++);
        element.takeFrom = from(element.take);
        element.narrow();
      } else {
        fail(Anomaly.LOST, sign.take, used, () -> Stream.of(element));
      }
    }
  }

  /** Builds the order for a FIFO queue, placing elements as they can have been dequeued. */
  private int[] order() {
    List<Element> all = new ArrayList<>(elements);
    all.addAll(moments);
    Deque<Element> waiting = new ArrayDeque<>(sorted(all, element -> element.putFrom));
    PriorityQueue<Element> ready =
        new PriorityQueue<>(
            Comparator.comparingLong((Element element) -> element.takeFrom)
                .thenComparing(Element::empty));
    Deque<Effect> takes = new ArrayDeque<>();
    IntStream.Builder order = IntStream.builder();
    long put = -1;
    long take = -1;
    for (Element first : sorted(all, element -> element.putUntil)) {
      while (!waiting.isEmpty() && waiting.element().putFrom <= first.putUntil) {
        ready.add(waiting.remove());
      }
      while (!first.placed) {
        Element next = ready.remove();
        next.placed = true;
        put = Math.max(put, next.putFrom);
        while (!takes.isEmpty() && (next.empty() || takes.element().moment() < put)) {
          order.add(takes.remove().place());
        }
        order.add(next.put);
        if (next.taken() && !next.empty()) {
          take = Math.max(Math.max(take, put), next.takeFrom);
          takes.add(new Effect(next.take, take));
        }
      }
    }
    takes.forEach(effect -> order.add(effect.place()));
    return order.build().toArray();
  }

  /** Builds the order for an unordered queue; each element stays as briefly as possible. */
  private int[] anyOrder() {
    List<Effect> effects = new ArrayList<>();
    for (Element element : elements) {
      effects.add(new Effect(element.put, Math.min(element.putUntil, element.takeFrom)));
      if (element.taken()) {
        effects.add(new Effect(element.take, element.takeFrom));
      }
    }
    moments.forEach(empty -> effects.add(new Effect(empty.take, empty.takeFrom)));
    effects.sort(Comparator.comparingLong(Effect::moment));
    return effects.stream().mapToInt(Effect::place).toArray();
  }
}
