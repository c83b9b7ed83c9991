package dev.assay.checker.model;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.HistoryException;
import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Words;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A tree of znodes as one object, with {@code create}, {@code delete}, {@code set}, {@code get},
 * {@code exists} and {@code children}. Initially only the root exists.
 *
 * <p>Each entry's value is a map. An invocation has {@code path} and, where they apply, {@code
 * data} and the expected {@code version} (-1 or absent for any). The completion adds the result:
 * {@code data} and {@code version} for get, {@code version} for set and exists (-1 if there was no
 * such node), and the names in {@code children} for children. An exists of a missing node may also
 * fail with {@code no-node}. The errors {@code no-node}, {@code node-exists}, {@code not-empty} and
 * {@code bad-version} constrain the state; other failures are ignored.
 */
public record ZnodeModel() implements Model<Map<String, ZnodeModel.Znode>, ZnodeModel.Call> {
  private static final String ROOT = "/";
  private static final Set<String> REFUSALS =
      Set.of("no-node", "node-exists", "not-empty", "bad-version");

  /** A node's data and version (the number of times it was set). */
  public record Znode(String data, long version) {}

  /**
   * A call on the tree.
   *
   * @param error the reason for the failure; empty if the call did not fail
   * @param expected the version that a set or a delete expects; -1 for any
   * @param version the version returned; -1 if there was none
   * @param known whether the result is known
   */
  public record Call(
      String f,
      String path,
      String data,
      long expected,
      long version,
      List<String> children,
      String error,
      boolean known) {}

  @Override
  public Map<String, Znode> initial() {
    return Map.of(ROOT, new Znode("", 0));
  }

  @Override
  public @Nullable Call interpret(OperationRecord operation) {
    Entry invoke = operation.invoke();
    Entry answer = operation.indeterminate() ? null : operation.completion();
    Map<?, ?> asked = fields(invoke);
    Map<?, ?> seen = answer != null && answer.value() != null ? fields(answer) : Map.of();
    String error = answer != null && answer.type() == EntryType.FAIL ? answer.error() : "";
    String f = invoke.f();
    if (!reads(f) && !ZnodeTree.changes(f)) {
      throw HistoryException.at(invoke, "a znode tree does not support the operation %s", f);
    }
    if (error == null
        || (!error.isEmpty() && !REFUSALS.contains(error))
        || (reads(f) && answer == null)) {
      return null;
    }
    boolean changes = f.equals("set") || f.equals("delete");
    return new Call(
        f,
        text(invoke, asked, "path"),
        f.equals("get") && !error.isEmpty() ? "" : data(invoke, asked, seen),
        changes ? number(asked) : -1,
        f.equals("create") || f.equals("children") ? -1 : number(seen),
        f.equals("children") ? children(seen) : List.of(),
        error,
        answer != null);
  }

  /** Called millions of times: a switch is faster than a set. */
  private static boolean reads(String f) {
    return switch (f) {
      case "get", "exists", "children" -> true;
      default -> false;
    };
  }

  private static String data(Entry invoke, Map<?, ?> asked, Map<?, ?> seen) {
    return switch (invoke.f()) {
      case "create", "set" -> text(invoke, asked, "data");
      case "get" -> text(invoke, seen, "data");
      default -> "";
    };
  }

  private static Map<?, ?> fields(Entry entry) {
    if (entry.value() instanceof Map<?, ?> map) {
      return map;
    }
    throw HistoryException.at(
        entry, "the value of a znode operation must be a map, not %s", entry.value());
  }

  private static String text(Entry entry, Map<?, ?> fields, String name) {
    Object value = fields.get(name);
    if (value instanceof String text) {
      return text;
    }
    if (value == null && !name.equals("path")) {
      return "";
    }
    throw HistoryException.at(entry, "%s is not a string: %s", name, value);
  }

  private static long number(Map<?, ?> fields) {
    return fields.get("version") instanceof Long version ? version : -1;
  }

  private static List<String> children(Map<?, ?> fields) {
    return fields.get("children") instanceof List<?> names && !names.isEmpty()
        ? names.stream().map(String::valueOf).distinct().toList()
        : List.of();
  }

  @Override
  public @Nullable Map<String, Znode> step(Map<String, Znode> state, Call call) {
    ZnodeTree tree = new ZnodeTree(state);
    if (!tree.step(call)) {
      return null;
    }
    return readOnly(call) ? state : new HashMap<>(tree.nodes());
  }

  @Override
  public Walk<Call> walk() {
    return new ZnodeTree(initial());
  }

  @Override
  public boolean readOnly(Call call) {
    return !call.error().isEmpty() || reads(call.f());
  }

  /** The root's child at or above the path; only calls on the root span several parts. */
  @Override
  public @Nullable String part(Call call) {
    if (call.path().isEmpty() || call.path().equals(ROOT)) {
      return null;
    }
    int second = call.path().indexOf('/', 1);
    return second < 0 ? call.path() : call.path().substring(0, second);
  }

  @Override
  public List<View<?, ?>> views(List<OperationRecord> operations) {
    return NodeViews.of(operations);
  }

  @Override
  public Object subject(Call call) {
    return call.path();
  }

  /** Whole nodes can be removed if no remaining call depends on their existence. */
  @Override
  public boolean separable(Collection<Call> left, Collection<Call> rest) {
    Set<String> gone = new HashSet<>();
    Set<String> parentsOfGone = new HashSet<>();
    for (Call call : left) {
      if (!readOnly(call)) {
        gone.add(call.path());
        parentsOfGone.add(ZnodeTree.parent(call.path()));
      }
    }
    return rest.stream()
        .noneMatch(call ->
            gone.contains(call.path())
                || (call.f().equals("create") && gone.contains(ZnodeTree.parent(call.path())))
                || (seesChildren(call) && parentsOfGone.contains(call.path())));
  }

  private static boolean seesChildren(Call call) {
    return call.f().equals("children") || call.error().equals("not-empty");
  }

  @Override
  public long stateBytes(Map<String, Znode> state) {
    return 64 + ZnodeTree.BYTES_PER_NODE * state.size();
  }

  @Override
  public String describe(Call call) {
    String what =
        switch (call.f()) {
          case "get" ->
              "get of %s (returned %s, version %d)"
                  .formatted(call.path(), Words.value(call.data()), call.version());
          case "children" -> "listing of %s (children: %s)".formatted(call.path(), call.children());
          case "exists" ->
              "exists of %s (found %s)"
                  .formatted(
                      call.path(), call.version() < 0 ? "no node" : "version " + call.version());
          case "create" -> "create of %s with %s".formatted(call.path(), Words.value(call.data()));
          case "set" ->
              "set of %s to %s%s"
                  .formatted(
                      call.path(),
                      Words.value(call.data()),
                      call.version() < 0 ? "" : ", version " + call.version());
          default -> call.f() + " of " + call.path();
        };
    return call.error().isEmpty()
        ? what
        : "%s of %s (error %s)".formatted(call.f(), call.path(), call.error());
  }

  @Override
  public String describeState(Map<String, Znode> state) {
    return String.join(", ", new TreeSet<>(state.keySet()));
  }
}
