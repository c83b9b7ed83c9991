package dev.assay.checker.revision;

import static dev.assay.checker.revision.ModelRevisions.field;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A correct watch stream. Like etcd's, it may ignore a request for progress, and the answers to
 * other requests may overtake events and notices. Some creations state no revision.
 */
final class ModelStream {
  private final ModelRevisions store;
  private final RandomGenerator random;
  private final Deque<Map<String, ?>> requests = new ArrayDeque<>();
  private final Deque<Map<String, ?>> answers = new ArrayDeque<>();
  private final Deque<Map<String, ?>> data = new ArrayDeque<>();
  private final Map<Long, Position> open = new TreeMap<>();
  private final Set<Object> announced = new HashSet<>();

  private record Position(String prefix, long next) {}

  ModelStream(ModelRevisions store, RandomGenerator random) {
    this.store = store;
    this.random = random;
  }

  void send(Map<String, ?> request) {
    requests.add(request);
  }

  /** Lets the server handle a request, and bring some watches forward. */
  void serve(long oldest) {
    Map<String, ?> request = requests.poll();
    if (request != null) {
      handle(request);
    }
    for (Map.Entry<Long, Position> watch : new TreeMap<>(open).entrySet()) {
      if (random.nextInt(3) > 0) {
        advance(watch.getKey(), watch.getValue(), oldest);
      }
    }
  }

  private void handle(Map<String, ?> request) {
    long now = store.revision();
    if (request.get("watch") instanceof Long id) {
      long from = (Long) field(request, "from");
      open.put(id, new Position((String) field(request, "prefix"), from == 0 ? now + 1 : from));
      answers.add(Map.of("watch", id, "created", random.nextInt(10) == 0 ? 0 : now));
    } else if (request.get("unwatch") instanceof Long id) {
      if (open.remove(id) != null) {
        data.add(Map.of("watch", id, "cancelled", true));
      }
    } else if (open.values().stream().allMatch(it -> it.next == now + 1) && random.nextInt(5) > 0) {
      data.add(Map.of("progress", now));
    }
  }

  private void advance(long id, Position position, long oldest) {
    if (position.next < oldest) {
      open.remove(id);
      data.add(Map.of("watch", id, "compacted", oldest));
      return;
    }
    List<List<?>> events = new ArrayList<>();
    long next = position.next;
    while (next <= store.revision() && random.nextInt(6) > 0) {
      events.addAll(store.events(position.prefix, next++));
    }
    open.put(id, new Position(position.prefix, next));
    if (!events.isEmpty()) {
      data.add(Map.of("watch", id, "events", events));
    } else if (next <= store.revision() + 1 && random.nextInt(8) == 0) {
      data.add(Map.of("watch", id, "progress", next - 1));
    }
  }

  /** The next message that reaches the client, if any. */
  @Nullable Map<String, ?> receive() {
    Map<String, ?> first = data.peek();
    boolean ready =
        first != null && (!first.containsKey("watch") || announced.contains(first.get("watch")));
    if (answers.isEmpty() || (ready && random.nextBoolean())) {
      return data.poll();
    }
    announced.add(field(answers.getFirst(), "watch"));
    return answers.remove();
  }
}
