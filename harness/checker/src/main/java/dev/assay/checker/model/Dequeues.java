package dev.assay.checker.model;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.Nil;
import dev.assay.checker.history.OperationRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites the other ways of polling a queue as plain dequeues:
 *
 * <ul>
 *   <li>A dequeue or drain that failed with the error or value {@code empty} or {@code exhausted}
 *       found the queue empty, like a dequeue of nil. Any other failure is ignored.
 *   <li>So did a successful dequeue of such a word, unless that word was enqueued.
 *   <li>A successful {@code drain} is one dequeue for each element of its value and one that found
 *       the queue empty, all within its interval. A drain of unknown outcome cannot be checked.
 * </ul>
 */
public final class Dequeues {
  private static final String DEQUEUE = "dequeue";
  private static final String DRAIN = "drain";
  private static final Set<String> EMPTY = Set.of("empty", "exhausted", ":empty", ":exhausted");

  private Dequeues() {}

  /** The operations with plain dequeues only; the same list if nothing changes. */
  public static List<OperationRecord> of(List<OperationRecord> recorded) {
    Set<Object> markers = new HashSet<>(EMPTY);
    recorded.stream()
        .filter(each -> each.f().equals("enqueue"))
        .forEach(each -> markers.remove(each.invoke().value()));
    if (recorded.stream().noneMatch(each -> foundEmpty(each, markers) || each.f().equals(DRAIN))) {
      return recorded;
    }
    List<OperationRecord> operations = new ArrayList<>(recorded.size());
    for (OperationRecord operation : recorded) {
      if (foundEmpty(operation, markers)) {
        operations.add(dequeue(operation, Nil.NIL));
      } else if (operation.f().equals(DRAIN)) {
        drain(operation, operations);
      } else {
        operations.add(operation);
      }
    }
    return operations;
  }

  /** Whether this entry completes a poll that failed because the queue was empty. */
  public static boolean isEmptyPoll(Entry entry) {
    Object why = entry.error() != null ? entry.error() : entry.value();
    return entry.type() == EntryType.FAIL && isPoll(entry) && isEmptyWord(why);
  }

  /** For {@code --failed-ops drop}: an empty poll becomes a failure without a reason. */
  public static Entry ignoringEmpty(Entry entry) {
    return isEmptyPoll(entry) ? entry.withError(null).withValue(null) : entry;
  }

  private static boolean isPoll(Entry entry) {
    return entry.f().equals(DEQUEUE) || entry.f().equals(DRAIN);
  }

  private static boolean isEmptyWord(@Nullable Object value) {
    return value instanceof String word && EMPTY.contains(word);
  }

  private static boolean foundEmpty(OperationRecord operation, Set<Object> markers) {
    Entry done = operation.completion();
    if (done == null || done.type() != EntryType.OK) {
      return done != null && isEmptyPoll(done);
    }
    return done.f().equals(DRAIN)
        ? done.value() == Nil.NIL || isEmptyWord(done.value())
        : done.f().equals(DEQUEUE) && markers.contains(done.value());
  }

  private static void drain(OperationRecord drain, List<OperationRecord> operations) {
    Entry completion = drain.lastEntry();
    if (drain.failed()) {
      return;
    }
    if (!drain.ok()) {
      throw HistoryException.at(
          drain.invoke(),
          "this model needs to know which elements a drain removed, but the outcome of this drain"
              + " is unknown; try --model total-queue");
    }
    if (!(completion.value() instanceof List<?> elements)) {
      throw HistoryException.at(
          completion,
          "the value of a drain must be the list of dequeued elements, not %s",
          completion.value());
    }
    elements.forEach(
        element -> operations.add(dequeue(drain, element == null ? Nil.NIL : element)));
    operations.add(dequeue(drain, Nil.NIL));
  }

  /** A successful dequeue of the element, with the interval of this operation. */
  private static OperationRecord dequeue(OperationRecord operation, Object element) {
    Entry done = operation.lastEntry().withType(EntryType.OK).withF(DEQUEUE).withValue(element);
    return new OperationRecord(operation.invoke().withF(DEQUEUE), done.withError(null));
  }
}
