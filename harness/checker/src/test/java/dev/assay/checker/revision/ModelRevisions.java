package dev.assay.checker.revision;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Nil;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A sequential store with revisions, which keeps a copy of all keys for each of them. */
final class ModelRevisions {
  /** By revision: each present key's item. Revision 0 is empty. */
  private final List<SortedMap<String, List<?>>> states = new ArrayList<>(List.of(new TreeMap<>()));

  /** By revision: the keys of the steps that made it, in their order. */
  private final Map<Long, List<String>> stepKeys = new TreeMap<>();

  static Object field(@Nullable Object map, String name) {
    return Objects.requireNonNull(((Map<?, ?>) Objects.requireNonNull(map)).get(name), name);
  }

  long revision() {
    return states.size() - 1L;
  }

  /** Another user of the store takes a revision. */
  void skip() {
    states.add(states.getLast());
  }

  void rewind(long revision) {
    states.subList((int) revision + 1, states.size()).clear();
  }

  /** The events of one revision, in the order of its steps. */
  List<List<?>> events(String prefix, long revision) {
    SortedMap<String, List<?>> now = states.get((int) revision);
    SortedMap<String, List<?>> events = new TreeMap<>(now);
    events.values().removeIf(item -> !item.getLast().equals(revision));
    states.get((int) revision - 1).keySet().stream()
        .filter(key -> !now.containsKey(key))
        .forEach(key -> events.put(key, List.of(key, Nil.NIL, revision)));
    List<String> order = stepKeys.getOrDefault(revision, List.of());
    return items(events, prefix).stream()
        .sorted(Comparator.comparingInt(item -> order.indexOf(item.getFirst().toString())))
        .toList();
  }

  private static List<List<?>> items(SortedMap<String, List<?>> state, String prefix) {
    return state.values().stream()
        .filter(it -> it.getFirst().toString().startsWith(prefix))
        .toList();
  }

  /**
   * The fields of the result; null if the operation reads a revision that is below {@code oldest}
   * or in the future. With {@code wrongly}, a transaction takes the other branch.
   */
  @Nullable Map<String, Object> execute(Entry call, long oldest, boolean wrongly) {
    String key = String.valueOf(call.key());
    Object asked = call.value();
    List<?> item = states.getLast().getOrDefault(key, List.of(0L));
    boolean conditional = call.f().equals("txn-if");
    boolean succeeded = conditional && item.getLast().equals(field(asked, "modified")) != wrongly;
    List<?> steps =
        switch (call.f()) {
          case "put" -> List.of(List.of("put", key, field(asked, "value")));
          case "delete" -> List.of(List.of("delete", key));
          case "get" -> List.of(List.of("range", key, 0L));
          case "range" -> List.of(List.of("range", field(asked, "prefix"), field(asked, "at")));
          default -> (List<?>) field(asked, succeeded ? "then" : "else");
        };
    List<Object> results = run(steps, oldest);
    if (results == null) {
      return null;
    }
    Map<String, Object> result = new TreeMap<>(Map.of("revision", revision()));
    if (conditional) {
      result.putAll(Map.of("succeeded", succeeded, "results", results));
    } else if (!call.f().equals("put")) {
      result.put(call.f().equals("delete") ? "deleted" : "items", results.getFirst());
    }
    return result;
  }

  private @Nullable List<Object> run(List<?> steps, long oldest) {
    SortedMap<String, List<?>> next = new TreeMap<>(states.getLast());
    List<Object> results = new ArrayList<>();
    List<String> written = new ArrayList<>();
    for (Object each : steps) {
      List<?> step = (List<?>) each;
      String key = step.get(1).toString();
      if (!step.getFirst().equals("range")) {
        written.add(key);
      }
      if (step.getFirst().equals("put")) {
        next.put(key, List.of(key, step.getLast(), revision() + 1));
        results.add(Nil.NIL);
      } else if (step.getFirst().equals("delete")) {
        results.add(next.remove(key) != null);
      } else {
        long at = (Long) step.getLast();
        if (at > revision() || (at > 0 && at < oldest)) {
          return null;
        }
        results.add(items(at == 0 ? next : states.get((int) at), key));
      }
    }
    if (!next.equals(states.getLast())) {
      states.add(next);
      stepKeys.put(revision(), written);
    }
    return results;
  }
}
