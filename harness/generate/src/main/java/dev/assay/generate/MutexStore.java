package dev.assay.generate;

import java.util.ArrayList;
import java.util.List;

/**
 * A lock with {@code acquire}, which fails while another process holds it, and {@code release}. No
 * process vanishes while holding the lock: an indeterminate acquire never takes effect, and an
 * indeterminate release always does.
 */
final class MutexStore extends Store {
  private static final int FREE = -1;
  private static final int MOST_TIMES = 3;

  /** The lock model, named as in {@link GeneratedModel}. */
  enum Kind {
    PLAIN,
    OWNED,
    REENTRANT,
    FENCED
  }

  private final Kind kind;
  private int owner = FREE;
  private int times;
  private long token;

  MutexStore(Kind kind, Setup setup) {
    super(setup);
    this.kind = kind;
  }

  private boolean ownerless() {
    return kind == Kind.PLAIN;
  }

  @Override
  public Request draw(int process) {
    boolean release = ownerless() ? random.nextBoolean() : owner == process && !again();
    return Request.change(release ? "release" : "acquire", null);
  }

  private boolean again() {
    return kind == Kind.REENTRANT && times < MOST_TIMES && random.nextBoolean();
  }

  @Override
  public Answer perform(int process, Request request) {
    if (request.f().equals("acquire")) {
      return acquire(process);
    }
    if (owner == FREE) {
      return Answer.fail(null, "not-held");
    }
    times--;
    owner = times == 0 ? FREE : owner;
    return Answer.ok(null);
  }

  private Answer acquire(int process) {
    if (owner != FREE && (kind != Kind.REENTRANT || owner != process)) {
      return Answer.fail(null, "held");
    }
    owner = process;
    times++;
    return Answer.ok(kind == Kind.FENCED ? Long.valueOf(++token) : null);
  }

  @Override
  public boolean losable(int process, Request request) {
    return lands(request) ? times == 1 : owner != process;
  }

  @Override
  public boolean lands(Request request) {
    return request.f().equals("release");
  }

  @Override
  public boolean needs(int process) {
    return !ownerless() && owner == process;
  }

  @Override
  public List<Plant> plants() {
    List<Plant> plants = new ArrayList<>();
    plants.add(plant("two-holders", "two clients hold the lock at once", this::twoHolders));
    if (!ownerless()) {
      plants.add(plant("foreign-release", "a non-holder releases the lock", this::foreign));
      plants.add(
          plant(
              "released-twice",
              "the lock is released twice",
              script -> {
                int process = script.process();
                free(script);
                script.run(process, "acquire", null);
                script.run(process, "release", null);
                script.fake(process, "release", null, Answer.ok(null));
              }));
    }
    if (kind == Kind.FENCED) {
      plants.add(plant("stale-token", "a fencing token does not increase", this::staleToken));
    }
    return plants;
  }

  private void free(Script script) {
    while (owner != FREE) {
      script.run(owner, "release", null);
    }
  }

  private void twoHolders(Script script) {
    free(script);
    int first = script.process();
    int second = script.process();
    script.run(first, "acquire", null);
    script.fake(
        second, "acquire", null, Answer.ok(kind == Kind.FENCED ? Long.valueOf(++token) : null));
    script.run(first, "release", null);
    script.fake(second, "release", null, Answer.ok(null));
  }

  private void foreign(Script script) {
    free(script);
    int holder = script.process();
    script.run(holder, "acquire", null);
    script.fake("release", null, Answer.ok(null));
    script.run(holder, "release", null);
  }

  private void staleToken(Script script) {
    free(script);
    int first = script.process();
    int second = script.process();
    script.run(first, "acquire", null);
    script.run(first, "release", null);
    script.fake(second, "acquire", null, Answer.ok(token));
    script.fake(second, "release", null, Answer.ok(null));
  }
}
