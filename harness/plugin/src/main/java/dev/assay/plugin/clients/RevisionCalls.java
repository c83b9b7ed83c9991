package dev.assay.plugin.clients;

import dev.assay.checker.history.Nil;
import dev.assay.core.machine.Machine;
import dev.assay.core.run.HistoryValues;
import dev.assay.core.spi.Operation;
import dev.assay.plugin.NotDoneException;
import dev.assay.plugin.OperationClient;
import dev.assay.plugin.ProgramClient;
import dev.assay.plugin.program.Answers;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The calls of the workload {@code revisions}, as in docs/reference/revisions.md. The client sees
 * each key with the run's prefix, and the history without it.
 */
final class RevisionCalls implements WorkloadCalls {
  private static final Duration REPLAY_PAUSE = Duration.ofMillis(20);
  private static final long REPLAY_NANOS = 3_000_000_000L;
  private static final long REPLAYED_REVISIONS = 1_000;
  private static final long REPLAY_BATCH = 16;

  private final String scope;
  private long replays;

  RevisionCalls(String scope) {
    this.scope = scope + "-";
  }

  @Override
  public Set<String> refusals() {
    return Set.of("compacted");
  }

  @Override
  public void probe(OperationClient client) throws Exception {
    var _ = range(client, SET_UP, 0L);
  }

  @Override
  public @Nullable Object execute(OperationClient client, Operation operation) throws Exception {
    Map<String, Object> fields = new LinkedHashMap<>();
    if (operation.value() instanceof Map<?, ?> asked) {
      asked.forEach((name, value) -> fields.put(name.toString(), value));
    }
    String key = Objects.toString(fields.get("prefix"), Objects.toString(operation.key(), ""));
    switch (operation.f()) {
      case "put" -> fields.putAll(revision(ask(client, "put", key, Map.copyOf(fields))));
      case "delete" -> {
        Object answer = ask(client, "delete", key, null);
        fields.putAll(revision(answer));
        fields.put("deleted", field(Boolean.class, answer, "deleted"));
      }
      case "get", "range" -> fields.putAll(range(client, key, fields.getOrDefault("at", 0L)));
      case "txn-if" -> fields.putAll(transaction(client, key, fields));
      case "replay" -> fields.putAll(replay(client));
      case "messages" -> {
        return messages(client, operation.value());
      }
      case "watch" -> watch(client, key, fields);
      default -> {
        var _ = ask(client, operation.f(), "", operation.value());
        return null;
      }
    }
    return fields;
  }

  private Object ask(OperationClient client, String f, String key, @Nullable Object value)
      throws Exception {
    Object sorted = value instanceof Map<?, ?> map ? new TreeMap<>(map) : value;
    return HistoryValues.plain(
        client instanceof ProgramClient program
            ? program.callForAnyValue(f, scope + key, sorted)
            : client.call(f, scope + key, sorted));
  }

  private Map<String, Object> range(OperationClient client, String prefix, Object at)
      throws Exception {
    Object answer = ask(client, "range", prefix, at);
    Map<String, Object> result = revision(answer);
    result.put("items", items(field(List.class, answer, "items")));
    return result;
  }

  private Map<String, Object> transaction(
      OperationClient client, String key, Map<String, Object> asked) throws Exception {
    Map<String, Object> sent = new TreeMap<>(asked);
    sent.replaceAll((_, value) -> value instanceof List<?> steps ? scoped(steps) : value);
    Object answer = ask(client, "txn-if", key, sent);
    boolean succeeded = field(Boolean.class, answer, "succeeded");
    List<?> steps = field(List.class, asked, succeeded ? "then" : "else");
    List<?> results = field(List.class, answer, "results");
    if (results.size() != steps.size()) {
      throw Answers.wrong("one result for each step", answer);
    }
    List<Object> checked = new ArrayList<>();
    for (int at = 0; at < steps.size(); at++) {
      Object result = results.get(at);
      checked.add(
          switch (((List<?>) steps.get(at)).getFirst().toString()) {
            case "delete" -> as(Boolean.class, result, "true or false for a delete");
            case "range" -> items(as(List.class, result, "a list for a range"));
            default -> Nil.NIL;
          });
    }
    Map<String, Object> result = revision(answer);
    result.put("succeeded", succeeded);
    result.put("results", checked);
    return result;
  }

  private List<List<Object>> scoped(List<?> steps) {
    List<List<Object>> all = new ArrayList<>();
    for (Object each : steps) {
      List<Object> step = new ArrayList<>((List<?>) each);
      step.set(1, scope + step.get(1));
      all.add(step);
    }
    return all;
  }

  private void watch(OperationClient client, String prefix, Map<String, Object> fields)
      throws Exception {
    Map<String, Object> request = new TreeMap<>(fields);
    request.remove("prefix");
    var _ = ask(client, "watch", prefix, request);
  }

