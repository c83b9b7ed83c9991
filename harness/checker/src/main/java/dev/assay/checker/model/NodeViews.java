package dev.assay.checker.model;

import dev.assay.checker.history.OperationRecord;
import dev.assay.checker.verdict.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Finds the nodes that the operations on a tree concern, and builds their views. */
final class NodeViews {
  /** Beyond this many children, their views omit the parent's listings (quadratic cost). */
  private static final int MOST_CHILDREN = 100;

  private static final long SEVERAL = Long.MIN_VALUE;
  private static final ZnodeModel TREE = new ZnodeModel();

  /** The operations that concern each node; {@code ofParents} has listings and deletes. */
  private final Map<String, List<OperationRecord>> operations = new LinkedHashMap<>();

  private final Map<String, List<OperationRecord>> ofParents = new HashMap<>();
  private final Map<String, List<String>> children = new HashMap<>();

  private NodeViews() {}

  static List<Model.View<?, ?>> of(List<OperationRecord> history) {
    NodeViews views = new NodeViews();
    history.forEach(views::collect);
    views.ofParents.forEach(views::lookInLists);
    return views.views();
  }

  private void collect(OperationRecord operation) {
    ZnodeModel.Call call = TREE.interpret(operation);
    if (call == null) {
      return;
    }
    add(call.path(), operation);
    String parent = ZnodeTree.parent(call.path());
    if (call.f().equals("create") && !call.path().equals("/")) {
      add(parent, operation);
    }
    if (call.error().isEmpty() && (call.f().equals("children") || call.f().equals("delete"))) {
      ofParents.computeIfAbsent(call.path(), _ -> new ArrayList<>()).add(operation);
      call.children()
          .forEach(name -> know(call.path().equals("/") ? "/" + name : call.path() + "/" + name));
    }
  }

  private void add(String path, OperationRecord operation) {
    know(path);
    operations.computeIfAbsent(path, _ -> new ArrayList<>()).add(operation);
  }

  private void know(String path) {
    if (!operations.containsKey(path) && !path.equals("/")) {
      operations.put(path, new ArrayList<>());
      children.computeIfAbsent(ZnodeTree.parent(path), _ -> new ArrayList<>()).add(path);
    }
  }

  private void lookInLists(String parent, List<OperationRecord> lists) {
    List<String> names = children.getOrDefault(parent, List.of());
    if (names.size() <= MOST_CHILDREN) {
      for (String child : names) {
        operations.computeIfAbsent(child, _ -> new ArrayList<>()).addAll(lists);
      }
    }
  }

  private List<Model.View<?, ?>> views() {
    List<Model.View<?, ?>> contents = new ArrayList<>();
    List<Model.View<?, ?>> versions = new ArrayList<>();
    operations.forEach((path, own) -> {
      own.sort(Comparator.comparingLong(OperationRecord::invokeIndex));
      Map<String, Long> seenWith = seenWith(path, own);
      if (!seenWith.containsValue(SEVERAL)) {
        contents.add(new Model.View<>(new NodeView(path, false, seenWith), own));
      }
      if (own.stream().allMatch(each -> followsOnVersion(path, each))) {
        versions.add(new Model.View<>(new NodeView(path, true, Map.of()), own));
      }
    });
    contents.addAll(versions);
    return contents;
  }

  /** For data set without a reported version, the version with which it was read. */
  private static Map<String, Long> seenWith(String path, List<OperationRecord> own) {
    Map<String, Long> seen = new HashMap<>();
    Map<String, Long> needed = new HashMap<>();
    List<ZnodeModel.Call> calls =
        own.stream()
            .map(TREE::interpret)
            .filter(Objects::nonNull)
            .filter(call -> call.path().equals(path) && call.error().isEmpty())
            .toList();
    for (ZnodeModel.Call call : calls) {
      if (call.f().equals("get") && call.version() >= 0) {
        seen.merge(
            call.data(), call.version(), (one, other) -> one.equals(other) ? one : (Long) SEVERAL);
      }
    }
    for (ZnodeModel.Call call : calls) {
      Long version = seen.get(call.data());
      if (call.f().equals("set") && call.version() < 0 && version != null) {
        needed.put(call.data(), version);
      }
    }
    return needed;
  }

  /** False only for a set of this node, not failed, with no expected or reported version. */
  private static boolean followsOnVersion(String path, OperationRecord operation) {
    ZnodeModel.Call call = TREE.interpret(operation);
    return call == null
        || !call.path().equals(path)
        || !call.f().equals("set")
        || !call.error().isEmpty()
        || call.version() >= 0
        || call.expected() >= 0;
  }

