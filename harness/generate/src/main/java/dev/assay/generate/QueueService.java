package dev.assay.generate;

import dev.assay.checker.history.Nil;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * FIFO queues that stay short, with {@code enqueue} of unique elements and {@code dequeue}. At the
 * end every node drains them. An indeterminate dequeue names the element it may have taken.
 */
final class QueueService extends Store.OfSeveral {
  private static final int FEW = 8;

  private final Map<String, ArrayDeque<Long>> byKey = new HashMap<>();
  private long next;

  QueueService(Setup setup) {
    super("q", setup);
  }

  @Override
  public void begin(Script script) {
    enqueued(script, "q0");
    drain(script, script.process(), "q0");
  }

  @Override
  public void finish(Script script) {
    for (int process : script.observers()) {
      IntStream.range(0, keys).forEach(number -> drain(script, process, key(number)));
    }
  }

  private static void drain(Script script, int process, String key) {
    Answer answer = script.run(process, dequeue(key));
    while (answer.value() != Nil.NIL) {
      answer = script.run(process, dequeue(key));
    }
  }

  private ArrayDeque<Long> queue(@Nullable String key) {
    return byKey.computeIfAbsent(String.valueOf(key), _ -> new ArrayDeque<>());
  }

  private Request enqueue(String key) {
    return Request.change("enqueue", key, next++);
  }

  private static Request dequeue(String key) {
    return Request.change("dequeue", key, null);
  }

  @Override
  public Request draw(int process) {
    String key = any();
    boolean more = random.nextDouble() < (queue(key).size() < FEW ? 0.55 : 0.35);
    return more ? enqueue(key) : dequeue(key);
  }

  @Override
  public Answer perform(int process, Request request) {
    ArrayDeque<Long> queue = queue(request.key());
    if (request.value() instanceof Long element) {
      queue.add(element);
      return request.ok();
    }
    return Answer.ok(queue.isEmpty() ? Nil.NIL : queue.remove());
  }

  @Override
  public boolean losable(int process, Request request) {
    return request.value() != null || !queue(request.key()).isEmpty();
  }

  @Override
  public @Nullable Object unknown(Request request, @Nullable Answer done) {
    if (request.value() != null) {
      return request.value();
    }
    return done == null ? queue(request.key()).peek() : done.value();
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        Plant.of("lost", "an element is enqueued, but the queue is found empty", this::lost),
        Plant.of("duplicated", "an element is dequeued twice", this::twice),
        Plant.of(
            "phantom",
            "an element that no client enqueued is dequeued",
            script -> script.fake(script.process(), dequeue(any()), Answer.ok(next++))),
        new Plant(
            "failed-enqueue",
            "phantom",
            "an element whose enqueue failed is dequeued",
            script -> {
              Request enqueue = enqueue(any());
              script.record(script.process(), enqueue, enqueue.fail("refused"));
              Request dequeue = dequeue(String.valueOf(enqueue.key()));
              script.fake(script.process(), dequeue, enqueue.ok());
            }),
        Plant.of(
            "out-of-order",
            "an element is dequeued before one that was enqueued earlier",
            this::overtaken),
        Plant.of("missed", "a non-empty queue is found empty", this::missed));
  }

  private Request enqueued(Script script, String key) {
    Request enqueue = enqueue(key);
    script.run(script.process(), enqueue);
    return enqueue;
  }

  private String emptied(Script script) {
    String key = any();
    drain(script, script.process(), key);
    return key;
  }

  private void lost(Script script) {
    Request enqueue = enqueue(emptied(script));
    script.fake(script.process(), enqueue, enqueue.ok());
    drain(script, script.process(), String.valueOf(enqueue.key()));
  }

  private void twice(Script script) {
    Request enqueue = enqueued(script, any());
    String key = String.valueOf(enqueue.key());
    drain(script, script.process(), key);
    script.fake(script.process(), dequeue(key), enqueue.ok());
  }

  private void overtaken(Script script) {
    String key = emptied(script);
    Request early = enqueued(script, key);
    Request late = enqueued(script, key);
    queue(key).clear();
    script.fake(script.process(), dequeue(key), late.ok());
    script.fake(script.process(), dequeue(key), early.ok());
  }

  private void missed(Script script) {
    String key = emptied(script);
    enqueued(script, key);
    script.fake(script.process(), dequeue(key), Answer.ok(Nil.NIL));
    drain(script, script.process(), key);
  }
}
