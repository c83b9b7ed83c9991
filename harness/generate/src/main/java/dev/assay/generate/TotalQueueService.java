package dev.assay.generate;

import dev.assay.checker.history.Nil;
import java.util.ArrayList;
import java.util.List;

/**
 * A queue that delivers in any order, sometimes twice, and is drained at the end. Dequeues are
 * never indeterminate, since one could account for a lost element.
 */
final class TotalQueueService extends Store {
  private static final int ONE_REDELIVERY_IN = 10;

  private final List<Long> queue = new ArrayList<>();
  private long last;

  TotalQueueService(Setup setup) {
    super(setup);
  }

  @Override
  public Request draw(int process) {
    return random.nextInt(8) >= queue.size()
        ? Request.change("enqueue", ++last)
        : Request.read("dequeue");
  }

  @Override
  public Answer perform(int process, Request request) {
    if (request.value() instanceof Long element) {
      queue.add(element);
      return request.ok();
    }
    if (queue.isEmpty()) {
      return Answer.ok(Nil.NIL);
    }
    int at = random.nextInt(queue.size());
    return Answer.ok(random.nextInt(ONE_REDELIVERY_IN) == 0 ? queue.get(at) : queue.remove(at));
  }

  @Override
  public void begin(Script script) {
    script.run("enqueue", ++last);
  }

  @Override
  public void finish(Script script) {
    List<Integer> observers = script.observersAfterConvergence();
    while (!queue.isEmpty()) {
      script.run(observers.getFirst(), "dequeue", null);
    }
    script.ask(observers, 1, _ -> Request.read("dequeue"));
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        Plant.of(
            "lost",
            "an acknowledged element is never dequeued",
            script -> script.fake("enqueue", ++last, Answer.ok(last))),
        Plant.of(
            "unexpected",
            "an element that was not enqueued is dequeued",
            script -> script.fake("dequeue", null, Answer.ok(++last))));
  }
}
