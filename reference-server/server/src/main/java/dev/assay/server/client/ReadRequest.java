package dev.assay.server.client;

import java.util.List;

/** A request that is answered from the local tree. */
public sealed interface ReadRequest {
  /** Whether to set a one-shot watch. */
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

  /** Counts the node's descendants. */
  record CountBelow(String path) implements OfNode {}

  record GetAcl(String path) implements OfNode {}

  /** The whole record of a node, which another ensemble of a ring can import. */
  record Export(String path) implements OfNode {}

  /** The session's ephemeral nodes whose paths start with the prefix. */
  record GetEphemerals(String prefix) implements ReadRequest {}

  /** Several reads of the same state; each may fail independently. */
  record Several(List<OfNode> reads) implements ReadRequest {
    public Several {
      reads = List.copyOf(reads);
    }
  }
}
