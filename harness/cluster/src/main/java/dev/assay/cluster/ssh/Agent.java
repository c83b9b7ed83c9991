package dev.assay.cluster.ssh;

import dev.assay.cluster.Capabilities;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.fault.NodeHealth;
import dev.assay.cluster.linux.Privileges;
import dev.assay.cluster.linux.Program;
import dev.assay.cluster.linux.SocketGroup;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.cluster.packet.HostFilter;
import dev.assay.cluster.packet.HostStack;
import dev.assay.cluster.process.ProcessCluster;
import dev.assay.cluster.reaper.Reaper;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.OutputException;
import dev.assay.core.run.RunFiles;
import dev.assay.core.run.Secrets;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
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
  private volatile @Nullable HostFilter filter;
  private volatile @Nullable PortTrial trial;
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
    try {
      var _ = Reaper.clean(directory.resolve(RUNS));
    } finally {
      // The rules protect the node's ports until it is dead.
      if (Privileges.admin()) {
        HostFilter.removeLeftovers();
      }
    }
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
  public synchronized Facts examine(String noRoot) throws IOException, InterruptedException {
    String root = Privileges.admin() ? "" : "it needs root: " + noRoot;
    Capabilities local =
        ProcessCluster.capabilities().and(Capabilities.of(Set.of(ActionKind.DATAGRAMS), ""));
    HostFilter opened = HostFilter.open(root);
    filter = opened;
    Map<ActionKind, String> lacking = new TreeMap<>(opened.capabilities().lacking());
    lacking.putAll(Loader.lacking());
    local
        .lacking()
        .forEach((kind, why) -> {
          boolean denied = why.startsWith("it needs root") || why.endsWith("not allowed");
          lacking.put(kind, denied && !root.isEmpty() ? root : why);
        });
    Set<String> addresses =
        NetworkInterface.networkInterfaces()
            .flatMap(NetworkInterface::inetAddresses)
            .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
            .map(address -> address.getHostAddress().replaceFirst("%.*", ""))
            .collect(Collectors.toSet());
    return new Facts(local.without(lacking), opened.warning(), opened.lack(), addresses);
  }

  @Override
  public int taken(String address, NodePlan plan) throws IOException {
    for (int port : plan.listen().values()) {
      InetSocketAddress own = new InetSocketAddress(InetAddress.ofLiteral(address), port);
      if (!plan.peers().isEmpty() && SocketTable.accepts(own)) {
        return port;
      }
    }
    return SocketTable.listens(pid(), plan.clientPort()) ? plan.clientPort() : 0;
  }

  @Override
  public String missing(String program) throws IOException, InterruptedException {
    return Loader.missing(Path.of(program));
  }

  @Override
  public void beginTrial(String address, int port) throws IOException {
    trial = new PortTrial(address, port);
  }

  @Override
  public void endTrial() throws IOException, InterruptedException {
    Objects.requireNonNull(trial).end();
  }

  @Override
  public synchronized void open(Order order) throws IOException, InterruptedException {
    if (closed || !stopped) {
      throw new IOException("another run is using this host");
    }
    RunFiles.empty(Files.createDirectories(directory.resolve(RUNS)));
    prune(order.bundles());
    for (String bundle : order.user() == null ? Set.<String>of() : order.bundles()) {
      // The folder above them stays closed to all but the node.
      var _ =
          Program.run("", List.of("chmod", "-R", "a+rX", "" + directory.resolve(FILES, bundle)));
    }
    Path folder = Files.createDirectories(order.plan().folder());
    ProcessCluster cluster =
        ProcessCluster.onHost(
            new RemoteSystem(order, harness).definition(),
            order.plan(),
            order.planned(),
            harness::majorityRuns);
    FaultyNode node = cluster.faultyNode(order.plan().name());
    NodeReporter reporter = new NodeReporter(harness, folder);
    cluster.listen(event -> reporter.report(event, node));
    hosted = new Hosted(cluster, node, reporter);
    stopped = false;
    try {
      Optional<SocketGroup> limits = cluster.cgroup(node.name()).flatMap(SocketGroup::of);
      stack.open(Objects.requireNonNull(filter), order.access(), limits, cluster::processes);
    } catch (IOException e) {
      stopNode(true);
      throw e;
    }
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
  public void mask(List<String> secrets) {
    Secrets.remember("the harness", secrets);
  }

  @Override
  public void start() throws IOException, InterruptedException {
    var _ = hosted().node().start();
    hosted().reporter().flush();
  }

  @Override
  public byte[] read(String name) {
    Path file = hosted().node().statusPlan().folder().resolve(name);
    try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
      return in.readNBytes(NodeReporter.CHUNK_BYTES);
    } catch (IOException _) {
      return new byte[0];
    }
  }

  @Override
  public void served() throws IOException, InterruptedException {
    FaultyNode node = hosted().node();
    Optional<? extends FaultyNode.Life> life = node.latest();
    if (life.isPresent()) {
      NodeHealth.served(node, life.get());
    }
    harness.warn(stack.cover(pid(), node.statusPlan().clientPort()));
  }

  @Override
  public void finishAssertions() throws IOException, InterruptedException {
    hosted().cluster().finishAssertions();
    hosted().reporter().flush();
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

  /** The rules go last, since they protect the node's ports. */
  private synchronized void stopNode(boolean kill) throws IOException, InterruptedException {
    try {
      if (!stopped) {
        stopped = true;
        hosted().reporter().close();
        if (kill) {
          hosted().cluster().skipShutdown();
        }
        hosted().cluster().close();
      }
    } finally {
      stack.close();
    }
  }

  @Override
  public String unwritable() {
    try {
      new RunFiles(directory.resolve(RUN)).requireWritable();
      return "";
    } catch (OutputException full) {
      return ErrorText.message(full);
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
  synchronized void close() throws IOException, InterruptedException {
    closed = true;
    stopNode(true);
    Optional<SocketGroup> group = Optional.ofNullable(filter).flatMap(HostFilter::group);
    if (group.isPresent()) {
      group.get().remove();
    }
  }
}
