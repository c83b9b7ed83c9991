package dev.assay.generate;

import java.util.List;

/**
 * One key of a string store with {@code get}, {@code put} and {@code append}, initially empty. Each
 * argument is a unique number and a space. Half of the operations are gets; one change in eight is
 * a put.
 */
final class KeyValueStore extends Store {
  private static final int PUTS = 8;

  private String text = "";
  private long last;

  KeyValueStore(Setup setup) {
    super(setup);
  }

  @Override
  public Request draw(int process) {
    if (random.nextBoolean()) {
      return Request.read("get");
    }
    return Request.change(random.nextInt(PUTS) == 0 ? "put" : "append", fresh());
  }

  private String fresh() {
    return ++last + " ";
  }

  @Override
  public Answer perform(int process, Request request) {
    if (!(request.value() instanceof String argument)) {
      return Answer.ok(text);
    }
    text = request.f().equals("put") ? argument : text + argument;
    return Answer.ok(argument);
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        plant("lost-append", "an acknowledged append is never seen", this::lost),
        plant("stale-get", "a get misses an earlier append", this::stale),
        plant("reordered", "a get shows appends in the wrong order", this::reordered),
        plant(
            "appended-twice",
            "a get shows an append twice",
            script -> {
              String twice = fresh();
              script.run("append", twice);
              script.fake("get", null, Answer.ok(text + twice));
            }),
        plant(
            "phantom",
            "a get shows a value that no client put or appended",
            script -> script.fake("get", null, Answer.ok(text + fresh()))),
        plant("failed-append", "a get shows an append that failed", this::failed));
  }

  private void lost(Script script) {
    String lost = fresh();
    script.run("put", fresh());
    script.fake("append", lost, Answer.ok(lost));
    script.run("get", null);
  }

  private void stale(Script script) {
    script.run("put", fresh());
    String before = text;
    script.run("append", fresh());
    script.fake("get", null, Answer.ok(before));
  }

  private void reordered(Script script) {
    String first = fresh();
    String second = fresh();
    String before = text;
    script.run("append", first);
    script.run("append", second);
    script.fake("get", null, Answer.ok(before + second + first));
  }

  private void failed(Script script) {
    String refused = fresh();
    script.fake("append", refused, Answer.fail(refused, "refused"));
    script.fake("get", null, Answer.ok(text + refused));
  }
}
