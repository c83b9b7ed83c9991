package dev.assay.testcontainers;

import dev.assay.plugin.Node;
import dev.assay.plugin.OwnServer;
import java.util.List;

/** Your own server, run in your containers. It supplies a name, a readiness check and clients. */
public interface ContainerServer extends OwnServer {
  @Override
  default List<String> command(Node node) {
    throw new UnsupportedOperationException(
        name() + " runs in containers: mark them with @AssayNodes");
  }

  /** A placeholder: faults affect all packets between the containers, whatever their ports. */
  @Override
  default List<String> peerPorts() {
    return List.of("peer");
  }
}
