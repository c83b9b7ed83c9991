package dev.assay.generate;

import dev.assay.checker.history.Nil;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Keys and folders with one-shot watches. A watcher is notified at once, then rereads. */
abstract class Watched extends Store {
  private static final Map<String, Object> CHANGED = Map.of("change", "data-changed");

  /** The next fresh value. */
  long changes;

  private final Map<String, Shown> values = new HashMap<>();
  private final Map<String, Folder> folders = new HashMap<>();
  private final Map<Watch, Set<Integer>> waiting = new HashMap<>();
  private final Map<Integer, ArrayDeque<Request>> due = new HashMap<>();

  Watched(Setup setup) {
    super(setup);
  }

  private record Shown(long value, long version) {}

  private static final class Folder {
    private final TreeSet<String> children = new TreeSet<>();
    private long version;
  }

  /** A watch: the operation that sets it again, and its key. */
  private record Watch(String f, String key) {}

  static Request write(String key, long value) {
    return Request.change("write", key, value);
  }

  static Request observe(String key) {
    return Request.read("observe", key, null);
  }

  /** An observation that follows a sync. */
  static Request synced(String key) {
    return Request.read("observe", key, Map.of("synced", true));
  }

  static Request add(String folder, long child) {
    return Request.change("add", folder, child);
  }

  static Request list(String folder) {
    return Request.read("list", folder, null);
  }

  /** The result of an observation. */
  static Answer shown(Object value, long version) {
    return Answer.ok(Fields.of("value", value, "version", version));
  }

  /** The result of a write. */
  static Answer written(Request write, long version) {
    return Answer.ok(List.of(write.number(), version));
  }

  /** Takes the next read that a notification made due for a process; null if there is none. */
  @Nullable Request due(int process) {
    ArrayDeque<Request> looks = due.get(process);
    return looks == null ? null : looks.poll();
  }

  /** Whether a process is watching a key. */
  boolean observes(int process, String key) {
    return waiting.getOrDefault(new Watch("observe", key), Set.of()).contains(process);
  }

  @Override
  public Answer perform(int process, Request request) {
    String key = String.valueOf(request.key());
    return switch (request.f()) {
      case "write" -> write(key, request);
      case "observe" -> {
        Shown shown = values.get(key);
        watch(process, new Watch("observe", key));
        yield shown == null ? shown(Nil.NIL, -1) : shown(shown.value(), shown.version());
      }
      case "add" -> add(key, request);
      default -> list(process, key, request);
    };
  }

  private Answer write(String key, Request request) {
    Shown before = values.get(key);
    long version = before == null ? 0 : before.version() + 1;
    values.put(key, new Shown(request.number(), version));
    fire(new Watch("observe", key), before == null ? "created" : "data-changed");
    return written(request, version);
  }

  private Answer add(String key, Request request) {
    Folder folder = folders.computeIfAbsent(key, _ -> new Folder());
    folder.children.add(String.valueOf(request.value()));
    folder.version++;
    fire(new Watch("list", key), "children-changed");
    return request.ok();
  }

  private Answer list(int process, String key, Request request) {
    Folder folder = folders.get(key);
    if (folder == null) {
      return request.fail("there is no such folder yet");
    }
    watch(process, new Watch("list", key));
    List<String> children = List.copyOf(folder.children);
    return Answer.ok(Fields.of("children", children, "version", folder.version));
  }

  private void watch(int process, Watch watch) {
    waiting.computeIfAbsent(watch, _ -> new LinkedHashSet<>()).add(process);
  }

  private void fire(Watch watch, String change) {
    Set<Integer> watchers = waiting.remove(watch);
    for (int process : watchers == null ? Set.<Integer>of() : watchers) {
      Map<String, Object> value = Map.of("change", change);
      sessions.post(new Sessions.Notice(process, "watch", watch.key(), value));
      due.computeIfAbsent(process, _ -> new ArrayDeque<>())
          .add(Request.read(watch.f(), watch.key(), null));
    }
  }

  /** Watches end with their session. */
  @Override
  public void ended(int process) {
    due.remove(process);
    waiting.values().removeIf(processes -> processes.remove(process) && processes.isEmpty());
  }

  /** The watch violations; each uses its own keys. */
  @Override
  public List<Plant> plants() {
    return List.of(
        Plant.of(
            "before-data",
            "a client is notified of a change, but then reads the old state",
            this::beforeData),
        Plant.of("missed", "a client sees a change without a notification", this::missed),
        new Plant(
            "missed-before-another",
            "missed",
            "a client is not notified of one change, although it can read a later change",
            this::missedBeforeAnother),
        Plant.of("ordered", "notifications arrive out of order", this::ordered),
        Plant.of("twice", "a client is notified again without setting a new watch", this::twice));
  }

  /** A key that was written once. */
  private record Key(String name, int writer, long value) {
    Answer first() {
      return shown(value, 0);
    }
  }

  private Key key(Script script) {
    long value = changes++;
    Key key = new Key("w" + value, script.process(), value);
    Request write = write(key.name(), value);
    script.record(key.writer(), write, written(write, 0));
    return key;
  }

  /** Writes the key again; returns what an observation would then see. */
  private Answer changed(Script script, Key key) {
    Request write = write(key.name(), changes++);
    script.record(key.writer(), write, written(write, 1));
    return shown(write.number(), 1);
  }

  private static int observer(Script script, Key key) {
    int observer = script.process();
    script.record(observer, observe(key.name()), key.first());
    return observer;
  }

  private void beforeData(Script script) {
    Key key = key(script);
    int observer = observer(script, key);
    changed(script, key);
    script.notice(observer, "watch", key.name(), CHANGED);
    script.fake(observer, observe(key.name()), key.first());
  }

  private void missed(Script script) {
    Key key = key(script);
    int observer = observer(script, key);
    script.fake(observer, observe(key.name()), changed(script, key));
  }

  private void missedBeforeAnother(Script script) {
    Key key = key(script);
    int observer = observer(script, key);
    changed(script, key);
    Key other = key(script);
    script.fake(observer, observe(other.name()), other.first());
  }

  private void ordered(Script script) {
    Key first = key(script);
    Key second = key(script);
    int observer = observer(script, first);
    script.record(observer, observe(second.name()), second.first());
    changed(script, first);
    changed(script, second);
    script.fakeNotice(observer, "watch", second.name(), CHANGED);
    script.notice(observer, "watch", first.name(), CHANGED);
  }

  private void twice(Script script) {
    Key key = key(script);
    int observer = observer(script, key);
    changed(script, key);
    script.notice(observer, "watch", key.name(), CHANGED);
    script.fakeNotice(observer, "watch", key.name(), CHANGED);
  }
}
