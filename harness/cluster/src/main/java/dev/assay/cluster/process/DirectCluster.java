package dev.assay.cluster.process;

import dev.assay.cluster.Ports;
import dev.assay.cluster.node.NodeDevices;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.cluster.resource.NodeCgroups;
import dev.assay.core.proc.KernelText;
import dev.assay.core.spi.Cluster.NodeStatus;
import dev.assay.core.system.NodeGroup;
import dev.assay.core.system.ServerDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Local processes that clients and peers reach without the proxy: for benchmarks. */
public final class DirectCluster implements AutoCloseable {
  private static final long KILL_SECONDS = 30;

  private final Ports ports;
  private final RunRecord run;
  private final Map<String, NodeProcess> nodes = new LinkedHashMap<>();

  /** Lays out the nodes in an existing folder, without starting them. */
  public DirectCluster(
      ServerDefinition server, int count, Path folder, Map<String, String> settings)
      throws IOException {

    this.ports = Ports.anywhere();
    this.run = RunRecord.open(folder);
    NodeCgroups none = NodeCgroups.open(Set.of(), Set.of(), run.mark());
    NodeGroup group = new NodeGroup(server.name(), server, count, settings, false);
    Placement free = plan -> ProxyWiring.release(ports, plan);
    Path parent = folder.toAbsolutePath().resolve("nodes");
    for (PlannedNode node : ProcessLayout.of(group, parent, ports).plans(null)) {
      nodes.put(
          node.name(),
          new NodeProcess(node, node.plan(), NodeDevices.none(), none, free, run, _ -> {}));
    }
  }

  public List<String> nodes() {
    return List.copyOf(nodes.keySet());
  }

  /** A node's client address. */
  public String address(String node) {
    return "127.0.0.1:" + node(node).statusPlan().clientPort();
  }

  public NodeStatus status(String node) {
    return node(node).status();
  }

  /** Starts a node's process without waiting for it to serve. */
  public void start(String node) throws IOException, InterruptedException {
    var _ = node(node).start();
  }

  /** Sends SIGKILL, and returns when the process is gone. */
  public void kill(String node) throws IOException, InterruptedException {
    if (!process(node).destroyForcibly().waitFor(KILL_SECONDS, TimeUnit.SECONDS)) {
      throw new IOException(node + " is still running after SIGKILL");
    }
  }

  /** The total CPU time of the running processes. */
  public Duration processorTime() {
    return running().stream()
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** The resident set size of a node's process. */
  public long residentBytes(String node) throws IOException {
    for (String line : KernelText.lines(Path.of("/proc/" + process(node).pid() + "/status"))) {
      if (line.startsWith("VmRSS:")) {
        return 1024 * Long.parseLong(line.replaceAll("\\D", ""));
      }
    }
    throw new IOException(node + " has exited");
  }

  private NodeProcess node(String name) {
    return Objects.requireNonNull(nodes.get(name), name);
  }

  private Process process(String node) throws IOException {
    return node(node).running().orElseThrow(() -> new IOException(node + " has exited")).started();
  }

  private List<Process> running() {
    return nodes.values().stream()
        .flatMap(node -> node.running().stream())
        .map(ServerLifetime::started)
        .toList();
  }

  @Override
  public void close() throws IOException {
    try (ports;
        run) {
      for (Process process : running()) {
        var _ = process.destroyForcibly().onExit().orTimeout(KILL_SECONDS, TimeUnit.SECONDS).join();
      }
    }
  }
}
