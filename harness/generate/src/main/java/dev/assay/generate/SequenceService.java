package dev.assay.generate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sequences with {@code next}, which returns a number, and {@code drop} of a number that the
 * process received. At the end every node is asked for one more number.
 */
final class SequenceService extends Store.OfSeveral {
  private static final double DROPS = 0.35;
  private static final int MOST_REMEMBERED = 20;

  private final Map<String, Long> numbers = new HashMap<>();
  private final Map<Integer, List<Given>> given = new HashMap<>();
  private long nextId;

  SequenceService(Setup setup) {
    super("q", setup);
  }

  private record Given(@Nullable String key, long number) {
    Request drop() {
      return Request.change("drop", key, number);
    }
  }

  @Override
  public void begin(Script script) {
    script.run(script.process(), new Given("q0", given(script, "q0")).drop());
    given(script, "q0");
  }

  @Override
  public void finish(Script script) {
    script.ask(script.observers(), keys, number -> next(key(number)));
  }

  private Request next(String key) {
    return Request.change("next", key, nextId++);
  }

  @Override
  public Request draw(int process) {
    List<Given> own = given.getOrDefault(process, List.of());
    if (own.isEmpty() || random.nextDouble() >= DROPS) {
      return next(any());
    }
    return own.remove(random.nextBoolean() ? own.size() - 1 : random.nextInt(own.size())).drop();
  }

  @Override
  public Answer perform(int process, Request request) {
    if (request.f().equals("drop")) {
      return request.ok();
    }
    Given fresh = new Given(request.key(), number(String.valueOf(request.key())));
    List<Given> own = given.computeIfAbsent(process, _ -> new ArrayList<>());
    own.add(fresh);
    if (own.size() > MOST_REMEMBERED) {
      own.removeFirst();
    }
    return Answer.ok(fresh.number());
  }

  private long number(String key) {
    return numbers.merge(key, 1L, Long::sum) - 1;
  }

  @Override
  public void lost(int process) {
    given.remove(process);
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        Plant.of(
            "duplicated",
            "a sequence number is issued twice",
            script -> {
              String key = any();
              fake(script, key, given(script, key));
            }),
        new Plant(
            "given-again",
            "duplicated",
            "a sequence number is issued again after its znode was deleted",
            script -> {
              String key = any();
              long number = given(script, key);
              script.run(script.process(), new Given(key, number).drop());
              fake(script, key, number);
            }),
        Plant.of(
            "out-of-order",
            "a sequence number is lower than one issued earlier",
            script -> {
              String key = any();
              long skipped = number(key);
              given(script, key);
              fake(script, key, skipped);
            }));
  }

  /** Performs a true {@code next} and returns its number. */
  private long given(Script script, String key) {
    Answer answer = script.run(script.process(), next(key));
    return answer.value() instanceof Long number ? number : -1;
  }

  private void fake(Script script, String key, long number) {
    script.fake(script.process(), next(key), Answer.ok(number));
  }
}
