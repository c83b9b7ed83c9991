package dev.assay.generate;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Private nodes. Each process may {@code enter} its own, {@code write} and {@code leave} it, and
 * {@code listen} for its own changes. A {@code pry} into another's node is refused.
 */
final class AccessService extends Store {
  private static final Map<String, String> CHANGES =
      Map.of("enter", "created", "write", "data-changed", "leave", "deleted");

  private final TreeMap<Integer, String> inside = new TreeMap<>();
  private final Set<Integer> listening = new HashSet<>();
  private long boxes;

  AccessService(Setup setup) {
    super(setup);
  }

  private static Map<String, Object> user(int process) {
    return Map.of("user", "p" + process);
  }

  private static Request listen(int process) {
    return Request.read("listen", null, user(process));
  }

  private Request enter(int process) {
    return Request.change("enter", "c" + boxes++ / 9 + "/p" + process, user(process));
  }

  private static Request pry(int process, String key) {
    return Request.read("pry", key, Fields.with(user(process), "by", "read"));
  }

  @Override
  public void begin(Script script) {
    int owner = script.process();
    script.run(owner, listen(owner));
    Request enter = enter(owner);
    String key = String.valueOf(enter.key());
    script.run(owner, enter);
    script.run(owner, Request.change("write", key, user(owner)));
    int other = script.process();
    script.run(other, pry(other, key));
    script.run(owner, Request.change("leave", key, user(owner)));
  }

  @Override
  public Request draw(int process) {
    if (!listening.contains(process) && random.nextBoolean()) {
      return listen(process);
    }
    List<String> others = new ArrayList<>(inside.values());
    others.removeIf(key -> key.endsWith("/p" + process));
    if (!others.isEmpty() && random.nextInt(5) < 2) {
      return pry(process, others.get(random.nextInt(others.size())));
    }
    String own = inside.get(process);
    return own == null
        ? enter(process)
        : Request.change(random.nextInt(5) < 2 ? "leave" : "write", own, user(process));
  }

  @Override
  public Answer perform(int process, Request request) {
    String key = String.valueOf(request.key());
    switch (request.f()) {
      case "listen" -> listening.add(process);
      case "pry" -> {
        return found(request, inside.containsValue(key) ? "refused" : "nothing");
      }
      case "enter" -> inside.put(process, key);
      case "leave" -> inside.remove(process);
      default -> {}
    }
    if (listening.contains(process) && CHANGES.containsKey(request.f())) {
      sessions.post(new Sessions.Notice(process, "watch", key, change(request.f())));
    }
    return found(request, "done");
  }

  private static Map<String, Object> change(String f) {
    return Map.of("change", CHANGES.getOrDefault(f, ""));
  }

  private static Answer found(Request request, String what) {
    return Answer.ok(Fields.with(Fields.all(request), "found", what));
  }

  @Override
  public void ended(int process) {
    listening.remove(process);
  }

  @Override
  public void lost(int process) {
    ended(process);
    inside.remove(process);
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        Plant.of("trespass", "a client reads another client's znode", this::trespass),
        Plant.of("overheard", "a client's watch fires for another client's znode", this::overheard),
        Plant.of(
            "locked-out", "a client is denied access to its own znode", s -> own(s, "refused")),
        Plant.of(
            "vanished", "a znode is missing although no client deleted it", s -> own(s, "nothing")),
        Plant.of("missed", "a watching client is not notified of a change", s -> own(s, "done")),
        Plant.of("twice", "a watching client is notified of a change twice", this::twice));
  }

  /** Makes {@code owner} listen and enter a node; returns the enter request. */
  private Request entered(Script script, int owner) {
    script.run(owner, listen(owner));
    Request enter = enter(owner);
    script.run(owner, enter);
    return enter;
  }

  private void trespass(Script script) {
    Request enter = entered(script, script.process());
    int other = script.process();
    Request pry = pry(other, String.valueOf(enter.key()));
    script.fake(other, pry, found(pry, "done"));
  }

  private void overheard(Script script) {
    Request enter = entered(script, script.process());
    int other = script.process();
    script.run(other, listen(other));
    script.fakeNotice(other, "watch", enter.key(), change("enter"));
  }

  private void own(Script script, String answer) {
    int owner = script.process();
    Request write = Request.change("write", entered(script, owner).key(), user(owner));
    script.fake(owner, write, found(write, answer));
  }

  private void twice(Script script) {
    int owner = script.process();
    script.fakeNotice(owner, "watch", entered(script, owner).key(), change("enter"));
  }
}
