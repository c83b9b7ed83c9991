package dev.assay.generate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Gatherers;

/** Kafka-style logs. A new consumer starts at the committed positions, as in Maelstrom. */
final class KafkaService extends Store {
  private static final List<Object> POLL = List.of("poll");

  /** For each key its [offset, message] pairs. Every second offset is a gap. */
  private final Map<String, List<List<Object>>> logs = new TreeMap<>();

  /** How many messages of each key a process has consumed. */
  private final Map<Integer, Map<String, Integer>> positions = new HashMap<>();

  /** How many messages of each key plain polls, which always end ok, have consumed. */
  private final Map<String, Integer> committed = new HashMap<>();

  private long fresh;

  KafkaService(Setup setup) {
    super(setup);
  }

  @Override
  public void begin(Script script) {
    script.run("send", List.of(send()));
  }

  @Override
  public Request draw(int process) {
    return switch (random.nextInt(4)) {
      case 0, 1 -> Request.read("poll", null, List.of(POLL));
      case 2 -> Request.change("txn", List.of(POLL, send(), send()));
      default -> Request.change("send", List.of(send()));
    };
  }

  private List<Object> send() {
    return List.of("send", "k" + random.nextInt(keys), ++fresh);
  }

  @Override
  public Answer perform(int process, Request request) {
    List<Object> done = new ArrayList<>();
    for (Object each : request.value() instanceof List<?> steps ? steps : List.of()) {
      List<?> step = (List<?>) each;
      done.add(POLL.equals(step) ? poll(process, request.f().equals("poll")) : append(step));
    }
    return Answer.ok(done);
  }

  private List<Object> append(List<?> send) {
    List<List<Object>> log = logs.computeIfAbsent(send.get(1).toString(), _ -> new ArrayList<>());
    log.add(List.of(2L * log.size(), send.get(2)));
    return List.of("send", send.get(1), log.getLast());
  }

  private List<Object> poll(int process, boolean commits) {
    Map<String, Integer> at = positions.computeIfAbsent(process, _ -> new HashMap<>(committed));
    Map<String, Object> polled = new TreeMap<>();
    logs.forEach((key, log) -> {
      if (at.getOrDefault(key, 0) < log.size()) {
        polled.put(key, List.copyOf(log.subList(at.getOrDefault(key, 0), log.size())));
        at.put(key, log.size());
      }
    });
    committed.putAll(commits ? at : Map.of());
    return List.of("poll", polled);
  }

  @Override
  public void finish(Script script) {
    script.run("poll", List.of(POLL));
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        plant("inconsistent-offsets", "two messages have the same offset", "s00 s01 p00"),
        plant("duplicate", "a message appears at two offsets", "s00 p0010"),
        plant("phantom", "a polled message was never sent", "p00"),
        plant("G1a", "a poll returns a message whose send failed", "f00 p00"),
        plant(
            "lost-write",
            "an acknowledged message is never polled, but a later one is",
            "s00 s11 p11"),
        plant("int-poll-skip", "a message is skipped within one poll", "s00 s11 s22 p0022, p11"),
        plant("poll-skip", "a message is skipped between polls", "s00 s11 s22 p00 p22, p11"),
        plant("nonmonotonic-poll", "a consumer polls a message again", "s00 p00 p00"),
        plant("nonmonotonic-send", "a later send gets a lower offset", "s11 s00 p0011"),
        plant("unseen", "an acknowledged message is never polled", "s00"),
        plant("G1c-realtime", "a message is polled before it is sent", "p00 s00"));
  }

  /**
   * Plants operations on a new key; a comma switches to another process. Each operation is a letter
   * (send, failed send or poll) followed by digit pairs: an offset and a message.
   */
  private Plant plant(String anomaly, String description, String operations) {
    return Plant.of(
        anomaly,
        description,
        script -> {
          String key = "p" + ++fresh;
          List.of(operations.split(", ", -1)).forEach(part -> show(script, key, part));
        });
  }

  private static void show(Script script, String key, String operations) {
    int process = script.process();
    for (String each : operations.split(" ", -1)) {
      List<Long> digits = each.chars().skip(1).mapToObj(digit -> (long) digit - '0').toList();
      List<List<Long>> pairs = digits.stream().gather(Gatherers.windowFixed(2)).toList();
      if (each.startsWith("p")) {
        Answer polled = Answer.ok(List.of(List.of("poll", Map.of(key, pairs))));
        script.fake(process, "poll", List.of(POLL), polled);
      } else {
        Request send = Request.change("send", List.of(List.of("send", key, digits.getLast())));
        Answer sent = Answer.ok(List.of(List.of("send", key, digits)));
        script.fake(process, send, each.startsWith("f") ? send.fail("aborted") : sent);
      }
    }
  }
}
