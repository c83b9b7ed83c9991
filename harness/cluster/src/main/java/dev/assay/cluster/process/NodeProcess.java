package dev.assay.cluster.process;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.EnvironmentException;
import dev.assay.cluster.assertion.AssertionFile;
import dev.assay.cluster.fault.Excuses;
import dev.assay.cluster.fault.ExitEvents;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.linux.SocketTable;
import dev.assay.cluster.linux.TemporaryFolders;
import dev.assay.cluster.node.NodeDevices;
import dev.assay.cluster.node.NodeUser;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.reaper.MarkedProcesses;
import dev.assay.cluster.reaper.RunRecord;
import dev.assay.cluster.resource.NodeCgroups;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.spi.CleanEnvironment;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.SystemUnderTest;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.ServerDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One node: its plan and its process, if any. */
final class NodeProcess implements FaultyNode {
  private static final Logger LOG = LoggerFactory.getLogger(NodeProcess.class);
  private static final Duration LAUNCH_LIMIT = Duration.ofSeconds(30);
  private static final Duration LOOK = Duration.ofMillis(50);
  private static final String LAUNCHER = "setsid";
  private static final Pattern WRAPPER =
      Pattern.compile("env|.*(" + LAUNCHER + "|nsenter|unshare|setpriv)");

  /** The environment variable that distinguishes the processes of a run's nodes. */
  static final String NODE_VARIABLE = "ASSAY_NODE";

  private final PlannedNode node;
  private final NodePlan plan;
  private final NodePlan first;

  /** The plan for the next start. */
  private NodePlan version;

  private final NodeCgroups groups;
  private final NodeDevices devices;
  private final Placement placement;
  private final RunRecord run;
  private final Consumer<NodeEvent> events;
  private final Excuses excuses = new Excuses();
  private final AssertionFile assertions;
  private final ExitEvents exits = new ExitEvents(this, path -> path);
  private final MarkedProcesses processes;
  private volatile @Nullable ServerLifetime life;
  private boolean retired;

  /** The latest server until its exit is reported; guarded by {@link #reporting}. */
  private @Nullable ServerLifetime unreported;

  private final Object reporting = new Object();

  /** Creates a node without starting it. {@code first} is its plan until it is upgraded. */
  NodeProcess(
      PlannedNode node,
      NodePlan first,
      NodeDevices devices,
      NodeCgroups groups,
      Placement placement,
      RunRecord run,
      Consumer<NodeEvent> events) {
    this.node = node;
    this.plan = node.plan();
    this.version = first;
    this.first = version;
    this.groups = groups;
    this.devices = devices;
    this.placement = placement;
    this.run = run;
    this.events = events;
    this.assertions = new AssertionFile(plan.name(), plan.folder(), events);
    this.processes = MarkedProcesses.ofThisHarness(marks());
  }

  /** The entries that its processes have in their environment. */
  Set<String> marks() {
    return Set.of(RunRecord.MARK_VARIABLE + "=" + run.mark(), NODE_VARIABLE + "=" + plan.name());
  }

  @Override
  public ServerDefinition server() {
    return node.server();
  }

  @Override
  public NodePlan statusPlan() {
    return placement.statusPlan(plan);
  }

  @Override
  public boolean listens() {
    return placement.listens(node);
  }

  @Override
  public boolean servedElsewhere() throws IOException {
    long namespace = placement.namespace(node.plan()).orElse(ProcessHandle.current().pid());
    int port = node.plan().clientPort();
    if (!SocketTable.listens(namespace, port)) {
      return false;
    }
    List<ProcessState> own = processes();
    return own.stream().noneMatch(NodeProcess::hidesItsSockets)
        && SocketTable.listeners(OptionalLong.of(namespace), port, own).isEmpty();
  }

  /** A process that has exited meanwhile has no sockets to hide. */
  private static boolean hidesItsSockets(ProcessState process) {
    return !Files.isReadable(Path.of("/proc/" + process.pid() + "/fd"))
        && ProcessTable.lives(process.pid(), process.startTicks());
  }

  @Override
  public Optional<AssertionFile> assertions() {
    return Optional.of(assertions);
  }

  @Override
  public Excuses excuses() {
    return excuses;
  }

  @Override
  public synchronized Optional<ServerLifetime> latest() {
    return Optional.ofNullable(life);
  }

  @Override
  public synchronized Optional<ServerLifetime> running() {
    return latest().filter(ServerLifetime::running);
  }

  @Override
  public boolean runs() {
    return Optional.ofNullable(life).filter(ServerLifetime::running).isPresent();
  }

  /** All the node's live processes, including leftovers of previous starts. */
  List<ProcessState> processes() {
    return processes.living();
  }

  /** Prevents any further start. */
  synchronized void retire() {
    retired = true;
  }

  @Override
  public String program() {
    return running().map(life -> String.join(" ", ProcessTable.command(life.pid()))).orElse("");
  }

  @Override
  public synchronized void useVersion(boolean older) {
    version = older ? first : plan;
  }

  @Override
  public void lostPower() {
    placement.lostPower(plan);
  }

