package dev.assay.cluster.ssh;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.linux.Privileges;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.cluster.packet.HostStack;
import dev.assay.cluster.process.ProcessCluster;
import dev.assay.cluster.reaper.Reaper;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.RunFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the nodes of successive runs on a host, below its directory. */
final class Agent implements AgentCalls {
  static final String RUNS = "runs";
  static final String RUN = RUNS + "/run";
  static final String FILES = "files";

  private static final Duration FAULT_LIMIT = Duration.ofMinutes(20);

  /** The most bytes kept of bundles that the current run does not use. */
  private static final long MOST_CACHED_BYTES = 2L << 30;

  private final Path directory;
  private final HostStack stack;
  private final HarnessCalls harness;
  private volatile @Nullable Hosted hosted;
  private boolean stopped = true;
  private boolean closed;

  private record Hosted(ProcessCluster cluster, FaultyNode node, NodeReporter reporter) {}

  Agent(Path directory, HostStack stack, HarnessCalls harness) {
    this.directory = directory;
    this.stack = stack;
    this.harness = harness;
  }

  /** Removes the rules, processes, mounts and cgroups that a killed agent has left. */
  static void clean(Path directory) throws IOException, InterruptedException {
    if (Privileges.admin()) {
      HostStack.removeLeftovers();
    }
    var _ = Reaper.clean(directory.resolve(RUNS));
  }

  @Override
  public long pid() {
    return ProcessHandle.current().pid();
  }

  @Override
  public long wallMillis() {
    return MonotonicClock.wallMillis();
  }

  @Override
  public Capabilities capabilities(String noRoot) throws InterruptedException {
    String root = Privileges.admin() ? "" : "it needs root: " + noRoot;
    Capabilities local = ProcessCluster.capabilities();
    Map<ActionKind, String> lacking = new TreeMap<>(HostStack.capabilities(root).lacking());
    local
        .lacking()
        .forEach((kind, why) -> {
          boolean denied = why.startsWith("it needs root") || why.endsWith("not allowed");
          lacking.put(kind, denied && !root.isEmpty() ? root : why);
        });
    return local.without(lacking);
  }

  @Override
  public boolean listens(int port) throws IOException {
    return SocketTable.listens(pid(), port);
  }

  @Override
  public synchronized void open(Order order) throws IOException {
    if (closed || !stopped) {
      throw new IOException("another run is using this host");
    }
    RunFiles.empty(Files.createDirectories(directory.resolve(RUNS)));
    prune(order.bundles());
    stack.spare(order.sshPorts());
    Path folder = Files.createDirectories(order.plan().folder());
    ProcessCluster cluster =
        ProcessCluster.onHost(
            new RemoteSystem(order, harness), order.plan(), order.planned(), harness::majorityRuns);
    FaultyNode node = cluster.faultyNode(order.plan().name());
    NodeReporter reporter = new NodeReporter(harness, folder);
    cluster.listen(event -> reporter.report(event, node));
    hosted = new Hosted(cluster, node, reporter);
    stopped = false;
  }

  /** Deletes the least recently used bundles beyond the limit. */
  private void prune(Set<String> used) throws IOException {
    Path files = directory.resolve(FILES);
    for (String bundle : used) {
      Files.setLastModifiedTime(files.resolve(bundle), FileTime.fromMillis(wallMillis()));
    }
    long bytes = 0;
    try (Stream<Path> all = Files.list(files)) {
      for (Path bundle :
          all.filter(each -> !used.contains(String.valueOf(each.getFileName())))
              .sorted(Comparator.comparingLong(each -> -each.toFile().lastModified()))
              .toList()) {
        try (Stream<Path> tree = Files.walk(bundle)) {
          bytes += tree.mapToLong(file -> file.toFile().length()).sum();
        }
        if (bytes > MOST_CACHED_BYTES) {
          RunFiles.delete(bundle);
        }
      }
    }
  }

  private Hosted hosted() {
    return Objects.requireNonNull(hosted, "no run is open");
  }

  @Override
  public void start() throws IOException, InterruptedException {
    var _ = hosted().node().start();
    hosted().reporter().flush();
  }

  @Override
  public byte[] read(String name) {
    Path file = hosted().node().statusPlan().folder().resolve(name);
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(NodeReporter.CHUNK_BYTES);
    } catch (IOException _) {
      return new byte[0];
    }
  }

  @Override
  public void served() {
    hosted().node().latest().ifPresent(FaultyNode.Life::served);
  }

  @Override
  public Evidence inject(FaultAction action) throws IOException, InterruptedException {
    return await(done -> hosted().cluster().inject(action, done));
  }

  @Override
  public Evidence heal(FaultAction action) throws IOException, InterruptedException {
    return await(done -> hosted().cluster().heal(action, done));
  }

  private Evidence await(Consumer<Consumer<Evidence>> step)
      throws IOException, InterruptedException {
    CompletableFuture<Evidence> done = new CompletableFuture<>();
    step.accept(done::complete);
    try {
      Evidence evidence = done.get(FAULT_LIMIT.toSeconds(), TimeUnit.SECONDS);
      hosted().reporter().flush();
      return evidence;
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("injecting or healing the fault failed or timed out on the host", e);
    }
  }

  @Override
  public void stop(boolean kill) throws IOException, InterruptedException {
    try {
      stack.apply(pid(), List.of(), Map.of());
    } finally {
      stopNode(kill);
    }
    hosted().reporter().sendLogs(Long.MAX_VALUE);
  }

  private synchronized void stopNode(boolean kill) throws IOException {
    if (!stopped) {
      stopped = true;
      hosted().reporter().close();
      if (kill) {
        hosted().cluster().skipShutdown();
      }
      hosted().cluster().close();
    }
  }

  @Override
  public String unwritable() {
    try {
      new RunFiles(directory.resolve(RUN)).requireWritable();
      return "";
    } catch (OutputException full) {
      return String.valueOf(full.getMessage());
    }
  }

  @Override
  public void collect(boolean data) throws IOException {
    if (data) {
      hosted().reporter().sendData();
    }
    RunFiles.empty(directory.resolve(RUNS));
  }

  /** Heals the host and kills the node, without the harness. The node's files stay. */
  void close() throws IOException, InterruptedException {
    synchronized (this) {
      closed = true;
    }
    try {
      stack.close();
    } finally {
      stopNode(true);
    }
  }
}
