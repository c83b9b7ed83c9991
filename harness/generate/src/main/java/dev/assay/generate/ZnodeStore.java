package dev.assay.generate;

import dev.assay.checker.history.Hint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A tree of znodes: directories, created first, with at most ten children each. A response's hint
 * is the zxid at which its operation took effect.
 */
final class ZnodeStore extends Store {
  private static final String[] KINDS = {"create", "set", "set", "get", "get", "exists", "delete"};
  private static final int CHILDREN = 10;
  private static final String OLD = "old";
  private static final String NEW = "new";

  private record Znode(String data, long version) {}

  private final Map<String, Znode> nodes = new HashMap<>();
  private final Map<String, TreeSet<String>> children = new HashMap<>();
  private long drawn;
  private long zxid;

  ZnodeStore(Setup setup) {
    super(setup);
  }

  @Override
  public Request draw(int process) {
    long number = drawn++;
    if (number < keys) {
      return Request.change("create", Fields.of("path", "/d" + number, "data", ""));
    }
    String directory = "/d" + random.nextInt(keys);
    if (random.nextInt(20) == 0) {
      return new Request("children", null, Map.of("path", directory), false);
    }
    String f = KINDS[random.nextInt(KINDS.length)];
    String path = directory + "/n" + random.nextInt(CHILDREN);
    return switch (f) {
      case "create", "set" ->
          Request.change(f, Fields.of("path", path, "data", Long.toString(number)));
      case "delete" -> Request.change(f, Map.of("path", path));
      default -> new Request(f, null, Map.of("path", path), false);
    };
  }

  @Override
  public boolean losable(int process, Request request) {
    return !parent(Fields.text(request, "path")).isEmpty();
  }

  @Override
  public Hint hint(long effects) {
    return new Hint("zxid", "tree", Long.toString(zxid));
  }

  private static String parent(String path) {
    return path.substring(0, path.lastIndexOf('/'));
  }

  @Override
  public Answer perform(int process, Request request) {
    String f = request.f();
    String path = Fields.text(request, "path");
    Znode node = nodes.get(path);
    boolean create = f.equals("create");
    Map<String, Object> result = new HashMap<>(Fields.all(request));
    if (f.equals("exists")) {
      result.put("version", node == null ? -1L : node.version());
    } else if (create
        ? !parent(path).isEmpty() && !nodes.containsKey(parent(path))
        : node == null) {
      return Answer.fail(result, "no-node");
    } else if (create && node != null) {
      return Answer.fail(result, "node-exists");
    } else {
      change(f, path, node, result);
    }
    return Answer.ok(result);
  }

  private void change(String f, String path, @Nullable Znode node, Map<String, Object> result) {
    String name = path.substring(path.lastIndexOf('/') + 1);
    TreeSet<String> siblings = children.computeIfAbsent(parent(path), _ -> new TreeSet<>());
    long version = node == null ? 0 : node.version();
    zxid += List.of("create", "delete", "set").contains(f) ? 1 : 0;
    switch (f) {
      case "create" -> {
        nodes.put(path, new Znode(String.valueOf(result.get("data")), 0));
        siblings.add(name);
      }
      case "delete" -> {
        nodes.remove(path);
        siblings.remove(name);
      }
      case "set" -> {
        nodes.put(path, new Znode(String.valueOf(result.get("data")), version + 1));
        result.put("version", version + 1);
      }
      case "children" ->
          result.put("children", List.copyOf(children.getOrDefault(path, new TreeSet<>())));
      default -> {
        result.put("data", node == null ? "" : node.data());
        result.put("version", version);
      }
    }
  }

  @Override
  public List<Plant> plants() {
    return PLANTS;
  }

  /** Each plant uses its own node below the root. */
  private static final List<Plant> PLANTS =
      List.of(
          existing(
              "stale-read",
              "stale-read",
              "a get shows data that was replaced",
              (script, path) -> {
                script.run("set", holding(path, NEW));
                script.run("get", Map.of("path", path));
                got(script, path, OLD);
              }),
          existing(
              "lost-write",
              "lost-write",
              "an acknowledged set operation is never seen",
              (script, path) -> {
                set(script, path, 1);
                script.run("get", Map.of("path", path));
              }),
          existing(
              "phantom-read",
              "phantom-read",
              "a get shows data that no client wrote",
              (script, path) -> got(script, path, "nobody wrote this")),
          existing(
              "wrong-version",
              "phantom-value",
              "a set operation does not return the previous version plus one",
              (script, path) -> set(script, path, 2)),
          existing(
              "created-twice",
              "double-cas",
              "a create succeeds although the node exists",
              ZnodeStore::created),
          missing(
              "orphan",
              "non-linearizable",
              "a node is created without its parent",
              (script, path) -> created(script, path + "/child")),
          missing(
              "wrong-refusal",
              "non-linearizable",
              "a create fails with node-exists although the node is absent",
              (script, path) -> refused(script, "create", holding(path, OLD), "node-exists")),
          existing(
              "vanished",
              "lost-write",
              "a created node is missing",
              (script, path) -> refused(script, "get", Map.of("path", path), "no-node")),
          existing(
              "resurrected",
              "revived-key",
              "a deleted node still exists",
              (script, path) -> {
                script.run("delete", Map.of("path", path));
                got(script, path, OLD);
              }),
          existing(
              "missing-child",
              "lost-write",
              "a child that was created is not listed",
              (script, path) -> {
                script.run("create", holding(path + "/child", OLD));
                listed(script, path, List.of());
              }),
          existing(
              "phantom-child",
              "non-linearizable",
              "a child that no client created is listed",
              (script, path) -> listed(script, path, List.of("child"))));

  /** A plant on an absent node, whose path is made unique by a fresh process number. */
  private static Plant missing(
      String name, String anomaly, String description, BiConsumer<Script, String> script) {
    return new Plant(
        name, anomaly, description, each -> script.accept(each, "/plant" + each.process()));
  }

  /** A plant on a node that is created first. */
  private static Plant existing(
      String name, String anomaly, String description, BiConsumer<Script, String> script) {
    return missing(
        name,
        anomaly,
        description,
        (each, path) -> {
          each.run("create", holding(path, OLD));
          script.accept(each, path);
        });
  }

  private static Map<String, Object> holding(String path, String data) {
    return Fields.of("path", path, "data", data);
  }

  /** Records an untrue operation whose response adds {@code seen} to the request. */
  private static void shows(Script script, String f, Map<String, ?> asked, Map<String, ?> seen) {
    Map<String, Object> all = new TreeMap<>(asked);
    all.putAll(seen);
    script.fake(f, asked, Answer.ok(all));
  }

  private static void refused(Script script, String f, Object asked, String error) {
    script.fake(f, asked, Answer.fail(asked, error));
  }

  private static void got(Script script, String path, String data) {
    shows(script, "get", Map.of("path", path), Map.of("data", data, "version", 0L));
  }

  private static void set(Script script, String path, long version) {
    shows(script, "set", holding(path, NEW), Map.of("version", version));
  }

  private static void created(Script script, String path) {
    script.fake("create", holding(path, NEW), Answer.ok(holding(path, NEW)));
  }

  private static void listed(Script script, String path, List<String> names) {
    shows(script, "children", Map.of("path", path), Map.of("children", names));
  }
}
