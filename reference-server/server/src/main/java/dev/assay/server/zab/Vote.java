package dev.assay.server.zab;

/** A candidate for leader, and the freshness of its history. */
record Vote(long currentEpoch, long lastZxid, int leader) {
  /** ZooKeeper's total order: epoch, zxid, id (ZOOKEEPER-335, 1081, 1082). */
  boolean beats(Vote other) {
    int byEpoch = Long.compare(currentEpoch, other.currentEpoch);
    int byZxid = Long.compare(lastZxid, other.lastZxid);
    return byEpoch != 0 ? byEpoch > 0 : byZxid != 0 ? byZxid > 0 : leader > other.leader;
  }
}
