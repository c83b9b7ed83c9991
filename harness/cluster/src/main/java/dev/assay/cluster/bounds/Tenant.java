package dev.assay.cluster.bounds;

/**
 * What a bound applies to: a node with its hooks, or one of the node's client programs.
 *
 * @param program the client program's number; 0 for the node
 */
record Tenant(WatchedNode node, long program) {
  static Tenant of(WatchedNode node) {
    return new Tenant(node, 0);
  }

  boolean isNode() {
    return program == 0;
  }

  /** Its name at the start of a sentence. */
  String title() {
    return (isNode() ? "Node " : "A client program of ") + node.name();
  }
}
