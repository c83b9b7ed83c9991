package dev.assay.generate;

import dev.assay.checker.history.Nil;
import java.util.ArrayList;
import java.util.List;

/**
 * A queue that stays short, with {@code enqueue} of unique elements and {@code dequeue}. With
 * plants, no dequeue is indeterminate, since it could account for a missing element.
 */
final class QueueStore extends Store {
  private static final int FEW = 4;

  private final boolean planted;
  private final boolean ordered;
  private final List<Long> queue = new ArrayList<>();
  private long last;

  QueueStore(Setup setup, boolean ordered) {
    super(setup);
    this.planted = setup.planted();
    this.ordered = ordered;
  }

  @Override
  public Request draw(int process) {
    boolean more = random.nextDouble() < (queue.size() < FEW ? 0.6 : 0.4);
    return more ? Request.change("enqueue", fresh()) : Request.change("dequeue", null);
  }

  private Long fresh() {
    return ++last;
  }

  @Override
  public Answer perform(int process, Request request) {
    if (request.value() instanceof Long element) {
      queue.add(element);
      return Answer.ok(element);
    }
    return Answer.ok(queue.isEmpty() ? Nil.NIL : take());
  }

  private Long take() {
    return queue.remove(ordered ? 0 : random.nextInt(queue.size()));
  }

  @Override
  public boolean losable(int process, Request request) {
    return request.value() != null || !planted;
  }

  @Override
  public List<Plant> plants() {
    List<Plant> plants = new ArrayList<>();
    plants.add(plant("lost", "an enqueued element is never dequeued", this::lost));
    plants.add(plant("twice", "an element is dequeued twice", this::twice));
    if (ordered) {
      plants.add(
          plant(
              "out-of-order",
              "an element is dequeued before one that was enqueued earlier",
              this::overtaken));
    }
    plants.add(
        plant(
            "phantom",
            "an element that no client enqueued is dequeued",
            script -> script.fake("dequeue", null, Answer.ok(fresh()))));
    plants.add(
        plant(
            "failed-enqueue",
            "an element whose enqueue failed is dequeued",
            script -> {
              Long element = fresh();
              script.fake("enqueue", element, Answer.fail(element, "refused"));
              script.fake("dequeue", null, Answer.ok(element));
            }));
    plants.add(plant("found-empty", "a non-empty queue is found empty", this::empty));
    return plants;
  }

  private void drain(Script script) {
    while (!queue.isEmpty()) {
      script.run("dequeue", null);
    }
  }

  private void lost(Script script) {
    drain(script);
    Long lost = fresh();
    script.fake("enqueue", lost, Answer.ok(lost));
    script.run("enqueue", fresh());
    script.run("dequeue", null);
    script.run("dequeue", null);
  }

  private void twice(Script script) {
    Long element = fresh();
    script.run("enqueue", element);
    drain(script);
    script.fake("dequeue", null, Answer.ok(element));
  }

  private void overtaken(Script script) {
    drain(script);
    script.run("enqueue", fresh());
    script.run("enqueue", fresh());
    script.fake("dequeue", null, Answer.ok(queue.removeLast()));
    script.fake("dequeue", null, Answer.ok(queue.removeLast()));
  }

  private void empty(Script script) {
    drain(script);
    script.run("enqueue", fresh());
    script.fake("dequeue", null, Answer.ok(Nil.NIL));
    script.run("dequeue", null);
  }
}