  private List<Map<String, Object>> messages(OperationClient client, @Nullable Object most)
      throws Exception {
    List<Map<String, Object>> messages = new ArrayList<>();
    for (Object each : as(List.class, ask(client, "messages", "", most), "a list of messages")) {
      Map<String, Object> message = new LinkedHashMap<>();
      Map<?, ?> sent = as(Map.class, each, "a message");
      for (String name : List.of("watch", "created", "progress", "compacted")) {
        if (sent.containsKey(name)) {
          message.put(name, field(Long.class, sent, name));
        }
      }
      if (sent.containsKey("events")) {
        message.put("events", items(field(List.class, sent, "events")));
      }
      Stream.of("cancelled", "closed")
          .filter(it -> sent.containsKey(it) && !Boolean.FALSE.equals(sent.get(it)))
          .forEach(it -> message.put(it, true));
      boolean named = message.containsKey("watch");
      boolean whole = message.containsKey("closed") || (!named && message.containsKey("progress"));
      if (message.size() != (whole ? 1 : 2) || named == whole) {
        throw Answers.wrong("one of the messages of docs/reference/revisions.md", each);
      }
      messages.add(message);
    }
    return messages;
  }

  /** Watches from an old revision, or else from the oldest, until the newest put has arrived. */
  private Map<String, Object> replay(OperationClient client) throws Exception {
    long newest = 0;
    for (Object item : field(List.class, range(client, "", 0L), "items")) {
      newest = Math.max(newest, (Long) ((List<?>) item).getLast());
    }
    Machine machine = Machine.current();
    long deadline = machine.nanos() + REPLAY_NANOS;
    List<Object> got = new ArrayList<>();
    Map<String, Object> watch = startReplay(client, Math.max(1, newest - REPLAYED_REVISIONS));
    for (long reached = 0; reached < newest; ) {
      if (machine.nanos() > deadline) {
        var _ = ask(client, "unwatch", "", replays);
        throw new NotDoneException("the watch did not reach revision " + newest, false);
      }
      for (Map<String, Object> message : replayed(client)) {
        got.add(message);
        if (message.get("compacted") instanceof Long oldest) {
          got.clear();
          reached = oldest - 1;
          watch = startReplay(client, oldest);
        } else if (message.get("events") instanceof List<?> events && !events.isEmpty()) {
          reached = Math.max(reached, (Long) ((List<?>) events.getLast()).getLast());
        }
      }
    }
    watch.put("messages", got);
    return watch;
  }

  /** The next messages of the current replay. It pauses unless more are waiting. */
  private List<Map<String, Object>> replayed(OperationClient client) throws Exception {
    List<Map<String, Object>> all = messages(client, REPLAY_BATCH);
    List<Map<String, Object>> own =
        all.stream().filter(it -> Long.valueOf(replays).equals(it.get("watch"))).toList();
    if (all.stream().anyMatch(it -> it.containsKey("closed"))
        || own.stream().anyMatch(it -> it.containsKey("cancelled"))) {
      throw new NotDoneException("the watch ended early", false);
    }
    if (all.size() < REPLAY_BATCH) {
      Machine.current().sleep(REPLAY_PAUSE);
    }
    return own;
  }

  private Map<String, Object> startReplay(OperationClient client, long from) throws Exception {
    Map<String, Object> watch =
        new TreeMap<>(Map.of("watch", ++replays, "prefix", "", "from", from, "notify", false));
    watch(client, "", watch);
    return watch;
  }

  /** A key without the run's prefix is marked, so that the checker reports it. */
  private List<Object> items(List<?> items) throws IOException {
    List<Object> all = new ArrayList<>();
    for (Object each : items) {
      if (!(Answers.plain(each) instanceof List<?> item
          && item.size() == 3
          && item.getFirst() instanceof String key
          && item.getLast() instanceof Long revision)) {
        throw Answers.wrong("[key, value, revision]", each);
      }
      Object value = ((List<?>) each).get(1) == Nil.NIL ? Nil.NIL : item.get(1);
      all.add(
          List.of(
              key.startsWith(scope) ? key.substring(scope.length()) : "?" + key, value, revision));
    }
    return all;
  }

  private static Map<String, Object> revision(Object answer) throws IOException {
    return new LinkedHashMap<>(Map.of("revision", field(Long.class, answer, "revision")));
  }

  private static <T> T field(Class<T> type, Object answer, String name) throws IOException {
    Object value = as(Map.class, answer, "an object").get(name);
    Object plain = type == Long.class ? Answers.plain(value) : value;
    if (plain == null || !type.isInstance(plain)) {
      throw Answers.wrong("an object with a valid field " + name, answer);
    }
    return type.cast(plain);
  }

  private static <T> T as(Class<T> type, @Nullable Object answer, String expected)
      throws IOException {
    if (answer == null || !type.isInstance(answer)) {
      throw Answers.wrong(expected, answer);
    }
    return type.cast(answer);
  }
}
