package dev.assay.generate;

import dev.assay.checker.history.EntryType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counters from 0 with {@code increase} by one and {@code read}; all nodes read at the end. */
final class CounterService extends Store.OfSeveral {
  private static final double READS = 0.3;
  private static final Answer UNKNOWN = new Answer(EntryType.INFO, null, "timeout");

  private final Map<String, Long> counts = new HashMap<>();
  private long nextKey;

  CounterService(Setup setup) {
    super("c", setup);
    this.nextKey = keys;
  }

  private static Request increase(String key) {
    return Request.change("increase", key, null);
  }

  private static Request read(String key) {
    return Request.read("read", key, null);
  }

  @Override
  public void begin(Script script) {
    script.run(script.process(), increase("c0"));
    script.run(script.process(), read("c0"));
  }

  @Override
  public void finish(Script script) {
    script.ask(script.observers(), keys, number -> read(key(number)));
  }

  @Override
  public Request draw(int process) {
    String key = any();
    return random.nextDouble() < READS ? read(key) : increase(key);
  }

  @Override
  public Answer perform(int process, Request request) {
    String key = String.valueOf(request.key());
    if (request.f().equals("read")) {
      return Answer.ok(counts.getOrDefault(key, 0L));
    }
    counts.merge(key, 1L, Long::sum);
    return request.ok();
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        wrongRead("lost-increment", "an acknowledged increment is not counted", 0),
        wrongRead("phantom-increment", "a read shows more than can have been added", 2),
        Plant.of(
            "went-back",
            "a read shows less than an earlier read",
            script -> {
              String key = "c" + nextKey++;
              // Indeterminate, so only the first read shows that it took effect.
              script.record(script.process(), increase(key), UNKNOWN);
              script.record(script.process(), read(key), Answer.ok(1L));
              script.fake(script.process(), read(key), Answer.ok(0L));
            }));
  }

  /** Increments a fresh counter once, then reads it as {@code shown}. */
  private Plant wrongRead(String anomaly, String description, long shown) {
    return Plant.of(
        anomaly,
        description,
        script -> {
          String key = "c" + nextKey++;
          script.record(script.process(), increase(key));
          script.fake(script.process(), read(key), Answer.ok(shown));
        });
  }
}
