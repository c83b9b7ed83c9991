package dev.assay.server.node;

/**
 * The limits that one node puts on its clients.
 *
 * @param pendingPerConnection unanswered requests beyond which a connection is closed
 * @param watchBytes the memory of all watches beyond which no more are set
 * @param replyBytes the budget of responses that clients have not read, and the largest response
 * @param treeBytes the memory of the tree beyond which a leader refuses growth
 */
public record ClientLimits(
    int connections, int pendingPerConnection, long watchBytes, long replyBytes, long treeBytes) {
  public static final ClientLimits DEFAULT = new ClientLimits(10_000, 10_000, 64 << 20);

  public ClientLimits(int connections, int pendingPerConnection, long watchBytes) {
    this(connections, pendingPerConnection, watchBytes, 64 << 20, Long.MAX_VALUE);
  }

  /**
   * The limit on {@link AbandonedRequests}. It is small, since new writes queue behind them anyway.
   */
  long abandonedBytes() {
    return replyBytes / 8;
  }

  /** Sessions outlive their connections, so they need a bound of their own. */
  long sessions() {
    return Math.max(10_000, treeBytes / 2_048);
  }

  public ClientLimits {
    if (connections < 1 || pendingPerConnection < 1 || watchBytes < 1) {
      throw new IllegalArgumentException(
          "each client limit must be positive: connections=%s, pending requests=%s, watch bytes=%s"
              .formatted(connections, pendingPerConnection, watchBytes));
    }
  }
}
