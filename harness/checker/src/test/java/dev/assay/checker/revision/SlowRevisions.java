package dev.assay.checker.revision;

import static dev.assay.checker.revision.ModelRevisions.field;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.history.Operations;
import dev.assay.checker.history.Values;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * The obvious checker. It gives each revision to the write that states it, or else tries every
 * write of unknown outcome and another user of the store. Then it executes the operations, and
 * compares each result and each message.
 */
final class SlowRevisions {
  private final List<Entry> history;
  private final List<OperationRecord> operations;
  private final ModelRevisions store = new ModelRevisions();
  private final long last;

  SlowRevisions(List<Entry> history) {
    this.history = history;
    this.operations = List.copyOf(Operations.ofClients(history));
    this.last = history.stream().mapToLong(SlowRevisions::shown).max().orElse(0);
  }

  boolean valid() {
    return explains(operations.stream().filter(it -> !it.failed()).toList());
  }

  /** Whether these operations can happen at the store's revision and the following ones. */
  private boolean explains(List<OperationRecord> left) {
    long now = store.revision();
    List<OperationRecord> writes = left.stream().filter(it -> !happens(it, now)).toList();
    if (writes.stream().anyMatch(it -> it.ok() && shown(it.lastEntry()) <= now)) {
      return false;
    }
    if (now >= last) {
      return history.stream().filter(SlowRevisions::isWatch).allMatch(this::isServed);
    }
    for (OperationRecord write : writes) {
      if (execute(write, now + 1)
          && explains(writes.stream().filter(it -> !it.equals(write)).toList())) {
        return true;
      }
      store.rewind(now);
    }
    store.skip();
    return explains(writes);
  }

  private boolean happens(OperationRecord operation, long now) {
    boolean possible = operation.ok() && execute(operation, now);
    store.rewind(now);
    return possible;
  }

  /** Whether the operation leaves the store at this revision, with its result and in its time. */
  private boolean execute(OperationRecord operation, long revision) {
    long before = store.revision();
    Map<String, Object> result = store.execute(operation.invoke(), 0, false);
    return result != null
        && store.revision() == revision
        && (!operation.ok() || sorted(result).equals(sorted(Values.map(operation.lastEntry()))))
        && history.stream().limit(operation.invokeIndex()).allMatch(line -> shown(line) <= before);
  }

  /** The order of a range's items does not matter. */
  private static Object sorted(Object value) {
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .collect(Collectors.toMap(Map.Entry::getKey, it -> sorted(it.getValue())));
    }
    if (!(value instanceof List<?> list)) {
      return value;
    }
    boolean items =
        list.stream()
            .allMatch(it ->
                it instanceof List<?> item && !item.isEmpty() && item.getFirst() instanceof String);
    return items
        ? list.stream().map(Object::toString).sorted().toList()
        : list.stream().map(SlowRevisions::sorted).toList();
  }

  /** The revision that the store must have reached before this line. */
  private static long shown(Entry line) {
    Map<?, ?> fields = Events.fields(line);
    if (fields.get("events") instanceof List<?> events) {
      return events.stream().mapToLong(SlowRevisions::revision).max().orElse(0);
    }
    Object revision = fields.get(line.type() == EntryType.OK ? "revision" : "created");
    return revision instanceof Long number ? number : 0;
  }

  private static long revision(Object event) {
    return (Long) ((List<?>) event).getLast();
  }

  private static boolean isWatch(Entry line) {
    return line.f().equals(RevisionChecker.REQUEST) && Values.map(line).containsKey("watch");
  }

  private boolean isServed(Entry request) {
    List<Map<?, ?>> messages = messages(request);
    long from = Values.number(request, "from");
    long created = created(messages).orElse(0);
    boolean known = from > 0 || created > 0;
    long start = from > 0 ? from : known ? created + 1 : oldestEvent(messages);
    boolean ended = false;
    Deque<List<List<?>>> due = new ArrayDeque<>();
    LongStream.rangeClosed(start, last)
        .mapToObj(revision -> store.events((String) field(request.value(), "prefix"), revision))
        .filter(events -> !events.isEmpty())
        .forEach(due::add);
    for (Map<?, ?> message : messages) {
      ended |= message.containsKey("cancelled") || message.containsKey("compacted");
      if (message.get("events") instanceof List<?> events) {
        for (int at = 0; at < events.size(); ) {
          List<List<?>> next = due.poll();
          if (ended
              || next == null
              || at + next.size() > events.size()
              || !events.subList(at, at + next.size()).equals(next)) {
            return false;
          }
          at += next.size();
        }
      } else if (message.get("progress") instanceof Long upTo) {
        if ((known && upTo + 1 < start)
            || (!due.isEmpty() && revision(due.getFirst().getFirst()) <= upTo)) {
          return false;
        }
      } else if (message.get("compacted") instanceof Long oldest && known && oldest <= start) {
        return false;
      }
    }
    return true;
  }

  private static long oldestEvent(List<Map<?, ?>> messages) {
    return messages.stream()
        .flatMap(it -> it.get("events") instanceof List<?> events ? events.stream() : Stream.of())
        .mapToLong(SlowRevisions::revision)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private static OptionalLong created(List<Map<?, ?>> messages) {
    return messages.stream()
        .filter(it -> it.containsKey("created"))
        .mapToLong(it -> (Long) field(it, "created"))
        .findFirst();
  }

  /** The watch's own messages, and the notices of its stream that it cannot have overtaken. */
  private List<Map<?, ?>> messages(Entry request) {
    Object id = field(request.value(), "watch");
    List<Map<?, ?>> messages = new ArrayList<>();
    int unanswered = 0;
    boolean open = false;
    for (Entry line : history.stream().filter(it -> it.actor().equals(request.actor())).toList()) {
      Map<?, ?> fields = Values.map(line);
      if (line.f().equals(RevisionChecker.REQUEST)) {
        unanswered += fields.containsKey("progress") && line.index() < request.index() ? 1 : 0;
        open = line.equals(request) || (open && !id.equals(fields.get("unwatch")));
      } else if (fields.containsKey("closed")) {
        unanswered = 0;
        open = false;
      } else if (id.equals(fields.get("watch"))) {
        messages.add(fields);
        open &= !fields.containsKey("cancelled") && !fields.containsKey("compacted");
      } else if (!fields.containsKey("watch")) {
        OptionalLong created = created(messages);
        long upTo = Values.number(line, "progress");
        boolean lower = created.orElse(0) > 0 && created.getAsLong() < upTo;
        if (open && created.isPresent() && (unanswered <= 0 || lower)) {
          messages.add(fields);
        }
        unanswered--;
      }
    }
    return messages;
  }
}
