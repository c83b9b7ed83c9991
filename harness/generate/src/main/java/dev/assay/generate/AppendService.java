package dev.assay.generate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Lists with {@code append} of unique elements and {@code read}. A long list is replaced by a fresh
 * one. At the end every node reads every list.
 */
final class AppendService extends Store {
  private static final double READS = 0.3;
  private static final int LONG = 100;

  private final Map<String, List<Long>> lists = new HashMap<>();

  /** The numbers of the lists in use, and the next element of each. */
  private final long[] numbers;

  private final long[] elements;
  private long nextKey;

  AppendService(Setup setup) {
    super(setup);
    this.numbers = LongStream.range(0, keys).toArray();
    this.elements = new long[keys];
    this.nextKey = keys;
  }

  private static Request append(String key, long element) {
    return Request.change("append", key, element);
  }

  private static Request read(String key) {
    return Request.read("read", key, null);
  }

  @Override
  public void begin(Script script) {
    script.run(script.process(), append("a0", elements[0]++));
    script.run(script.process(), read("a0"));
  }

  @Override
  public void finish(Script script) {
    List<String> keys = lists.keySet().stream().sorted().toList();
    script.ask(script.observers(), keys.size(), number -> read(keys.get(number)));
  }

  @Override
  public Request draw(int process) {
    int place = random.nextInt(keys);
    String key = "a" + numbers[place];
    if (random.nextDouble() < READS) {
      return read(key);
    }
    Request append = append(key, elements[place]++);
    if (elements[place] == LONG) {
      numbers[place] = nextKey++;
      elements[place] = 0;
    }
    return append;
  }

  @Override
  public Answer perform(int process, Request request) {
    String key = String.valueOf(request.key());
    if (request.value() instanceof Long element) {
      lists.computeIfAbsent(key, _ -> new ArrayList<>()).add(element);
      return request.ok();
    }
    return Answer.ok(List.copyOf(lists.getOrDefault(key, List.of())));
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        plant("lost", "an acknowledged element is missing", List.of()),
        plant("incompatible-order", "two reads show different orders", List.of(1L, 0L)),
        plant("duplicated", "a read shows an element twice", List.of(0L, 1L, 1L)),
        plant("phantom", "a read shows an element that no client appended", List.of(0L, 1L, 2L)),
        Plant.of(
            "out-of-order",
            "an element comes before one that was appended earlier",
            this::outOfOrder),
        Plant.of("stale", "a read misses an element that was already seen", this::stale));
  }

  private Plant plant(String anomaly, String description, List<Long> shown) {
    return Plant.of(
        anomaly,
        description,
        script -> {
          String key = appended(script);
          if (!shown.isEmpty()) {
            script.record(script.process(), read(key), Answer.ok(List.of(0L, 1L)));
          }
          script.fake(script.process(), read(key), Answer.ok(shown));
        });
  }

  /** Appends two elements to a fresh list that no other process uses; returns its key. */
  private String appended(Script script) {
    String key = "a" + nextKey++;
    script.record(script.process(), append(key, 0));
    script.record(script.process(), append(key, 1));
    return key;
  }

  private void outOfOrder(Script script) {
    script.fake(script.process(), read(appended(script)), Answer.ok(List.of(1L, 0L)));
  }

  private void stale(Script script) {
    String key = appended(script);
    script.fake(script.process(), read(key), Answer.ok(List.of(0L)));
    script.record(script.process(), read(key), Answer.ok(List.of(0L, 1L)));
  }
}
