package dev.assay.generate;

import org.jspecify.annotations.Nullable;

/**
 * Keys that are written and observed, and folders that are added to and listed. A notified client
 * reads again. Fresh keys and folders periodically replace the oldest, so listings stay short.
 */
final class WatchService extends Watched {
  private static final long GENERATION = 60;
  private static final double CHANGES = 0.4;
  private static final double FOLDERS = 0.3;

  WatchService(Setup setup) {
    super(setup);
  }

  @Override
  public void begin(Script script) {
    int observer = script.process();
    int writer = script.process();
    script.run(observer, observe("k0"));
    script.run(writer, write("k0", changes++));
    script.run(observer, observe("k0"));
    script.run(writer, add("d0", changes++));
    script.run(observer, list("d0"));
    script.run(writer, add("d0", changes++));
    script.run(observer, list("d0"));
  }

  @Override
  public void finish(Script script) {
    script.ask(script.observers(), keys, offset -> observe(key("k", offset)));
  }

  private String key(String prefix, int offset) {
    return prefix + (changes / GENERATION + offset);
  }

  @Override
  public Request draw(int process) {
    @Nullable Request due = due(process);
    if (due != null) {
      return due;
    }
    boolean folder = random.nextDouble() < FOLDERS;
    if (random.nextDouble() < CHANGES) {
      String key = key(folder ? "d" : "k", random.nextInt(keys));
      return folder ? add(key, changes++) : write(key, changes++);
    }
    return folder
        ? list(key("d", random.nextInt(keys)))
        : observe(key("k", random.nextInt(keys + 1)));
  }

  @Override
  public double losableShare() {
    return 0.25;
  }
}
