package dev.assay.cluster.packet;

/** What the driver needs of a node's gates. Thread-safe; no method waits for another machine. */
interface GateMeter {
  /** Sets the latency of the links to the node. */
  void lag(long nanos);

  /** The latest known count of the link from this address. */
  NodeGates.Count count(String sender);
}
