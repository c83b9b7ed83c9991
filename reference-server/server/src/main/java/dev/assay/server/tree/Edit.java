package dev.assay.server.tree;

import dev.assay.server.broadcast.Configuration;
import dev.assay.server.client.WatchType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * Applies one request to the znodes. A failed request changes nothing; a multi is undone by
 * restoring the tree and the sessions that it began with.
 */
class Edit {
  /** The largest number that keeps sequential names at ten digits, and so in order. */
  static final long MAX_SEQUENCE = 9_999_999_999L;

  private final Caller caller;
  private final long position;
  private final boolean counting;
  private final long timeMillis;
  private final List<Change> changes = new ArrayList<>(2);
  private Tree tree;
  private TreePMap<Long, Session> sessions;

  Edit(State state, Caller caller, long position) {
    this.tree = state.tree();
    this.sessions = state.sessions();
    this.caller = caller;
    this.position = position;
    this.counting = state.full();
    this.timeMillis = state.lastTimeMillis();
  }

  Tree tree() {
    return tree;
  }

  TreePMap<Long, Session> sessions() {
    return sessions;
  }

  List<Change> changes() {
    return changes;
  }

  Result apply(Request request) {
    return switch (request) {
      case Request.Create create -> create(create);
      case Request.Delete delete -> delete(delete);
      case Request.SetData setData -> setData(setData);
      case Request.SetAcl setAcl -> setAcl(setAcl);
      case Request.Check check -> check(check);
      case Request.Import(String path, Znode node) -> importNode(path, node);
      case Request.Refused(Code code) -> new Result.Failed(code);
      case Request.Multi multi -> multi(multi);
      case Request.SetMembers(var change) -> showMembers(change.to().at(position));
      case Request.Reconfig _ -> new Result.Failed(Code.RECONFIG_DISABLED);
      case Request.DeleteContainer(String path) -> deleteContainer(path);
      case Request.CreateSession _,
          Request.AttachSession _,
          Request.CloseSession _,
          Request.BeginTerm _ ->
          throw new IllegalStateException("not a node operation: " + request);
    };
  }

  Result multi(Request.Multi multi) {
    Tree before = tree;
    TreePMap<Long, Session> sessionsBefore = sessions;
    List<Result> results = new ArrayList<>();
    for (Request.Single request : multi.requests()) {
      Result result = apply(request);
      if (result instanceof Result.Failed(Code code)) {
        undo(before, sessionsBefore);
        return Result.MultiFailed.at(results.size(), multi.requests().size(), code);
      }
      results.add(result);
    }
    return new Result.MultiDone(results);
  }

  void undo(Tree treeBefore, TreePMap<Long, Session> sessionsBefore) {
    tree = treeBefore;
    sessions = sessionsBefore;
    changes.clear();
  }

  /** Removes the session and its ephemeral nodes. */
  void close(Session closed) {
    deleteEphemerals(closed);
    sessions = sessions.minus(closed.id());
  }

  /** In the order of their paths. */
  void deleteEphemerals(Session closed) {
    closed.ephemerals().forEach(this::remove);
  }

  private Result create(Request.Create request) {
    String path = request.path();
    int slash = path.lastIndexOf('/');
    if (slash < 0 || path.indexOf('\0') >= 0 || tooLarge(request.data())) {
      return new Result.Failed(Code.BAD_ARGUMENTS);
    }
    Znode parent = tree.find(ZnodePath.parent(path));
    if (parent == null) {
      return new Result.Failed(Code.NO_NODE);
    }
    if (!permitted(Acl.CREATE, parent)) {
      return new Result.Failed(Code.NO_AUTH);
    }
    if (request.mode().sequential()) {
      if (parent.creations() > MAX_SEQUENCE) {
        return new Result.Failed(Code.BAD_ARGUMENTS);
      }
      path += tenDigits(nextNumber(path, parent));
    }
    Code refusal = refusal(path, parent, request.data());
    if (refusal != Code.OK) {
      return new Result.Failed(refusal);
    }
    long owner = owner(request);
    Acl acl = request.acl().equals(parent.acl()) ? parent.acl() : request.acl();
    Znode node = Znode.created(request.data(), acl, zxid(), timeMillis, owner);
    tree = tree.created(path, node);
    return created(path, node, parent, request.stat());
  }

