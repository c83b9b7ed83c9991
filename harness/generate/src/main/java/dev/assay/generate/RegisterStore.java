package dev.assay.generate;

import dev.assay.checker.history.Nil;
import java.util.ArrayList;
import java.util.List;

/**
 * A register, initially nil, with {@code read}, {@code write} and optionally {@code cas}. Half of
 * the operations are reads; half of the compare-and-sets expect an earlier value and mostly fail.
 */
final class RegisterStore extends Store {
  private final int values;
  private final boolean compareAndSets;
  private Object value = Nil.NIL;

  /** The last unique value. Planted values lie above all reused ones. */
  private long last;

  RegisterStore(Setup setup, boolean compareAndSets) {
    super(setup);
    this.values = setup.settings().values();
    this.compareAndSets = compareAndSets;
    this.last = values;
  }

  @Override
  public Request draw(int process) {
    if (random.nextBoolean()) {
      return Request.read("read");
    }
    Long next = values == 0 ? fresh() : (Long) (1 + random.nextLong(values));
    if (!compareAndSets || random.nextBoolean()) {
      return Request.change("write", next);
    }
    Object expected = random.nextBoolean() ? value : earlier();
    return Request.change("cas", List.of(expected, next));
  }

  private Long fresh() {
    return ++last;
  }

  private Object earlier() {
    long number = random.nextLong(values == 0 ? last : values + 1L);
    return number == 0 ? Nil.NIL : (Object) number;
  }

  @Override
  public Answer perform(int process, Request request) {
    Object argument = request.value();
    if (argument == null) {
      return Answer.ok(value);
    }
    if (argument instanceof List<?> pair) {
      if (!value.equals(pair.getFirst())) {
        return Answer.fail(argument, "mismatch");
      }
      value = pair.getLast();
    } else {
      value = argument;
    }
    return Answer.ok(argument);
  }

  @Override
  public List<Plant> plants() {
    List<Plant> plants = new ArrayList<>();
    plants.add(Plant.of("stale-read", "a read shows a value that was replaced", this::stale));
    plants.add(Plant.of("lost-write", "an acknowledged write is never seen", this::lost));
    plants.add(
        Plant.of(
            "phantom-read",
            "a read shows a value that no client wrote",
            script -> script.fake("read", null, Answer.ok(fresh()))));
    plants.add(Plant.of("failed-write", "a read shows a write that failed", this::failed));
    plants.add(
        Plant.of("future-read", "a read shows a value before its write begins", this::future));
    if (compareAndSets) {
      plants.add(
          Plant.of(
              "double-cas",
              "two compare-and-sets both replace a value that was written once",
              this::twice));
      plants.add(
          new Plant(
              "wrong-refusal",
              "non-linearizable",
              "a compare-and-set fails although the value matches (with --failed-ops constrain)",
              this::refused));
    }
    return plants;
  }

  private void stale(Script script) {
    Long old = fresh();
    script.run("write", old);
    script.run("write", fresh());
    script.run("read", null);
    script.fake("read", null, Answer.ok(old));
  }

  private void lost(Script script) {
    script.run("write", fresh());
    Long lost = fresh();
    script.fake("write", lost, Answer.ok(lost));
    script.run("read", null);
  }

  private void failed(Script script) {
    Long refused = fresh();
    script.fake("write", refused, Answer.fail(refused, "refused"));
    script.fake("read", null, Answer.ok(refused));
  }

  private void refused(Script script) {
    Long there = fresh();
    List<Long> pair = List.of(there, fresh());
    script.run("write", there);
    script.fake("cas", pair, Answer.fail(pair, "mismatch"));
    script.run("read", null);
  }

  private void future(Script script) {
    Long later = fresh();
    script.fake("read", null, Answer.ok(later));
    script.run("write", later);
  }

  private void twice(Script script) {
    Long there = fresh();
    script.run("write", there);
    script.run("cas", List.of(there, fresh()));
    List<Long> second = List.of(there, fresh());
    script.fake("cas", second, Answer.ok(second));
  }
}
