package dev.assay.cluster.clock;

import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.fault.NodeFaults;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Clocks of pretended nodes: files that nobody looks at but the harness, and that at once. */
public final class PretendedClocks implements AutoCloseable {
  private final Map<String, NodeClock> clocks = new TreeMap<>();
  private final ClockFaults faults;

  /** Makes a clock for each node, in its folder. */
  public PretendedClocks(Map<String, ? extends FaultyNode> nodes, NodeFaults processes)
      throws IOException {
    for (FaultyNode node : nodes.values()) {
      clocks.put(node.name(), new NodeClock(node.statusPlan().folder()));
    }
    this.faults = new ClockFaults(new ByFile(), clocks, processes);
  }

  public FaultFamily faults() {
    return faults;
  }

  /** Whether every clock shows the right time. */
  public boolean right() throws IOException {
    for (NodeClock clock : clocks.values()) {
      if (offset(clock) != 0 || clock.ppm() != 0) {
        return false;
      }
    }
    return true;
  }

  private static double offset(NodeClock clock) throws IOException {
    return NodeClock.Setting.in(Files.readString(clock.file())).orElseThrow().offsetMillis();
  }

  @Override
  public void close() {
    faults.close();
  }

  /** What the file says is what a node would see. */
  private static final class ByFile implements ClockProbe {
    @Override
    public void apply(FaultyNode node, NodeClock clock) {}

    @Override
    public List<ServerClock> look(FaultyNode node, NodeClock clock, boolean monotonic)
        throws IOException {
      String text = Files.readString(node.statusPlan().folder().resolve("clock"));
      NodeClock.Setting wall = NodeClock.Setting.in(text).orElseThrow();
      NodeClock.Setting read =
          monotonic ? new NodeClock.Setting(clock.ppm() / 1e3, wall.version()) : wall;
      return node.running().isEmpty()
          ? List.of()
          : List.of(new Applied(node.name(), read, Duration.ZERO));
    }
  }
}
