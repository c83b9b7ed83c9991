package dev.assay.generate;

import dev.assay.checker.history.Nil;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Keys that sessions read and write in bursts, while moving between nodes that lag behind each
 * other. A session never goes back in time: its node has seen at least as much as it has.
 */
final class SessionService extends Store {
  private static final int MOST_REQUESTS = 6;
  private static final double WRITES = 0.45;
  private static final double READS = 0.45;
  private static final double MOVES = 0.3;
  private static final int MOST_BEHIND = 30;

  private final Map<Integer, Client> clients = new HashMap<>();

  /** The versions of each key that a node may still return, by position among all writes. */
  private final Map<String, NavigableMap<Long, Shown>> versions = new HashMap<>();

  /** The position up to which each node has applied the writes. */
  private final Map<String, Long> applied = new HashMap<>();

  private long writes;
  private long nextValue;
  private long nextKey;

  SessionService(Setup setup) {
    super(setup);
    this.nextKey = keys;
  }

  private record Shown(long value, long version) {}

  /** A session's node, and the latest position that the session has seen. */
  private static final class Client {
    private String node;
    private long seen;

    private Client(String node) {
      this.node = node;
    }
  }

  @Override
  public void begin(Script script) {
    List<Object> creations = new ArrayList<>();
    for (int number = 0; number < keys; number++) {
      creations.add(write("k" + number));
    }
    int process = script.process();
    script.run(process, Request.change("init", creations));
    script.run(process, burst(write("k0"), read("k0"), List.of("sync"), write("k0"), read("k0")));
  }

  @Override
  public void finish(Script script) {
    List<Object> reads = new ArrayList<>(List.of(List.of("sync")));
    IntStream.range(0, keys).forEach(number -> reads.add(read("k" + number)));
    script.ask(script.observers(), 1, _ -> new Request("burst", null, reads, false));
  }

  private static Request burst(List<?>... requests) {
    return Request.change("burst", List.of(requests));
  }

  private List<Object> write(String key) {
    return List.of("w", key, nextValue++);
  }

  private static List<Object> read(String key) {
    return List.of("r", key);
  }

  private String any() {
    return "k" + random.nextInt(keys);
  }

  @Override
  public Request draw(int process) {
    int size = 1 + random.nextInt(MOST_REQUESTS);
    int move = random.nextDouble() < MOVES ? random.nextInt(size) : -1;
    List<Object> burst = new ArrayList<>();
    boolean changes = false;
    for (int at = 0; at < size; at++) {
      double kind = random.nextDouble();
      if (at == move) {
        burst.add(List.of("move", sessions.nodes.get(random.nextInt(sessions.nodes.size()))));
      } else if (kind < WRITES) {
        burst.add(write(any()));
        changes = true;
      } else {
        burst.add(kind < WRITES + READS ? read(any()) : List.of("sync"));
      }
    }
    return new Request("burst", null, burst, changes);
  }

  @Override
  public Answer perform(int process, Request request) {
    String node = String.valueOf(sessions.node(process));
    Client client = clients.computeIfAbsent(process, _ -> new Client(node));
    List<Object> answers = new ArrayList<>();
    if (request.value() instanceof List<?> requests) {
      requests.forEach(each -> answers.add(answer(client, (List<?>) each)));
    }
    return Answer.ok(answers);
  }

  private List<Object> answer(Client client, List<?> asked) {
    List<Object> answer = new ArrayList<>(asked);
    switch (String.valueOf(asked.getFirst())) {
      case "w" -> {
        long version = commit(String.valueOf(asked.get(1)), (Long) asked.get(2));
        client.seen = writes;
        answer.addAll(List.of("ok", version));
      }
      case "r" -> {
        client.seen = catchUp(client.node, client.seen);
        Map.Entry<Long, Shown> there =
            versions(String.valueOf(asked.get(1))).floorEntry(client.seen);
        Shown shown = there == null ? null : there.getValue();
        answer.add(shown == null ? Nil.NIL : (Object) shown.value());
        answer.addAll(List.of("ok", shown == null ? -1L : shown.version()));
      }
      case "move" -> {
        client.node = String.valueOf(asked.get(1));
        answer.add("ok");
      }
      default -> {
        client.seen = writes;
        answer.add("ok");
      }
    }
    return answer;
  }

  private NavigableMap<Long, Shown> versions(String key) {
    return versions.computeIfAbsent(key, _ -> new TreeMap<>());
  }

  /** Writes a key and returns its version, from 0. */
  private long commit(String key, long value) {
    NavigableMap<Long, Shown> own = versions(key);
    long version = own.isEmpty() ? 0 : own.lastEntry().getValue().version() + 1;
    own.put(++writes, new Shown(value, version));
    Long oldest = own.floorKey(writes - MOST_BEHIND);
    own.headMap(oldest == null ? 0 : oldest).clear();
    return version;
  }

