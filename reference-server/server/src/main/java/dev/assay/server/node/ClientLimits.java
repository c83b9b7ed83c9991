package dev.assay.server.node;

/**
 * What clients may ask of one node.
 *
 * @param connections open at the same time
 * @param pendingPerConnection requests of a connection that are not answered yet; one that goes
 *     beyond is ended
 * @param watchBytes the memory that the watches of all connections take; beyond it no more are set
 * @param replyBytes the budget of responses that clients have not read, and the largest one
 * @param treeBytes the memory of the tree beyond which a leader refuses growth
 */
public record ClientLimits(
    int connections, int pendingPerConnection, long watchBytes, long replyBytes, long treeBytes) {
  public static final ClientLimits DEFAULT = new ClientLimits(10_000, 10_000, 64 << 20);

  public ClientLimits(int connections, int pendingPerConnection, long watchBytes) {
    this(connections, pendingPerConnection, watchBytes, 64 << 20, Long.MAX_VALUE);
  }

  /** Sessions outlive their connections, so they need a bound of their own. */
  long sessions() {
    return Math.max(10_000, treeBytes / 2_048);
  }

  public ClientLimits {
    if (connections < 1 || pendingPerConnection < 1 || watchBytes < 1) {
      throw new IllegalArgumentException(
          "limits below 1: %s connections, %s requests, %s bytes of watches"
              .formatted(connections, pendingPerConnection, watchBytes));
    }
  }
}
