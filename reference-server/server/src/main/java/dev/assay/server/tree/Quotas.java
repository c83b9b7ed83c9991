package dev.assay.server.tree;

import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Quotas on subtrees, stored as in ZooKeeper: under {@code /zookeeper/quota} plus the subtree's
 * path are a znode with the limits and one with the usage. The nearest quota above a znode applies.
 */
final class Quotas {
  private static final String LIMITS = "/zookeeper_limits";
  private static final String COUNTS = "/zookeeper_stats";

  private Quotas() {}

  /** The root of the nearest quota that covers a path; null if there is none. */
  private static @Nullable String root(Tree tree, String path) {
    if (tree.hasQuotas()) {
      for (String at = path; !at.equals(ZnodePath.ROOT); at = ZnodePath.parent(at)) {
        if (tree.find(ZnodePath.QUOTA + at + LIMITS) != null) {
          return at;
        }
      }
    }
    return null;
  }

  /** Whether adding these bytes and nodes at a path would exceed a hard limit. */
  static boolean exceeded(Tree tree, String path, long bytes, int nodes) {
    String root = root(tree, path);
    if (root == null) {
      return false;
    }
    Znode limits = tree.find(ZnodePath.QUOTA + root + LIMITS);
    Znode counts = tree.find(ZnodePath.QUOTA + root + COUNTS);
    long mostNodes = value(limits, "countHardLimit");
    long mostBytes = value(limits, "byteHardLimit");
    return (nodes > 0 && mostNodes > -1 && value(counts, "count") + nodes > mostNodes)
        || (bytes != 0 && mostBytes > -1 && value(counts, "bytes") + bytes > mostBytes);
  }

  /** The tree with its usage counts updated for the bytes and nodes added at a path. */
  static Tree counted(Tree tree, String path, long bytes, int nodes) {
    if (path.startsWith(ZnodePath.QUOTA) && path.endsWith(COUNTS) && nodes > 0) {
      return recounted(tree, path);
    }
    String root = root(tree, path);
    if (root == null) {
      return tree;
    }
    String counts = ZnodePath.QUOTA + root + COUNTS;
    Znode node = tree.find(counts);
    return node == null
        ? tree
        : tree.replaced(
            counts, node.showing(text(value(node, "count") + nodes, value(node, "bytes") + bytes)));
  }

  /** Initialises a newly created usage znode from the existing subtree. */
  private static Tree recounted(Tree tree, String counts) {
    String root = counts.substring(ZnodePath.QUOTA.length(), counts.length() - COUNTS.length());
    Znode top = root.isEmpty() ? null : tree.find(root);
    long bytes = top == null ? 0 : top.length();
    long nodes = top == null ? 0 : 1;
    for (Object held : tree.below(root).values()) {
      bytes += PackedZnode.unpack(held).length();
      nodes++;
    }
    Znode node = tree.find(counts);
    return node == null ? tree : tree.replaced(counts, node.showing(text(nodes, bytes)));
  }

  private static byte[] text(long nodes, long bytes) {
    return ("count=" + nodes + ",bytes=" + bytes).getBytes(StandardCharsets.UTF_8);
  }

  /** A named number in ZooKeeper's {@code count=1,bytes=2=;countHardLimit=3}; -1 if absent. */
  private static long value(@Nullable Znode node, String name) {
    byte[] data = node == null ? null : node.data();
    String text = data == null ? "" : new String(data, StandardCharsets.UTF_8);
    Matcher named = Pattern.compile("(?:^|[,;])" + name + "=(-?\\d{1,18})").matcher(text);
    return named.find() ? Long.parseLong(named.group(1)) : -1;
  }
}
