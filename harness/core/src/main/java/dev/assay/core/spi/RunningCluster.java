package dev.assay.core.spi;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/**
 * An external cluster, which the harness did not start.
 *
 * @param nodes the unresolved endpoint of each node, by node name
 * @param security TLS and credentials for its clients
 * @param nodeFaults whether the run kills, stops or pauses nodes
 */
public record RunningCluster(
    Map<String, InetSocketAddress> nodes, ClientSecurity security, boolean nodeFaults) {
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
