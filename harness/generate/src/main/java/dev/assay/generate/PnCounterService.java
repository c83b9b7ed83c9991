package dev.assay.generate;

import java.util.List;

/** A counter with deltas of either sign, whose reads lag until the end. */
final class PnCounterService extends Store {
  /** Too large for indeterminate adds to explain. */
  private static final long PLANTED = 1L << 40;

  private long sum;
  private long visible;

  PnCounterService(Setup setup) {
    super(setup);
  }

  @Override
  public Request draw(int process) {
    return random.nextBoolean()
        ? Request.read("read")
        : Request.change("add", random.nextLong(-5, 6));
  }

  @Override
  public Answer perform(int process, Request request) {
    if (request.value() == null) {
      return Answer.ok(visible);
    }
    visible = random.nextBoolean() ? sum : visible;
    sum += request.number();
    return request.ok();
  }

  @Override
  public void begin(Script script) {
    script.run("add", 1L);
  }

  @Override
  public void finish(Script script) {
    visible = sum;
    script.ask(script.observersAfterConvergence(), 1, _ -> Request.read("read"));
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        new Plant(
            "lost-add",
            "wrong-total",
            "an acknowledged add is never counted",
            script -> script.fake("add", PLANTED, Answer.ok(PLANTED))),
        new Plant(
            "failed-add",
            "wrong-total",
            "a failed add is counted",
            script -> {
              script.fake("add", -PLANTED, Answer.fail(-PLANTED, "refused"));
              sum -= PLANTED;
            }));
  }
}
