package dev.assay.cluster.fault;

import java.io.IOException;
import java.util.Map;

/** Nodes that run and do nothing, for the tests of other packages. */
public final class IdleNodes {
  private IdleNodes() {}

  public static NodeFaults faults(String name) throws IOException {
    PretendedNode node = new PretendedNode(name);
    var _ = node.start();
    return new NodeFaults(Map.of(name, node), new ThreadGrip());
  }
}
