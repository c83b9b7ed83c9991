package dev.assay.server.tree;

import dev.assay.server.broadcast.Configuration;
import dev.assay.server.broadcast.Lineage;
import dev.assay.server.bytes.ByteWriter;
import dev.assay.server.client.ReadRequest;
import dev.assay.server.client.ReplySize;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The whole replicated state at one position. It is immutable, so a reference is a snapshot.
 *
 * @param sessions the open sessions, by id
 * @param lastTimeMillis the newest time of any envelope so far
 * @param level the highest feature level of any envelope so far, which all nodes therefore support;
 *     at least {@link #FIRST_LEVEL}
 * @param lineage identifies the ensemble and the history that led to this state
 * @param members those of the last reconfiguration, if there was one
 */
public record State(
    Tree tree,
    TreePMap<Long, Session> sessions,
    long nextSession,
    long lastTimeMillis,
    int level,
    Lineage lineage,
    Configuration members) {
  /** Snapshots do not distinguish the levels up to this one. */
  static final int FIRST_LEVEL = 2;

  /** From this level on, all nodes understand {@link Request.Import}. */
  static final int IMPORT_LEVEL = 4;

  static State initial() {
    return new State(
        Tree.initial(), TreePMap.empty(), 1, 0, FIRST_LEVEL, Lineage.NONE, Configuration.NONE);
  }

  State with(Tree changed, TreePMap<Long, Session> theirSessions) {
    return new State(changed, theirSessions, nextSession, lastTimeMillis, level, lineage, members);
  }

  State with(Lineage longer) {
    return new State(tree, sessions, nextSession, lastTimeMillis, level, longer, members);
  }

  State with(Configuration other) {
    return new State(tree, sessions, nextSession, lastTimeMillis, level, lineage, other);
  }

  /** Advances the time and the feature level to those of an envelope. */
  State at(Envelope envelope) {
    if (envelope.timeMillis() <= lastTimeMillis && envelope.featureLevel() <= level) {
      return this;
    }
    return new State(
        tree,
        sessions,
        nextSession,
        Math.max(lastTimeMillis, envelope.timeMillis()),
        Math.max(level, envelope.featureLevel()),
        lineage,
        members);
  }

  /** Whether all nodes understand ACLs, containers, TTLs and quotas. */
  public boolean full() {
    return level > FIRST_LEVEL;
  }

  /** How many nodes the tree holds. */
  public int nodes() {
    return tree.size();
  }

  /** The total size of all paths and data. Walks over the whole tree. */
  public long bytes() {
    return tree.nodes().entrySet().stream()
        .mapToLong(each -> each.getKey().length() + PackedZnode.unpack(each.getValue()).length())
        .sum();
  }

  /** An estimate of the heap that the tree takes. */
  public long footprint() {
    return tree.footprint();
  }

  /** How much a request would change the {@link #footprint}. Negative only for a delete. */
  public long growth(Request.Single request) {
    return switch (request) {
      case Request.Create create -> {
        Znode present = create.mode().sequential() ? null : tree.find(create.path());
        long cost = Tree.cost(create.path(), create.data(), create.acl());
        yield Math.max(0, cost - (present == null ? 0 : Tree.cost(create.path(), present)));
      }
      case Request.Import(String path, Znode node) -> Tree.cost(path, node);
      // An absent node may be created by a request that is ordered and not yet applied.
      case Request.SetData set -> {
        Znode node = tree.find(set.path());
        yield node == null
            ? Tree.cost("", set.data(), Acl.OPEN)
            : Math.max(0, Tree.cost("", set.data(), node.acl()) - Tree.cost("", node));
      }
      case Request.SetAcl set -> {
        Znode node = tree.find(set.path());
        yield node == null
            ? Tree.cost("", null, set.acl())
            : Math.max(0, Tree.cost("", node.data(), set.acl()) - Tree.cost("", node));
      }
      case Request.Delete delete -> -tree.costOf(delete.path());
      case Request.Check _, Request.Refused _ -> 0;
    };
  }

  /** The stat of a node; null when absent. */
  public @Nullable Stat stat(String path) {
    Znode node = tree.find(path);
    return node == null ? null : node.stat();
  }

  /** The offset of the zxids in a stat from log positions. */
  public long zxidOffset() {
    return tree.imports().offset();
  }

  /** Whether a client that has seen a log position may have missed the change with this zxid. */
  public boolean unseen(long zxid, long position) {
    return position < tree.imports().position() || zxid - zxidOffset() > position;
  }

  /** The data of a node; null if the node is absent or its data is null. */
  public byte @Nullable [] data(String path) {
    Znode node = tree.find(path);
    return node == null ? null : node.data();
  }

  /** The expired containers and TTL nodes. */
  public List<String> over(long nowMillis) {
    return tree.expiring().stream().filter(path -> tree.existing(path).over(nowMillis)).toList();
  }

  /** The violated invariants of this state at its position, one sentence each. Walks it all. */
  public List<String> inconsistencies(long position) {
    return new StateCheck(this, position).inconsistencies();
  }

  /** The state for a read, with this server's own member list in {@code /zookeeper/config}. */
  public State showing(Configuration own, ReadRequest read) {
    boolean asked =
        read instanceof ReadRequest.OfNode node
            ? node.path().equals(ZnodePath.CONFIG)
            : read instanceof ReadRequest.Several;
    Znode shown =
        asked && own.version() == 0 && !own.text().isEmpty() ? tree.find(ZnodePath.CONFIG) : null;
    return shown == null
        ? this
        : with(
            tree.replaced(
                ZnodePath.CONFIG, shown.showing(own.text().getBytes(StandardCharsets.UTF_8))),
            sessions);
  }

  /** Whether the envelope is the next request of its connection, and so would be carried out. */
  public boolean isInTurn(Envelope envelope) {
    Session session = sessions.get(envelope.session());
    return session != null
        && session.attachment() == envelope.attachment()
        && session.lastSequence() + 1 == envelope.sequence();
  }

  /** As in ZooKeeper, it takes the permission to write {@code /zookeeper/config}. */
  public boolean mayReconfigure(Caller caller) {
    return caller.may(Acl.WRITE, tree.existing(ZnodePath.CONFIG));
  }

  /** Answers a read from this state. */
  public Result read(ReadRequest request, Caller caller) {
    return read(request, caller, Long.MAX_VALUE);
  }

  /** The same, but a list or a multi-read of more than {@code mostBytes} is refused. */
  public Result read(ReadRequest request, Caller caller, long mostBytes) {
    return switch (request) {
      case ReadRequest.OfNode ofNode -> {
        Result result = read(ofNode, caller);
        boolean tooLarge =
            result instanceof Result.Children && ReplySize.of(result).bytes() > mostBytes;
        yield tooLarge ? new Result.Failed(Code.BAD_ARGUMENTS) : result;
      }
      case ReadRequest.Several several -> read(several, caller, mostBytes);
      case ReadRequest.GetEphemerals(String prefix) -> {
        Session session = sessions.get(caller.session());
        yield new Result.Ephemerals(
            session == null
                ? List.of()
                : session.ephemerals().stream().filter(path -> path.startsWith(prefix)).toList());
      }
    };
  }

  private Result read(ReadRequest.Several several, Caller caller, long mostBytes) {
    List<Result> results = new ArrayList<>();
    long bytes = 0;
    for (ReadRequest.OfNode each : several.reads()) {
      results.add(read(each, caller));
      bytes += ReplySize.of(results.getLast()).bytes();
      if (bytes > mostBytes) {
        return new Result.Failed(Code.BAD_ARGUMENTS);
      }
    }
    return new Result.Several(results);
  }

  private Result read(ReadRequest.OfNode request, Caller caller) {
    if (!ZnodePath.valid(request.path())) {
      return new Result.Failed(Code.BAD_ARGUMENTS);
    }
    Znode node = tree.find(request.path());
    if (node == null) {
      return new Result.Failed(Code.NO_NODE);
    }
    int permissions = request instanceof ReadRequest.GetAcl ? Acl.READ | Acl.ADMIN : Acl.READ;
    if (!caller.may(permissions, node)) {
      return new Result.Failed(Code.NO_AUTH);
    }
    return switch (request) {
      case ReadRequest.Exists _ -> new Result.Existing(node.stat());
      case ReadRequest.GetData _ -> new Result.Data(node.data(), node.stat());
      case ReadRequest.GetChildren _ ->
          new Result.Children(tree.children(request.path()), node.stat());
      case ReadRequest.Export(String path) -> export(path, node, caller);
      case ReadRequest.CountBelow(String path) -> new Result.Count(tree.below(path).size());
      case ReadRequest.GetAcl _ ->
          new Result.AclRead(
              caller.may(Acl.ADMIN, node) ? node.acl() : node.acl().masked(), node.stat());
    };
  }

  /** Reveals no digest that {@code getACL} would mask, and none of the ring's own nodes. */
  private static Result export(String path, Znode node, Caller caller) {
    if (path.startsWith(ZnodePath.SYSTEM + "/")
        || !(caller.may(Acl.ADMIN, node) || node.acl().masked().equals(node.acl()))) {
      return new Result.Failed(Code.NO_AUTH);
    }
    ByteWriter record = new ByteWriter();
    node.write(record);
    return new Result.Data(record.toBytes(), node.stat());
  }
}
