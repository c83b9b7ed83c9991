package dev.assay.server.client;

import java.util.List;

/** What is answered from the local tree. */
public sealed interface ReadRequest {
  /** {@code watch}: tell the client of the next change, once. */
  default boolean watch() {
    return false;
  }

  /** A read of one node. */
  sealed interface OfNode extends ReadRequest {
    String path();
  }

  record Exists(String path, boolean watch) implements OfNode {}

  record GetData(String path, boolean watch) implements OfNode {}

  /** The names of the children, and the node's stat. */
  record GetChildren(String path, boolean watch) implements OfNode {}

  /** How many nodes are below this one. */
  record CountBelow(String path) implements OfNode {}

  record GetAcl(String path) implements OfNode {}

  /** The whole record of a node, which another ensemble of a ring can import. */
  record Export(String path) implements OfNode {}

  /** The nodes that end with the session, and whose paths begin so. */
  record GetEphemerals(String prefix) implements ReadRequest {}

  /** Several reads of one moment; each may fail by itself. */
  record Several(List<OfNode> reads) implements ReadRequest {
    public Several {
      reads = List.copyOf(reads);
    }
  }
}