  /**
   * One node of a tree as an object of its own. It keeps what each call implies about this node, as
   * a closed-form effect, and drops the rest. So a history that is legal for the tree is legal
   * here, and a violation here is a violation there.
   *
   * <p>Each node has two views. The content view tracks data and version together and treats every
   * change as a blind write: a value read must have been written and not yet replaced. The version
   * view tracks only versions, but each change requires the version that it reports having found.
   *
   * @param seenWith the version with which data was read, where the change reported none
   */
  record NodeView(String path, boolean byVersions, Map<String, Long> seenWith)
      implements RegisterLike<NodeView.State, NodeView.Glimpse> {
    private static final long UNSAID = -1;

    /** Whether the node exists, and its data and version if so. */
    record State(boolean there, String data, long version) {}

    /** A call on the tree, and its effect on this node. */
    record Glimpse(ZnodeModel.Call call, Effect<State> effect) {}

    private static final State ABSENT = new State(false, "", UNSAID);
    private static final Effect<State> IS_ABSENT = new Effect<>(ABSENT, null, null);
    private static final Effect<State> IS_THERE = new Effect<>(null, ABSENT, null);

    @Override
    public State initial() {
      return path.equals("/") ? state("", 0) : ABSENT;
    }

    private State state(String data, long version) {
      return new State(true, byVersions ? "" : data, version);
    }

    @Override
    public @Nullable Glimpse interpret(OperationRecord operation) {
      ZnodeModel.Call call = TREE.interpret(operation);
      Effect<State> effect = call == null ? null : glimpse(call);
      return call == null || effect == null ? null : new Glimpse(call, effect);
    }

    private @Nullable Effect<State> glimpse(ZnodeModel.Call call) {
      if (call.path().equals(path)) {
        return call.error().isEmpty() ? done(call) : refused(call);
      }
      if (ZnodeTree.parent(call.path()).equals(path)) {
        return ofChild(call);
      }
      return call.path().equals(ZnodeTree.parent(path)) ? ofParent(call) : null;
    }

    private Effect<State> done(ZnodeModel.Call call) {
      return switch (call.f()) {
        case "create" -> became(byVersions ? ABSENT : null, state(call.data(), 0));
        case "set" -> set(call);
        case "delete" ->
            became(byVersions && call.expected() >= 0 ? state("", call.expected()) : null, ABSENT);
        case "exists" ->
            call.version() < 0
                ? IS_ABSENT
                : byVersions ? was(call.data(), call.version()) : IS_THERE;
        case "get" -> call.version() < 0 ? IS_THERE : was(call.data(), call.version());
        default -> IS_THERE;
      };
    }

    private Effect<State> set(ZnodeModel.Call call) {
      if (byVersions) {
        long before = call.version() < 0 ? call.expected() : call.version() - 1;
        return became(state("", before), state("", before + 1));
      }
      long said = call.version() < 0 ? seenWith.getOrDefault(call.data(), UNSAID) : call.version();
      return became(null, state(call.data(), said));
    }

    private Effect<State> was(String data, long version) {
      return new Effect<>(state(data, version), null, null);
    }

    private static Effect<State> became(@Nullable State before, State after) {
      return new Effect<>(before, null, after);
    }

    private Effect<State> refused(ZnodeModel.Call call) {
      return switch (call.error()) {
        case "no-node" -> IS_ABSENT;
        case "bad-version" ->
            byVersions ? new Effect<>(null, state("", call.expected()), null) : IS_THERE;
        default -> IS_THERE;
      };
    }

    /** Creating a child shows that the parent exists, unless it fails with {@code no-node}. */
    private static @Nullable Effect<State> ofChild(ZnodeModel.Call call) {
      if (!call.f().equals("create") || !call.known()) {
        return null;
      }
      return call.error().equals("no-node") ? IS_ABSENT : IS_THERE;
    }

    /** A listing shows whether this node exists; a deleted parent had no children. */
    private @Nullable Effect<State> ofParent(ZnodeModel.Call call) {
      if (!call.error().isEmpty() || !call.known()) {
        return null;
      }
      String name = path.substring(path.lastIndexOf('/') + 1);
      return switch (call.f()) {
        case "children" -> call.children().contains(name) ? IS_THERE : IS_ABSENT;
        case "delete" -> IS_ABSENT;
        default -> null;
      };
    }

    @Override
    public @Nullable State step(State state, Glimpse call) {
      Effect<State> effect = call.effect();
      if ((effect.requires() != null && !effect.requires().equals(state))
          || state.equals(effect.excludes())) {
        return null;
      }
      return effect.produces() == null ? state : effect.produces();
    }

    @Override
    public boolean readOnly(Glimpse call) {
      return call.effect().produces() == null;
    }

    @Override
    public Effect<State> effect(Glimpse call) {
      return call.effect();
    }

    @Override
    public boolean wouldHaveMade(OperationRecord operation, State state) {
      return !byVersions
          && operation.invoke().value() instanceof Map<?, ?> asked
          && path.equals(asked.get("path"))
          && state.data().equals(asked.get("data"));
    }

    @Override
    public String describe(Glimpse call) {
      return TREE.describe(call.call());
    }

    @Override
    public String describeState(State state) {
      if (!state.there()) {
        return "absent";
      }
      String version = "version " + state.version();
      return byVersions
          ? version
          : Words.value(state.data()) + (state.version() < 0 ? "" : ", " + version);
    }
  }
}
