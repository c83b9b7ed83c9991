package dev.assay.cluster.proxy;

import dev.assay.core.fault.FaultAction;
import dev.assay.core.fault.FaultAction.Link;

/**
 * One port of one node, as reached by one other node or by all clients.
 *
 * @param link from the side that opens connections to the node
 * @param port the port's purpose: {@code quorum}, {@code election}, {@code client}, etc.
 * @param host the node's host; a name is resolved for each connection
 * @param target the node's own port
 */
public record Route(Link link, String port, String host, int target) {
  /** The name of the port that clients connect to. */
  public static final String CLIENT_PORT = "client";

  /** A route to a node on 127.0.0.1. */
  public Route(Link link, String port, int target) {
    this(link, port, "127.0.0.1", target);
  }

  public static Route ofClients(String node, String host, int target) {
    return new Route(new Link(FaultAction.CLIENTS, node), CLIENT_PORT, host, target);
  }

  /** The reverse link, which carries the replies. */
  public Link back() {
    return new Link(link.to(), link.from());
  }
}
