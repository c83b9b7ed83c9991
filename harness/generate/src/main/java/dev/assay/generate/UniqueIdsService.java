package dev.assay.generate;

import java.util.List;

/** Generates the ids 1, 2, 3, and so on. */
final class UniqueIdsService extends Store {
  private long last;

  UniqueIdsService(Setup setup) {
    super(setup);
  }

  @Override
  public Request draw(int process) {
    return Request.change("generate", null);
  }

  @Override
  public Answer perform(int process, Request request) {
    return Answer.ok(++last);
  }

  @Override
  public double losableShare() {
    return 1;
  }

  @Override
  public void begin(Script script) {
    script.run("generate", null);
    script.run("generate", null);
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        Plant.of(
            "duplicated",
            "an id is issued twice",
            script -> script.fake("generate", null, Answer.ok(1L))));
  }
}