  private Result created(String path, Znode node, Znode parent, boolean withStat) {
    count(path, node.length(), 1);
    ownerChanged(node.ephemeralOwner(), path, true);
    changed(WatchType.NODE_CREATED, path, node.acl());
    changed(WatchType.NODE_CHILDREN_CHANGED, ZnodePath.parent(path), parent.acl());
    return new Result.Created(path, node.stat(), withStat);
  }

  private long zxid() {
    return tree.imports().zxid(position);
  }

  /** Requires the permissions of a create, and ADMIN on the root and on the ring's own node. */
  private Result importNode(String path, Znode given) {
    Znode ring = tree.find(ZnodePath.RING);
    Znode root = tree.existing(ZnodePath.ROOT);
    if (ring == null || !permitted(Acl.ADMIN, ring) || !permitted(Acl.ADMIN, root)) {
      return new Result.Failed(Code.NO_AUTH);
    }
    if (!ZnodePath.valid(path) || !given.plausible() || tooLarge(given.data())) {
      return new Result.Failed(Code.BAD_ARGUMENTS);
    }
    if (path.equals(ZnodePath.ROOT)) {
      tree = tree.with(tree.imports().after(path, given, position));
      return new Result.Checked();
    }
    boolean top = path.lastIndexOf('/') == 0;
    Znode parent = tree.find(ZnodePath.parent(path));
    if (parent == null) {
      return new Result.Failed(Code.NO_NODE);
    }
    boolean allowed = permitted(Acl.CREATE, parent) && (top || tree.imports().covers(path));
    Code refusal = allowed ? refusal(path, parent, given.data()) : Code.NO_AUTH;
    if (refusal != Code.OK) {
      return new Result.Failed(refusal);
    }
    Znode node = given.ownedBy(given.ephemeral() ? caller.session() : given.ephemeralOwner());
    tree = tree.with(tree.imports().after(path, node, position));
    // An imported parent has counted this creation already.
    int children = parent.children() + 1;
    Znode counting =
        top
            ? parent.withChildCreated(zxid())
            : parent.withChildren(children, parent.pzxid(), Math.max(parent.creations(), children));
    tree = tree.added(path, node, counting);
    return created(path, node, parent, false);
  }

  private long owner(Request.Create request) {
    return switch (request.mode()) {
      case EPHEMERAL, EPHEMERAL_SEQUENTIAL -> caller.session();
      case CONTAINER -> Znode.CONTAINER;
      case PERSISTENT_WITH_TTL, PERSISTENT_SEQUENTIAL_WITH_TTL -> Znode.TTL | request.ttlMillis();
      case PERSISTENT, PERSISTENT_SEQUENTIAL -> 0;
    };
  }

  boolean permitted(int permission, Znode node) {
    return caller.may(permission, node);
  }

  /** The number appended to a sequential name. */
  long nextNumber(String prefix, Znode parent) {
    return parent.creations();
  }

  private Code refusal(String path, Znode parent, byte @Nullable [] data) {
    if (!ZnodePath.valid(path)) {
      return Code.BAD_ARGUMENTS;
    }
    if (tree.find(path) != null) {
      return Code.NODE_EXISTS;
    }
    if (parent.ephemeral()) {
      return Code.NO_CHILDREN_FOR_EPHEMERALS;
    }
    return exceeds(path, length(data), 1) ? Code.QUOTA_EXCEEDED : Code.OK;
  }

  private boolean exceeds(String path, long bytes, int nodes) {
    return caller.heldToQuotas() && Quotas.exceeded(tree, path, bytes, nodes);
  }

  private void count(String path, long bytes, int nodes) {
    if (counting) {
      tree = Quotas.counted(tree, path, bytes, nodes);
    }
  }

  private Result delete(Request.Delete request) {
    String path = request.path();
    if (!ZnodePath.valid(path) || ZnodePath.fixed(path)) {
      return new Result.Failed(Code.BAD_ARGUMENTS);
    }
    Znode parent = tree.find(ZnodePath.parent(path));
    if (parent != null && !permitted(Acl.DELETE, parent)) {
      return new Result.Failed(Code.NO_AUTH);
    }
    Znode node = tree.find(path);
    if (node == null) {
      return new Result.Failed(Code.NO_NODE);
    }
    if (differs(request.version(), node.version())) {
      return new Result.Failed(Code.BAD_VERSION);
    }
    if (node.children() > 0) {
      return new Result.Failed(Code.NOT_EMPTY);
    }
    remove(path);
    return new Result.Deleted();
  }

