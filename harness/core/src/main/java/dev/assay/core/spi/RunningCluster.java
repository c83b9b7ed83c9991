package dev.assay.core.spi;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * A cluster that the clients' own system has not configured.
 *
 * @param nodes the unresolved endpoint of each node, by node name
 * @param security TLS and credentials for its clients
 * @param nodeFaults whether the run kills, stops or pauses nodes of a cluster that is external
 * @param external whether it ran before; otherwise Assay has just started it, and awaits each node
 */
public record RunningCluster(
    Map<String, InetSocketAddress> nodes,
    ClientSecurity security,
    boolean nodeFaults,
    boolean external) {
  /** A cluster that Assay has started. */
  public RunningCluster(Map<String, InetSocketAddress> nodes, ClientSecurity security) {
    this(nodes, security.forAnyHost(), false, false);
  }

  public RunningCluster {
    nodes = Collections.unmodifiableMap(new LinkedHashMap<>(nodes));
  }

  /** The name that a node's certificate must have, although clients connect to the proxy. */
  public String host(String node) {
    return Objects.requireNonNull(nodes.get(node)).getHostString();
  }

  /**
   * For {@code Clients.attach}: a one-line error that names the node and the cause. The harness
   * adds advice that fits how the run was started.
   */
  public IOException refused(String node, Throwable error) {
    Throwable cause = error;
    while (cause.getCause() != null && cause.getCause().getMessage() != null) {
      cause = cause.getCause();
    }
    String why = Objects.requireNonNullElse(cause.getMessage(), "no answer");
    return new IOException(
        "cannot connect to %s:%d: %s"
            .formatted(
                host(node),
                Objects.requireNonNull(nodes.get(node)).getPort(),
                why.lines().findFirst().orElse("")),
        error);
  }
}
