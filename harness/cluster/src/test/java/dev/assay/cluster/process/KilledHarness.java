package dev.assay.cluster.process;

import dev.assay.core.system.SystemAdapter;
import dev.assay.core.system.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A harness that starts two nodes, says so, and waits to be killed. Arguments: the run's folder,
 * and how the servers leave the processes that they are started as, if they do.
 */
final class KilledHarness {
  private KilledHarness() {}

  public static void main(String[] arguments) throws IOException {
    Path folder = Path.of(arguments[0]);
    FakeSystem system =
        arguments.length == 1
            ? new FakeSystem()
            : new LeftServer(LeftServer.Way.valueOf(arguments[1]));
    ProcessCluster cluster =
        ProcessCluster.open(
            Topology.of(new SystemAdapter(system), 2, Map.of()),
            folder,
            Set.of(),
            OptionalInt.empty());
    cluster.start(wrong -> System.out.println(wrong.isEmpty() ? "ready" : wrong));
    while (System.in.read() >= 0) {
      // It ends in order when nobody is at the other end any more.
    }
    cluster.close();
  }
}
