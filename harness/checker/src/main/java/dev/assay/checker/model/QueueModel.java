package dev.assay.checker.model;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryJson;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Words;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An initially empty queue with {@code enqueue} (argument: the element), {@code dequeue} (result:
 * the element, or nil if empty) and {@code drain} (see {@link Dequeues}). An indeterminate dequeue
 * takes an unknown element. A dequeue takes the oldest element if {@code fifo}, otherwise any.
 */
public record QueueModel(boolean fifo) implements Model<QueueModel.State, QueueModel.Call> {
  private static final State EMPTY = new State(List.of(), 0);

  /**
   * The queue's contents.
   *
   * @param elements oldest first; sorted if the queue is unordered
   * @param doubtful how many more elements indeterminate dequeues may take at any time; which ones
   *     does not matter until the queue is found empty
   */
  public record State(List<Object> elements, int doubtful) {
    public State {
      elements = List.copyOf(elements);
    }
  }

  public sealed interface Call {
    record Enqueue(Object element) implements Call {}

    record Dequeue(Object element) implements Call {}

    /** A dequeue of an unknown element. */
    record DequeueAny() implements Call {}

    /** A dequeue that found the queue empty. */
    record Empty() implements Call {}
  }

  @Override
  public State initial() {
    return EMPTY;
  }

  @Override
  public List<OperationRecord> expand(List<OperationRecord> recorded) {
    return Dequeues.of(recorded);
  }

  @Override
  public @Nullable Call interpret(OperationRecord operation) {
    if (operation.failed()) {
      return null;
    }
    Entry invoke = operation.invoke();
    return switch (invoke.f()) {
      case "enqueue" -> enqueue(invoke);
      case "dequeue" -> dequeue(operation);
      default -> throw HistoryException.unknown(invoke, "a queue supports enqueue, dequeue, drain");
    };
  }

  private static Call enqueue(Entry invoke) {
    if (invoke.value() == Nil.NIL) {
      throw HistoryException.at(invoke, "nil cannot be enqueued: it denotes an empty queue");
    }
    return new Call.Enqueue(required(invoke));
  }

  private @Nullable Call dequeue(OperationRecord operation) {
    if (!operation.ok()) {
      return new Call.DequeueAny();
    }
    Object element = required(operation.lastEntry());
    return element == Nil.NIL ? new Call.Empty() : new Call.Dequeue(element);
  }

  private static Object required(Entry entry) {
    Object value = entry.value();
    if (value == null) {
      throw HistoryException.at(entry, "%s has no value", entry.f());
    }
    return value;
  }

  @Override
  public @Nullable State step(State state, Call call) {
    List<Object> elements = state.elements();
    return switch (call) {
      case Call.Enqueue(Object element) -> with(state, element);
      case Call.Dequeue(Object element) -> without(state, element);
      case Call.DequeueAny() ->
          !fifo
              ? new State(elements, state.doubtful() + 1)
              : elements.isEmpty() ? state : new State(elements.subList(1, elements.size()), 0);
      case Call.Empty() ->
          elements.isEmpty()
              ? state
              : elements.size() > state.doubtful()
                  ? null
                  : new State(List.of(), state.doubtful() - elements.size());
    };
  }

  private State with(State state, Object element) {
    List<Object> after = new ArrayList<>(state.elements());
    after.add(element);
    if (!fifo) {
      after.sort(Comparator.comparing(EntryJson::valueText));
    }
    return new State(after, state.doubtful());
  }

  private @Nullable State without(State state, Object element) {
    int at = state.elements().indexOf(element);
    if (at < 0 || (fifo && at > 0)) {
      return null;
    }
    List<Object> after = new ArrayList<>(state.elements());
    after.remove(at);
    return new State(after, state.doubtful());
  }

  @Override
  public Walk<Call> walk() {
    return fifo ? new FifoWalk() : Model.super.walk();
  }

  /** A walk that mutates one queue in place. */
  private static final class FifoWalk implements Walk<Call> {
    private final Deque<Object> queue = new ArrayDeque<>();
    private final Backlog<Runnable> backlog = new Backlog<>();

    @Override
    public boolean step(Call call) {
      Object first = queue.peek();
      return switch (call) {
        case Call.Enqueue(Object element) -> {
          backlog.push(queue::removeLast);
          yield queue.add(element);
        }
        case Call.Dequeue(Object element) -> element.equals(first) && remove(element);
        case Call.DequeueAny() -> first == null ? stay() : remove(first);
        case Call.Empty() -> first == null && stay();
      };
    }

    private boolean remove(Object first) {
      queue.remove();
      backlog.push(() -> queue.addFirst(first));
      return true;
    }

    private boolean stay() {
      backlog.push(() -> {});
      return true;
    }

    @Override
    public boolean back() {
      Runnable last = backlog.pop();
      if (last != null) {
        last.run();
      }
      return last != null;
    }
  }

  @Override
  public boolean readOnly(Call call) {
    return fifo && call instanceof Call.Empty;
  }

  @Override
  public long stateBytes(State state) {
    return 88 + 8L * state.elements().size();
  }

  @Override
  public String describe(Call call) {
    return switch (call) {
      case Call.Enqueue(Object element) -> "enqueue of " + Words.value(element);
      case Call.Dequeue(Object element) -> "dequeue of " + Words.value(element);
      case Call.DequeueAny() -> "dequeue of an unknown element";
      case Call.Empty() -> "dequeue that found nothing";
    };
  }

  @Override
  public String describeState(State state) {
    String elements = Words.value(state.elements());
    return state.doubtful() == 0
        ? elements
        : "%s, with up to %d of these elements dequeued".formatted(elements, state.doubtful());
  }
}
