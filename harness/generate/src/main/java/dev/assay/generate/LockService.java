package dev.assay.generate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Session-bound locks with {@code acquire}, {@code alive} under a token, and {@code release}. A
 * holder works for a while and releases; the others try to acquire. With fencing, work under less
 * than the highest token is refused.
 */
final class LockService extends Store.OfSeveral {
  private static final double RELEASES = 0.3;

  private final boolean fenced;
  private final Map<String, Hold> holds = new HashMap<>();
  private final Map<Integer, Hold> byProcess = new HashMap<>();
  private final Map<String, Long> highest = new HashMap<>();
  private long zxid;
  private long nextItem;

  LockService(Setup setup, boolean fenced) {
    super("l", setup);
    this.fenced = fenced;
  }

  private record Hold(int process, String lock, long token, long item) {
    Map<String, Object> value() {
      return Fields.of("token", token, "item", item);
    }
  }

  @Override
  public void begin(Script script) {
    for (int turn = 0; turn < 2; turn++) {
      int process = script.process();
      Hold hold = acquire(script, process, "l0");
      script.run(process, work(hold));
      script.run(process, release(hold));
    }
  }

  @Override
  public Request draw(int process) {
    Hold hold = byProcess.get(process);
    if (hold == null) {
      return acquire(any());
    }
    return random.nextDouble() < RELEASES ? release(hold) : work(hold);
  }

  private Request acquire(String lock) {
    return Request.change("acquire", lock, Map.of("item", nextItem++));
  }

  private Request work(Hold hold) {
    Map<String, Object> value = Fields.of("token", hold.token(), "item", nextItem++);
    return Request.change("alive", hold.lock(), value);
  }

  private static Request release(Hold hold) {
    return Request.change("release", hold.lock(), hold.value());
  }

  @Override
  public Answer perform(int process, Request request) {
    String lock = String.valueOf(request.key());
    return switch (request.f()) {
      case "acquire" -> acquire(process, lock, request);
      case "alive" -> work(lock, request);
      default -> {
        ended(process);
        yield request.ok();
      }
    };
  }

  private Answer acquire(int process, String lock, Request request) {
    if (holds.containsKey(lock)) {
      return request.fail("held");
    }
    Hold hold = new Hold(process, lock, ++zxid, Fields.number(request, "item"));
    holds.put(lock, hold);
    byProcess.put(process, hold);
    return Answer.ok(hold.value());
  }

  private Answer work(String lock, Request request) {
    long token = Fields.number(request, "token");
    if (fenced && token < highest.getOrDefault(lock, 0L)) {
      return request.fail("fenced");
    }
    zxid++;
    highest.merge(lock, token, Math::max);
    return request.ok();
  }

  @Override
  public void ended(int process) {
    Hold hold = byProcess.remove(process);
    if (hold != null) {
      holds.remove(hold.lock());
    }
  }

  @Override
  public List<Plant> plants() {
    List<Plant> plants = new ArrayList<>();
    plants.add(
        Plant.of("two-holders", "the lock is granted while its holder is alive", this::twoHolders));
    plants.add(
        Plant.of(
            "token-order",
            "a new holder gets a lower fencing token than an earlier one",
            this::tokenFalls));
    plants.add(
        new Plant(
            "same-token",
            "token-order",
            "two holders get the same fencing token",
            this::sameToken));
    if (fenced) {
      plants.add(
          Plant.of(
              "stale-holder",
              "a former holder's write is accepted after its successor's",
              this::staleHolder));
    }
    return plants;
  }

  /** Picks a lock and makes its holder, if any, release it. */
  private String free(Script script) {
    String lock = any();
    @Nullable Hold hold = holds.get(lock);
    if (hold != null) {
      script.run(hold.process(), release(hold));
    }
    return lock;
  }

  private Hold acquire(Script script, int process, String lock) {
    script.run(process, acquire(lock));
    return Objects.requireNonNull(holds.get(lock));
  }

  private void given(Script script, String lock, long token) {
    Request acquire = acquire(lock);
    long item = Fields.number(acquire, "item");
    script.fake(script.process(), acquire, Answer.ok(Fields.of("token", token, "item", item)));
  }

  private void twoHolders(Script script) {
    String lock = free(script);
    int first = script.process();
    Hold hold = acquire(script, first, lock);
    given(script, lock, ++zxid);
    script.run(first, work(hold));
    script.run(first, release(hold));
  }

  private void tokenFalls(Script script) {
    String lock = free(script);
    long skipped = ++zxid;
    int first = script.process();
    script.run(first, release(acquire(script, first, lock)));
    given(script, lock, skipped);
  }

  private void sameToken(Script script) {
    String lock = free(script);
    int first = script.process();
    Hold hold = acquire(script, first, lock);
    script.run(first, release(hold));
    given(script, lock, hold.token());
  }

  private void staleHolder(Script script) {
    String lock = free(script);
    int first = script.process();
    Hold early = acquire(script, first, lock);
    script.expires(first);
    int second = script.process();
    Hold late = acquire(script, second, lock);
    script.run(second, work(late));
    Request work = work(early);
    script.fake(first, work, work.ok());
    script.run(second, release(late));
  }
}
