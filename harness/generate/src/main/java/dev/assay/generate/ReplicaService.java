package dev.assay.generate;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A small tree, partly ephemeral, whose reads return full stats. {@code change} creates, sets or
 * deletes a znode, {@code look} reads one, and {@code inspect} reads all. At the end every node is
 * inspected twice.
 */
final class ReplicaService extends Store {
  private static final int FOLDERS = 5;
  private static final int NAMES = 6;
  private static final double LOOKS = 0.4;

  /** The server clock's start, in milliseconds since 1970; each change advances it by one. */
  private static final long EPOCH_MILLIS = 1_700_000_000_000L;

  private final TreeMap<String, Node> nodes = new TreeMap<>();
  private long zxid;
  private long nextMark;

  ReplicaService(Setup setup) {
    super(setup);
  }

  /** A znode: its stat as returned, and the process whose session owns it, or -1. */
  private record Node(Map<String, Object> stat, String data, int process) {
    Node with(String field, Object value) {
      return new Node(Fields.with(stat, field, value), data, process);
    }

    Node plus(String field, long more) {
      return with(field, (Long) stat.getOrDefault(field, 0L) + more);
    }
  }

  private Map<String, Object> stat(String path, String owner) {
    Map<String, Object> stat = new LinkedHashMap<>(Map.of("path", path));
    List.of("czxid", "mzxid", "pzxid").forEach(field -> stat.put(field, zxid));
    List.of("ctime", "mtime").forEach(field -> stat.put(field, EPOCH_MILLIS + zxid));
    stat.putAll(Fields.of("version", 0L, "childVersion", 0L));
    stat.putAll(Fields.of("owner", owner, "children", 0L));
    return stat;
  }

  @Override
  public void begin(Script script) {
    int process = script.process();
    for (int number = 0; number < FOLDERS; number++) {
      script.run(process, create("/t" + number, "persistent"));
    }
    script.run(process, look("/t0"));
  }

  @Override
  public void finish(Script script) {
    List<Integer> observers = script.observers();
    for (int turn = 0; turn < 2; turn++) {
      observers.forEach(observer -> script.run(observer, inspect()));
    }
  }

  private Map<String, Object> change(String op, String path) {
    return Fields.with(Fields.of("op", op, "path", path), "data", "d" + nextMark++);
  }

  private Request create(String path, String mode) {
    return Request.change("change", Fields.with(change("create", path), "mode", mode));
  }

  private Request set(String path) {
    return Request.change("change", change("set", path));
  }

  private static Request delete(String path) {
    return Request.change("change", Fields.of("op", "delete", "path", path));
  }

  private static Request look(String path) {
    return Request.read("look", null, Map.of("path", path));
  }

  private static Request inspect() {
    return Request.read("inspect");
  }

  @Override
  public Request draw(int process) {
    String path = "/t" + random.nextInt(FOLDERS) + "/c" + random.nextInt(NAMES);
    if (random.nextDouble() < LOOKS) {
      return look(path);
    }
    if (!nodes.containsKey(path)) {
      return create(path, random.nextInt(3) == 0 ? "ephemeral" : "persistent");
    }
    return random.nextDouble() < 0.6 ? set(path) : delete(path);
  }

  @Override
  public Answer perform(int process, Request request) {
    String path = Fields.text(request, "path");
    @Nullable Node node = nodes.get(path);
    return switch (request.f()) {
      case "look" -> Answer.ok(node == null ? request.value() : node.stat);
      case "inspect" -> Answer.ok(all());
      default -> change(process, path, node, request);
    };
  }

  private List<Map<String, Object>> all() {
    List<Map<String, Object>> all = new ArrayList<>();
    nodes.values().forEach(node -> all.add(Fields.with(node.stat, "data", node.data)));
    return all;
  }

  private Answer change(int process, String path, @Nullable Node node, Request request) {
    String op = Fields.text(request, "op");
    if (op.equals("create") != (node == null)) {
      return request.fail("the change was refused: " + (node == null ? "NO_NODE" : "NODE_EXISTS"));
    }
    zxid++;
    String data = Fields.text(request, "data");
    if (node == null) {
      boolean ephemeral = Fields.text(request, "mode").equals("ephemeral");
      String owner = ephemeral ? String.valueOf(sessions.of(process)) : "";
      nodes.put(path, new Node(stat(path, owner), data, ephemeral ? process : -1));
      children(path, 1);
      return Answer.ok(Fields.with(Fields.all(request), "created", path));
    }
    if (op.equals("set")) {
      Node set = node.with("mzxid", zxid).with("mtime", EPOCH_MILLIS + zxid).plus("version", 1);
      nodes.put(path, new Node(set.stat, data, node.process));
    } else {
      remove(path);
    }
    return request.ok();
  }

  private void remove(String path) {
    nodes.remove(path);
    children(path, -1);
  }

  /** Updates the stat of the parent of {@code path}, which gained or lost a child. */
  private void children(String path, int more) {
    nodes.computeIfPresent(
        path.substring(0, path.lastIndexOf('/')),
        (_, folder) -> folder.with("pzxid", zxid).plus("childVersion", 1).plus("children", more));
  }

  @Override
  public void ended(int process) {
    zxid++;
    nodes.entrySet().stream()
        .filter(each -> each.getValue().process == process)
        .map(Map.Entry::getKey)
        .toList()
        .forEach(this::remove);
  }

  @Override
  public List<Plant> plants() {
    return List.of(
        Plant.of(
            "diverged",
            "two servers show different timestamps for one change",
            script -> {
              String path = created(script);
              script.run(script.process(), look(path));
              Node node = Objects.requireNonNull(nodes.get(path));
              Map<String, Object> shown = Fields.with(node.stat, "mtime", EPOCH_MILLIS - 3);
              script.fake(script.process(), look(path), Answer.ok(shown));
            }),
        new Plant(
            "late",
            "diverged",
            "a server does not show a change that another one has shown",
            script -> {
              String path = created(script);
              Answer before = Answer.ok(all());
              script.run(script.process(), set(path));
              script.run(script.process(), inspect());
              script.fake(script.process(), inspect(), before);
            }),
        Plant.of(
            "missing",
            "a server does not show a znode that another one has shown",
            script -> {
              String path = created(script);
              script.run(script.process(), inspect());
              List<Map<String, Object>> shown = all();
              shown.removeIf(each -> path.equals(each.get("path")));
              script.fake(script.process(), inspect(), Answer.ok(shown));
            }));
  }

  /** Creates a znode that no other process changes; returns its path. */
  private String created(Script script) {
    String path = "/p" + nextMark;
    script.run(script.process(), create(path, "persistent"));
    return path;
  }
}