  /** Does nothing, since every start reads the plan afresh. */
  @Override
  public void renew() {}

  @Override
  public ServerLifetime start() throws IOException, InterruptedException {
    // The history must have the previous exit first. Its watcher may be reporting it right now, and
    // needs this object's monitor for that, so the monitor must not be held here.
    latest().filter(previous -> !previous.running()).ifPresent(this::died);
    return startNext();
  }

  private synchronized ServerLifetime startNext() throws IOException, InterruptedException {
    if (retired) {
      throw new IOException("Assay is already stopping the nodes");
    }
    if (runs()) {
      throw new IllegalStateException(name() + " is already running");
    }
    assertions.starting();
    exits.starting();
    SystemUnderTest.Command command =
        devices.configure(name(), () -> server().launcher().command(version));
    Process process = launch(command);
    ServerLifetime started =
        new ServerLifetime(
            process, processes, placement.namespace(plan), plan.clientPort(), this::writeDown);
    life = started;
    synchronized (reporting) {
      unreported = started;
    }
    var _ = process.onExit().thenRunAsync(() -> watch(started), Thread::startVirtualThread);
    awaitSession(started);
    events.accept(new NodeEvent(name(), "started", true, "pid " + started.pid()));
    return started;
  }

  private Process launch(SystemUnderTest.Command command) throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(LAUNCHER));
    List<String> wired = new ArrayList<>(placement.starting(plan));
    Map<String, String> environment = devices.clocks().environment(name(), command.words());
    NodeUser user = devices.users().get(name());
    if (user != null) {
      wired.addAll(user.entering(paths(command, user)));
    }
    // libfaketime creates files in /dev/shm, so it must not be loaded before the node has its own.
    boolean late = (user != null || TemporaryFolders.isEntering(wired)) && !environment.isEmpty();
    if (late) {
      wired.add("env");
      environment.forEach((name, value) -> wired.add(name + "=" + value));
    }
    wired.addAll(command.words());
    words.addAll(groups.inside(name(), wired));
    ProcessBuilder builder = new ProcessBuilder(words);
    if (!server().launcher().inheritsEnvironment()) {
      CleanEnvironment.clean(builder.environment());
    }
    builder.environment().putAll(AssertionFile.environment(plan.folder(), command.environment()));
    builder.environment().putAll(late ? Map.of() : environment);
    builder.environment().put(RunRecord.MARK_VARIABLE, run.mark());
    builder.environment().put(NODE_VARIABLE, name());
    builder
        .directory(plan.folder().toFile())
        .redirectInput(Path.of("/dev/null").toFile())
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
    try {
      return devices.disks().start(name(), builder);
    } catch (IOException e) {
      throw new EnvironmentException("cannot start " + name() + ": " + e.getMessage(), e);
    }
  }

  /** The texts that name the files which the server needs. */
  private List<String> paths(SystemUnderTest.Command command, NodeUser user) throws IOException {
    List<Path> files = new ArrayList<>(server().launcher().programs());
    devices.clocks().library().ifPresent(files::add);
    String here = command.environment().get("ASSAY_HERE");
    files.addAll(here == null ? List.of() : user.scripts(Path.of(here)));
    return Stream.of(files, command.words(), command.environment().values())
        .flatMap(Collection::stream)
        .map(String::valueOf)
        .toList();
  }

  /**
   * Waits until setsid has created the session and exec'd the server; it does not fork, since a
   * fresh child leads no group. Until then a signal to the group would miss the server.
   */
  private void awaitSession(ServerLifetime started) throws IOException, InterruptedException {
    long pid = started.started().pid();
    boolean own =
        Deadline.in(LAUNCH_LIMIT)
            .poll(() ->
                !started.started().isAlive()
                    || (ProcessTable.find(pid).filter(p -> p.session() == pid).isPresent()
                        && isServer(ProcessTable.command(pid))));
    Optional<ProcessState> state = ProcessTable.find(pid);
    if (state.isPresent()) {
      processes.add(pid, state.get().startTicks());
      run.child(name(), state.get());
    }
    if (!own) {
      throw new IOException(name() + " (pid " + pid + ") did not get its own session (setsid)");
    }
  }

  private static boolean isServer(List<String> command) {
    // The command line is empty during an exec.
    return !command.isEmpty()
        && !command.getFirst().isEmpty()
        && !WRAPPER.matcher(command.getFirst()).matches()
        && !TemporaryFolders.isEntering(command)
        && !NodeUser.isEntering(command)
        && !NodeCgroups.entering(command);
  }

  private void writeDown(ProcessState process) {
    try {
      run.child(name(), process);
    } catch (IOException e) {
      LOG.warn("cannot record process {} of {}: {}", process.pid(), name(), e.toString());
    }
  }

  /** Called when the started process exits; keeps watching if the server has daemonized. */
  private void watch(ServerLifetime server) {
    try {
      while (server.running()) {
        Deadline.in(LOOK).sleep();
      }
      died(server);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void died(ServerLifetime ended) {
    synchronized (reporting) {
      if (ended.equals(unreported)) {
        unreported = null;
        events.accept(exits.of(ended, ended.exit()));
      }
    }
  }
}