  /** Rechecks: it may have been used since the leader found it, or be part of an import. */
  Result deleteContainer(String path) {
    Znode node = tree.find(path);
    if (node == null || !node.over(timeMillis) || tree.imports().covers(path)) {
      return new Result.Failed(node == null ? Code.NO_NODE : Code.NOT_EMPTY);
    }
    remove(path);
    return new Result.Deleted();
  }

  private Result setData(Request.SetData request) {
    Znode node = tree.find(request.path());
    Code refusal =
        tooLarge(request.data()) ? Code.BAD_ARGUMENTS : refusal(request.path(), node, Acl.WRITE);
    if (node == null || refusal != Code.OK) {
      return new Result.Failed(refusal);
    }
    long more = length(request.data()) - node.length();
    if (exceeds(request.path(), more, 0)) {
      return new Result.Failed(Code.QUOTA_EXCEEDED);
    }
    if (outdated(request, node)) {
      return new Result.Failed(Code.BAD_VERSION);
    }
    Znode changed = node.withData(request.data(), zxid(), Math.max(timeMillis, node.mtime()));
    tree = tree.replaced(request.path(), changed, Tree.cost(request.path(), node));
    count(request.path(), more, 0);
    changed(WatchType.NODE_DATA_CHANGED, request.path(), node.acl());
    return new Result.DataSet(changed.stat());
  }

  /** Whether the node's version differs from the expected one. */
  boolean outdated(Request.SetData request, Znode node) {
    return differs(request.version(), node.version());
  }

  private Result showMembers(Configuration members) {
    Znode node = tree.existing(ZnodePath.CONFIG);
    Znode changed =
        node.withData(
            members.text().getBytes(StandardCharsets.UTF_8),
            zxid(),
            Math.max(timeMillis, node.mtime()));
    tree = tree.replaced(ZnodePath.CONFIG, changed);
    changed(WatchType.NODE_DATA_CHANGED, ZnodePath.CONFIG, node.acl());
    return new Result.Data(changed.data(), changed.stat());
  }

  private Result setAcl(Request.SetAcl request) {
    Znode node = tree.find(request.path());
    Code refusal = refusal(request.path(), node, Acl.ADMIN);
    if (node == null || refusal != Code.OK) {
      return new Result.Failed(refusal);
    }
    if (differs(request.version(), node.aversion())) {
      return new Result.Failed(Code.BAD_VERSION);
    }
    Znode changed = node.withAcl(request.acl());
    tree = tree.replaced(request.path(), changed);
    return new Result.DataSet(changed.stat());
  }

  private Result check(Request.Check request) {
    Znode node = tree.find(request.path());
    Code refusal = refusal(request.path(), node, Acl.READ);
    if (node == null || refusal != Code.OK) {
      return new Result.Failed(refusal);
    }
    return differs(request.version(), node.version())
        ? new Result.Failed(Code.BAD_VERSION)
        : new Result.Checked();
  }

  private Code refusal(String path, @Nullable Znode node, int permission) {
    if (node == null) {
      return ZnodePath.valid(path) ? Code.NO_NODE : Code.BAD_ARGUMENTS;
    }
    return permitted(permission, node) ? Code.OK : Code.NO_AUTH;
  }

  void remove(String path) {
    Znode node = tree.existing(path);
    tree = tree.deleted(path, zxid());
    count(path, -node.length(), -1);
    ownerChanged(node.ephemeralOwner(), path, false);
    changed(WatchType.NODE_DELETED, path, node.acl());
    String above = ZnodePath.parent(path);
    changed(WatchType.NODE_CHILDREN_CHANGED, above, tree.existing(above).acl());
  }

  private void changed(WatchType type, String path, Acl acl) {
    changes.add(new Change(type, path, acl));
  }

  private void ownerChanged(long owner, String path, boolean owns) {
    @Nullable Session found = sessions.get(owner);
    if (found != null) {
      var paths = owns ? found.ephemerals().plus(path) : found.ephemerals().minus(path);
      sessions = sessions.plus(owner, found.withEphemerals(paths));
    }
  }

  private static boolean differs(int expected, int version) {
    return expected != -1 && expected != version;
  }

  private static long length(byte @Nullable [] data) {
    return data == null ? 0 : data.length;
  }

  private static boolean tooLarge(byte @Nullable [] data) {
    return length(data) > StateMachine.MAX_DATA_BYTES;
  }

  /** Avoids a format string, which would depend on the machine's locale. */
  static String tenDigits(long number) {
    String digits = Long.toString(number);
    return "0".repeat(Math.max(0, 10 - digits.length())) + digits;
  }
}
