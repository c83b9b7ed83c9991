package dev.assay.generate;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A few keys that change occasionally and that every client watches. A client rereads a key when
 * notified, and sometimes after a sync. At the end every node reads, each key is changed once more,
 * and every node reads again.
 */
final class ConfigService extends Watched {
  private static final double WRITES = 0.4;

  ConfigService(Setup setup) {
    super(setup);
  }

  @Override
  public void begin(Script script) {
    int observer = script.process();
    script.run(observer, observe("k0"));
    script.run(script.process(), write("k0", changes++));
    script.run(observer, observe("k0"));
  }

  @Override
  public void finish(Script script) {
    List<Integer> observers = script.observers();
    script.ask(observers, keys, number -> synced("k" + number));
    int writer = script.process();
    for (int number = 0; number < keys; number++) {
      script.run(writer, write("k" + number, -1L - number));
    }
    script.ask(observers, keys, number -> synced("k" + number));
  }

  @Override
  public Request draw(int process) {
    @Nullable Request due = due(process);
    if (due != null) {
      return due;
    }
    String key = "k" + random.nextInt(keys);
    if (!observes(process, key)) {
      return observe(key);
    }
    return random.nextDouble() < WRITES ? write(key, changes++) : synced(key);
  }

  @Override
  public double losableShare() {
    return 0.2;
  }

  @Override
  public List<Plant> plants() {
    List<Plant> plants = new ArrayList<>();
    plants.add(Plant.of("phantom", "a read shows a value that no client wrote", this::phantom));
    plants.add(Plant.of("forked", "one version has two values", this::forked));
    plants.add(Plant.of("out-of-order", "a later write gets a lower version", this::falls));
    plants.add(Plant.of("went-back", "a session sees an older version than before", this::back));
    plants.add(Plant.of("stale", "a read after a sync misses a change", this::stale));
    plants.addAll(super.plants());
    return plants;
  }

  /** Records a write of a fresh value at this version; returns the value. */
  private long wrote(Script script, String key, long version) {
    Request write = write(key, changes++);
    script.record(script.process(), write, written(write, version));
    return write.number();
  }

  private String fresh() {
    return "f" + changes++;
  }

  private void phantom(Script script) {
    script.fake(script.process(), observe(fresh()), shown(changes++, 0));
  }

  private void forked(Script script) {
    String key = fresh();
    long first = wrote(script, key, 0);
    wrote(script, key, 1);
    script.fake(script.process(), observe(key), shown(first, 1));
  }

  private void falls(Script script) {
    String key = fresh();
    wrote(script, key, 0);
    wrote(script, key, 2);
    Request write = write(key, changes++);
    script.fake(script.process(), write, written(write, 1));
  }

  private void back(Script script) {
    String key = fresh();
    long first = wrote(script, key, 0);
    long second = wrote(script, key, 1);
    int observer = script.process();
    script.record(observer, observe(key), shown(second, 1));
    script.fake(observer, observe(key), shown(first, 0));
  }

  private void stale(Script script) {
    String key = fresh();
    long first = wrote(script, key, 0);
    wrote(script, key, 1);
    script.fake(script.process(), synced(key), shown(first, 0));
  }
}
