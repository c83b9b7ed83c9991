package dev.assay.cluster.fault;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.linux.KernelSocket.Inet;
import dev.assay.cluster.linux.SocketDiag;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.proc.ProcessTree;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Looks for paths between local nodes that avoid the proxy, and so every link fault.
 *
 * <p>A lasting connection shows in one look at the kernel's sockets. Short ones are caught by
 * sampling, which is thorough only if a node has a <em>side listener</em>: a Unix socket, or a TCP
 * port that the harness did not assign. Closed TCP connections to a side listener stay visible for
 * a minute, but without their origin. They count as a bypass unless sampling shows that the node
 * itself or the harness makes such connections.
 *
 * <p>If some traffic does use the proxy, this cannot notice shared files, an outside relay, or rare
 * connections of a few milliseconds.
 */
public final class ProxyBypass {
  /** Samples are counted, not timed, so that a busy machine is checked as thoroughly. */
  private static final int SAMPLES = 100;

  private static final int FEW_SAMPLES = 8;
  private static final int TRACING_SAMPLES = 1_000;
  private static final int BATCH = 25;
  private static final Duration LIMIT = Duration.ofSeconds(8);

  private final Supplier<Map<String, List<Long>>> processes;
  private final Set<Integer> assigned;
  private final Consumer<String> askStatus;

  /** Connections closed before the nodes started, left by another run on the same port. */
  private final Set<Inet> earlier;

  /** Side ports whose short connections are known to come from no other node. */
  private final Set<Integer> harmless = new HashSet<>();

  private Optional<String> found = Optional.empty();
  private Deadline deadline = Deadline.in(LIMIT);

  /**
   * Must be created before the nodes start.
   *
   * @param processes the live processes of each node
   * @param assigned the ports that the proxy forwards to
   * @param askStatus queries a node's status and waits for the reply
   */
  public ProxyBypass(
      Supplier<Map<String, List<Long>>> processes,
      Collection<Integer> assigned,
      Consumer<String> askStatus)
      throws IOException {
    this.processes = processes;
    this.assigned = Set.copyOf(assigned);
    this.askStatus = askStatus;
    this.earlier = Set.copyOf(SocketDiag.closed());
  }

  /** Describes a bypass, such as {@code n2 reaches n1 on TCP port 8300}. A hit is cached. */
  public synchronized Optional<String> find() throws IOException, InterruptedException {
    if (found.isEmpty()) {
      deadline = Deadline.in(LIMIT);
      found = search();
    }
    return found;
  }

  private Optional<String> search() throws IOException, InterruptedException {
    NodeSockets seen = new NodeSockets(assigned);
    seen.sampleAll(processes.get());
    sample(
        seen, seen.hasSideListener() ? SAMPLES : FEW_SAMPLES, false, () -> seen.path().isPresent());
    Optional<String> path = seen.path().or(seen::datagramReceiver);
    if (path.isPresent() || !seen.hasSideListener()) {
      return path;
    }
    for (Inet listener : untraced(seen)) {
      trace(seen, listener);
      if (seen.path().isPresent()) {
        return seen.path();
      }
      if (untraced(seen).contains(listener)) {
        return Optional.of(
            "another node probably makes short-lived connections to %s on TCP port %d"
                .formatted(seen.owner(listener), listener.local().getPort()));
      }
    }
    return Optional.empty();
  }

  /** The side listeners that had connections of unknown origin. */
  private List<Inet> untraced(NodeSockets seen) throws IOException {
    List<Inet> closed =
        SocketDiag.closed().stream().filter(each -> !earlier.contains(each)).toList();
    harmless.addAll(seen.portsOfHarmless(closed));
    return seen.sidePorts().stream()
        .filter(listener -> !harmless.contains(listener.local().getPort()))
        .filter(listener ->
            closed.stream()
                .anyMatch(end -> listener.receives(end.local()) || listener.receives(end.remote())))
        .toList();
  }

  /** The harness's status queries may be the origin, so this sends many to catch one. */
  private void trace(NodeSockets seen, Inet listener) throws IOException, InterruptedException {
    AtomicBoolean asking = new AtomicBoolean(true);
    String node = seen.owner(listener);
    Thread.ofPlatform()
        .daemon()
        .name("status-queries")
        .start(() -> {
          while (asking.get()) {
            askStatus.accept(node);
          }
        });
    try {
      sample(
          seen,
          TRACING_SAMPLES,
          true,
          () -> seen.path().isPresent() || !untraced(seen).contains(listener));
    } finally {
      asking.set(false);
    }
  }

  private void sample(NodeSockets seen, int most, boolean withHarness, Deadline.Condition enough)
      throws IOException, InterruptedException {
    for (int taken = 0; taken < most && !deadline.passed() && !enough.holds(); taken += BATCH) {
      Map<String, List<Long>> nodes = processes.get();
      Map<String, List<Long>> pids = withHarness ? withHarness(nodes) : nodes;
      for (int i = 0; i < Math.min(BATCH, most); i++) {
        Thread.sleep(1);
        seen.sampleStreams(pids);
      }
    }
  }

  /** Adds this process and its client programs, which share its session, unlike nodes. */
  private static Map<String, List<Long>> withHarness(Map<String, List<Long>> nodes) {
    Map<String, List<Long>> all = new TreeMap<>(nodes);
    Optional<Long> session =
        ProcessTable.find(ProcessHandle.current().pid()).map(ProcessState::session);
    all.put(
        NodeSockets.HARNESS,
        Stream.concat(
                Stream.of(ProcessHandle.current()),
                ProcessTree.descendants(ProcessHandle.current()).stream())
            .map(ProcessHandle::pid)
            .filter(pid -> nodes.values().stream().noneMatch(own -> own.contains(pid)))
            .filter(pid -> ProcessTable.find(pid).map(ProcessState::session).equals(session))
            .toList());
    return all;
  }
}
