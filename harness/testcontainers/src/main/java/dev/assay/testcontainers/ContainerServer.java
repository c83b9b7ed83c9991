package dev.assay.testcontainers;

import dev.assay.plugin.Node;
import dev.assay.plugin.OwnServer;
import java.util.List;

/**
 * A server of your own whose nodes are your containers: it has a name, tells when a node is ready,
 * and opens clients.
 */
public interface ContainerServer extends OwnServer {
  @Override
  default List<String> command(Node node) {
    throw new UnsupportedOperationException(
        name() + " runs in containers: mark them with @AssayNodes");
  }

  /** All packets between the containers are hit, whatever their ports. */
  @Override
  default List<String> peerPorts() {
    return List.of("peer");
  }
}
