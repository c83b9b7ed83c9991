package dev.assay.server.tree;

import static dev.assay.server.tree.PackedZnode.pack;
import static dev.assay.server.tree.PackedZnode.unpack;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * All znodes by path, as a persistent map: each change makes a new tree that shares the unchanged
 * parts. In path order, a parent precedes its children.
 *
 * @param nodes in the form of {@link PackedZnode}
 * @param expiring the containers and TTL nodes
 * @param footprint the sum of the {@link #cost} of all nodes
 * @param hasQuotas whether the quota znode has children; saves each write a lookup
 */
record Tree(
    TreePMap<String, Object> nodes,
    TreePSet<String> expiring,
    long footprint,
    Imports imports,
    boolean hasQuotas) {
  private static final int NODE_BYTES = 160;
  private static final int ACL_ENTRY_BYTES = 80;

  /** The G1 collector gives an array of half this size or more whole regions. */
  private static final int REGION_BYTES = 1 << 20;

  /** An estimate of the heap that a node takes. */
  static long cost(String path, byte @Nullable [] data, Acl acl) {
    long length = data == null ? 0 : data.length + 16L;
    return NODE_BYTES
        + 2L * path.length()
        + (length < REGION_BYTES / 2 ? length : Math.ceilDiv(length, REGION_BYTES) * REGION_BYTES)
        + (acl.isOpen() ? 0 : acl.bytes() + (long) ACL_ENTRY_BYTES * (acl.entries().size() + 1));
  }

  /** The cost of the node at a path; 0 if there is none. */
  long costOf(String path) {
    Znode node = find(path);
    return node == null ? 0 : cost(path, node);
  }

  static long cost(String path, Znode node) {
    return cost(path, node.data(), node.acl());
  }

  /** The nodes that always exist; as in ZooKeeper, they are not counted as created. */
  static Tree initial() {
    Znode bare = Znode.created(new byte[0], Acl.OPEN, 0, 0, 0);
    Znode config = Znode.created(new byte[0], Acl.READ_ONLY, 0, 0, 0);
    Builder all = new Builder();
    all.add(ZnodePath.ROOT, bare);
    all.add(ZnodePath.SYSTEM, bare);
    all.add(ZnodePath.CONFIG, config);
    all.add(ZnodePath.QUOTA, bare);
    return all.build();
  }

  @Nullable Znode find(String path) {
    Object held = nodes.get(path);
    return held == null ? null : unpack(held);
  }

  /** All nodes in the order of their paths, unpacked while they are read. */
  Iterable<Map.Entry<String, Znode>> entries() {
    return () ->
        nodes.entrySet().stream()
            .map(each -> Map.entry(each.getKey(), unpack(each.getValue())))
            .iterator();
  }

  int size() {
    return nodes.size();
  }

  /** Adds a node whose parent exists. */
  Tree created(String path, Znode node) {
    return added(path, node, existing(ZnodePath.parent(path)).withChildCreated(node.czxid()));
  }

  /** Adds a node, and replaces its parent by one that counts it. */
  Tree added(String path, Znode node, Znode parent) {
    String above = ZnodePath.parent(path);
    return new Tree(
        nodes.plus(above, pack(parent)).plus(path, pack(node)),
        node.expires() ? expiring.plus(path) : expiring,
        footprint + cost(path, node),
        imports,
        hasQuotas || above.equals(ZnodePath.QUOTA));
  }

  Tree with(Imports changed) {
    return new Tree(nodes, expiring, footprint, changed, hasQuotas);
  }

  /** Removes a node without children. */
  Tree deleted(String path, long position) {
    String above = ZnodePath.parent(path);
    Znode parent = existing(above).withChildDeleted(position);
    Znode node = existing(path);
    return new Tree(
        nodes.minus(path).plus(above, pack(parent)),
        node.expires() ? expiring.minus(path) : expiring,
        footprint - cost(path, node),
        imports.afterDeleting(path),
        above.equals(ZnodePath.QUOTA) ? parent.children() > 0 : hasQuotas);
  }

  Tree replaced(String path, Znode node) {
    return replaced(path, node, costOf(path));
  }

  /** Saves a lookup; {@code before} is the cost of the present node. */
  Tree replaced(String path, Znode node, long before) {
    return new Tree(
        nodes.plus(path, pack(node)),
        expiring,
        footprint + cost(path, node) - before,
        imports,
        hasQuotas);
  }

  /** The names of a node's children, in order. Deeper subtrees are skipped. */
  List<String> children(String path) {
    int begin = path.equals(ZnodePath.ROOT) ? 1 : path.length() + 1;
    List<String> names = new ArrayList<>();
    TreePMap<String, Object> below = below(path);
    for (Iterator<String> paths = below.keySet().iterator(); paths.hasNext(); ) {
      String next = paths.next();
      int slash = next.indexOf('/', begin);
      if (slash < 0) {
        names.add(next.substring(begin));
      } else {
        paths = below.tailMap(next.substring(0, slash) + "0", true).keySet().iterator();
      }
    }
    return names;
  }

  /** All descendants of a node. */
  TreePMap<String, Object> below(String path) {
    // '0' is the character after '/', so it ends the range.
    return path.equals(ZnodePath.ROOT)
        ? nodes.minus(ZnodePath.ROOT)
        : nodes.subMap(path + "/", true, path + "0", false);
  }

  Znode existing(String path) {
    Znode node = find(path);
    if (node == null) {
      throw new IllegalStateException("no node " + path);
    }
    return node;
  }

  /** Builds a tree in one pass, without intermediate versions. */
  static final class Builder {
    private final TreeMap<String, Object> nodes = new TreeMap<>();
    private final TreeMap<String, int[]> children = new TreeMap<>();
    private TreePSet<String> expiring = TreePSet.empty();
    private long footprint;

    /** Adds a node; its child count is recomputed. */
    void add(String path, Znode node) {
      nodes.put(path, pack(node));
      footprint += cost(path, node);
      expiring = node.expires() ? expiring.plus(path) : expiring;
      if (!path.equals(ZnodePath.ROOT)) {
        children.computeIfAbsent(ZnodePath.parent(path), _ -> new int[1])[0]++;
      }
    }

    /** Throws {@link IllegalArgumentException} if a node's parent is missing or ephemeral. */
    Tree build() {
      children.forEach((path, count) -> {
        Object held = nodes.get(path);
        Znode parent = held == null ? null : unpack(held);
        if (parent == null || parent.ephemeral()) {
          throw new IllegalArgumentException(
              path + " has children, but is " + (parent == null ? "missing" : "ephemeral"));
        }
        nodes.put(path, parent.withChildren(count[0], parent.pzxid(), parent.creations()));
      });
      return new Tree(
          TreePMap.fromSortedMap(nodes),
          expiring,
          footprint,
          Imports.NONE,
          children.containsKey(ZnodePath.QUOTA));
    }
  }
}
