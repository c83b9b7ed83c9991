package dev.assay.core.system;

import java.util.List;
import java.util.OptionalInt;

/**
 * The ports of a node.
 *
 * @param peers the names of the ports used between nodes
 * @param client the client port when the node has its own address; empty if any will do
 */
public record NodePorts(List<String> peers, OptionalInt client, Reach reach) {
  /** How the proxy between local processes learns which node a connection comes from. */
  public enum Reach {
    /** Each ordered pair of nodes has its own proxy port. */
    BY_PORT,
    /** Each node announces one address, and connects through its own SOCKS5 gateway. */
    BY_GATEWAY,
    /** Each node announces one address, and connects from it. */
    BY_SOURCE
  }

  public NodePorts(List<String> peers, Reach reach) {
    this(peers, OptionalInt.empty(), reach);
  }
}