  /** Advances a node by a random amount, and at least to this position; returns its position. */
  private long catchUp(String node, long atLeast) {
    long from = Math.max(applied.getOrDefault(node, 0L), writes - MOST_BEHIND);
    long to = Math.min(writes, Math.max(from + random.nextLong(MOST_BEHIND / 2), atLeast));
    applied.put(node, to);
    return to;
  }

  @Override
  public void ended(int process) {
    clients.remove(process);
  }

  /** Each plant uses its own key. */
  @Override
  public List<Plant> plants() {
    return List.of(
        Plant.of("diverged", "one version has two values", this::diverged),
        Plant.of("repeated", "one write appears as two versions", this::repeated),
        Plant.of("reordered", "a session's writes take effect in reverse order", this::reordered),
        new Plant(
            "read-ahead",
            "reordered",
            "a read shows a write that its session sends later",
            this::readAhead),
        Plant.of("went-back", "a session sees an older version than before", this::wentBack),
        new Plant(
            "written-in-the-past",
            "went-back",
            "a session sees a version, and its next write gets a lower version",
            this::writtenInThePast),
        Plant.of("lost-own-write", "a session does not see its own write", this::lostOwnWrite),
        Plant.of("phantom", "a session reads a value that no client wrote", this::phantom));
  }

  /** A key, its first value, and the process that created it. */
  private record Fresh(String key, long value, int process) {
    List<Object> shows(long shown, long version) {
      return List.of("r", key, shown, "ok", version);
    }
  }

  private Fresh fresh(Script script) {
    String key = "k" + nextKey++;
    List<Object> write = write(key);
    int process = script.process();
    script.record(
        process, Request.change("init", List.of(write)), Answer.ok(List.of(written(write, 0))));
    return new Fresh(key, (Long) write.get(2), process);
  }

  private static List<Object> written(List<Object> write, long version) {
    List<Object> answer = new ArrayList<>(write);
    answer.addAll(List.of("ok", version));
    return answer;
  }

  private static void wrote(Script script, int process, List<Object> write, long version) {
    script.record(process, burst(write), Answer.ok(List.of(written(write, version))));
  }

  private static void saw(Script script, int process, Fresh key, long value, long version) {
    script.record(process, burst(read(key.key())), Answer.ok(List.of(key.shows(value, version))));
  }

  private static void shows(Script script, int process, Fresh key, long value, long version) {
    script.fake(process, burst(read(key.key())), Answer.ok(List.of(key.shows(value, version))));
  }

  private void diverged(Script script) {
    Fresh key = fresh(script);
    wrote(script, key.process(), write(key.key()), 1);
    List<Object> other = write(key.key());
    script.fake(script.process(), burst(other), Answer.ok(List.of(written(other, 1))));
  }

  private void repeated(Script script) {
    Fresh key = fresh(script);
    List<Object> write = write(key.key());
    wrote(script, key.process(), write, 1);
    shows(script, script.process(), key, (Long) write.get(2), 2);
  }

  /** The first write loses its connection and becomes visible after the second completes. */
  private void reordered(Script script) {
    Fresh key = fresh(script);
    List<Object> first = write(key.key());
    List<Object> second = write(key.key());
    List<Object> unknown = new ArrayList<>(first);
    unknown.addAll(List.of("info", -1L));
    script.record(
        key.process(), burst(first, second), Answer.ok(List.of(unknown, written(second, 1))));
    shows(script, script.process(), key, (Long) first.get(2), 2);
  }

  private void readAhead(Script script) {
    Fresh key = fresh(script);
    List<Object> write = write(key.key());
    script.fake(
        key.process(),
        burst(read(key.key()), write),
        Answer.ok(List.of(key.shows((Long) write.get(2), 1), written(write, 1))));
  }

  private void wentBack(Script script) {
    Fresh key = fresh(script);
    List<Object> write = write(key.key());
    wrote(script, key.process(), write, 1);
    int reader = script.process();
    saw(script, reader, key, (Long) write.get(2), 1);
    shows(script, reader, key, key.value(), 0);
  }

  private void writtenInThePast(Script script) {
    Fresh key = fresh(script);
    int other = script.process();
    List<Object> late = write(key.key());
    wrote(script, key.process(), late, 2);
    saw(script, other, key, (Long) late.get(2), 2);
    List<Object> write = write(key.key());
    script.fake(other, burst(write), Answer.ok(List.of(written(write, 1))));
  }

  private void lostOwnWrite(Script script) {
    Fresh key = fresh(script);
    wrote(script, key.process(), write(key.key()), 1);
    shows(script, key.process(), key, key.value(), 0);
  }

  private void phantom(Script script) {
    Fresh key = fresh(script);
    List<Object> never = write(key.key());
    shows(script, script.process(), key, (Long) never.get(2), 1);
  }
}
