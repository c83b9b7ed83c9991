package dev.assay.server.client;

/** Selects watches on a path. In the order of ZooKeeper's numbers, starting at 1. */
public enum WatchKind {
  CHILDREN,
  DATA,
  ANY,
  PERSISTENT,
  PERSISTENT_RECURSIVE
}
