package dev.assay.generate;

import java.util.List;

/** A counter with {@code add}, always of 1, and {@code read}. Half of the operations read. */
final class CounterStore extends Store {
  private static final Long ONE = 1L;

  private final int indeterminate;
  private long count;

  CounterStore(Setup setup) {
    super(setup);
    this.indeterminate = setup.settings().indeterminate();
  }

  @Override
  public Request draw(int process) {
    return random.nextBoolean() ? Request.read("read") : Request.change("add", ONE);
  }

  @Override
  public Answer perform(int process, Request request) {
    if (request.value() == null) {
      return Answer.ok(count);
    }
    count++;
    return Answer.ok(ONE);
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        plant(
            "lost-add",
            "an acknowledged add is never counted",
            script -> {
              script.run("read", null);
              script.fake("add", ONE, Answer.ok(ONE));
              script.run("read", null);
            }),
        plant(
            "stale-read",
            "a read shows less than an earlier read",
            script -> {
              script.run("add", ONE);
              script.run("read", null);
              script.fake("read", null, Answer.ok(count - 1));
            }),
        plant(
            "phantom",
            "a read shows more than was ever added",
            script -> {
              // Indeterminate adds may have taken effect.
              script.fake("read", null, Answer.ok(count + indeterminate + 1));
            }));
  }
}
