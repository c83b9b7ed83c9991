package dev.assay.testcontainers;

import dev.assay.cluster.docker.UsersContainers;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.lifecycle.Startables;

/** Starts the containers that are not yet running, and later stops only those. */
final class StartedNodes implements AutoCloseable {
  private static final long LIMIT_MINUTES = 15;
  private final List<GenericContainer<?>> nodes;
  private final List<GenericContainer<?>> idle;

  StartedNodes(List<GenericContainer<?>> nodes) {
    this.nodes = nodes;
    idle = nodes.stream().filter(node -> node.getContainerId() == null).toList();
  }

  /** Starts them all at once, since each may wait for a quorum. */
  UsersContainers start() {
    List<Integer> ports =
        nodes.stream()
            .map(node -> node.getExposedPorts().stream().findFirst().orElse(0))
            .distinct()
            .toList();
    if (ports.size() != 1 || ports.contains(0)) {
      throw new IllegalArgumentException(
          "all nodes must list the same client port first in withExposedPorts");
    }
    Startables.deepStart(idle).orTimeout(LIMIT_MINUTES, TimeUnit.MINUTES).join();
    return new UsersContainers(
        nodes.stream().map(GenericContainer::getContainerId).distinct().toList(), ports.getFirst());
  }

  @Override
  public void close() {
    idle.forEach(GenericContainer::stop);
  }
}
