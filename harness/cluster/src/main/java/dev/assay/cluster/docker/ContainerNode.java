package dev.assay.cluster.docker;

import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.WaitResponse;
import dev.assay.cluster.Ports;
import dev.assay.cluster.assertion.AssertionFile;
import dev.assay.cluster.fault.Excuses;
import dev.assay.cluster.fault.ExitEvents;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.cluster.packet.NetworkedNode;
import dev.assay.core.proc.KernelText;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.ServerDefinition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One node: its container, once created, and the process in it. */
final class ContainerNode implements FaultyNode, NetworkedNode {
  private static final Logger LOG = LoggerFactory.getLogger(ContainerNode.class);
  private static final long ATTACH_SECONDS = 30;

  /** The only part of a node's folder that a container of a Compose project sees. */
  static final String SHARED_FOLDER = "assertions";

  private final ContainerEngine engine;
  private final ServerDefinition server;
  private final NodePlan plan;
  private final NodePlan first;

  /** The plan from which the next container is created. */
  private NodePlan version;

  private final int published;
  private final Ports ports;
  private final Recipe recipe;
  private final Consumer<NodeEvent> events;
  private final Excuses excuses = new Excuses();
  private final AssertionFile assertions;
  private final ExitEvents exits = new ExitEvents(this, _ -> "");
  private final boolean sharesFolder;
  private volatile @Nullable String container;

  /** Volatile because it is read under other locks and must not wait for a start. */
  private volatile @Nullable Life life;

  private boolean retired;

  /** One process in the container; its pid is 0 if this machine does not show it. */
  record Life(String container, long pid, CompletableFuture<Integer> end, AtomicBoolean provoked)
      implements FaultyNode.Life {
    @Override
    public boolean running() {
      return !end.isDone();
    }

    @Override
    public List<ProcessState> processes() {
      return pid == 0 ? List.of() : FaultyNode.Life.super.processes();
    }

    @Override
    public OptionalInt exit() {
      return running() ? OptionalInt.empty() : OptionalInt.of(end.join());
    }
  }

  /** Creates a node's container and returns its id. */
  interface Recipe {
    String make(NodePlan plan, int published) throws IOException;
  }

  /** Creates no container yet. {@code first} is the node's plan until it is upgraded. */
  ContainerNode(
      ContainerEngine engine,
      PlannedNode node,
      NodePlan first,
      int published,
      Ports ports,
      Recipe recipe,
      Consumer<NodeEvent> events) {
    this.engine = engine;
    this.server = node.server();
    this.plan = node.plan();
    this.version = first;
    this.first = version;
    this.published = published;
    this.ports = ports;
    this.recipe = recipe;
    this.events = events;
    Path shared = plan.folder().resolve(SHARED_FOLDER);
    this.sharesFolder = Files.isDirectory(shared);
    this.assertions = new AssertionFile(plan.name(), sharesFolder ? shared : plan.folder(), events);
  }

  @Override
  public String name() {
    return plan.name();
  }

  @Override
  public OptionalLong namespace() {
    return running().stream().mapToLong(Life::pid).findFirst();
  }

  @Override
  public boolean runs() {
    return running().isPresent();
  }

  @Override
  public String address() {
    return String.valueOf(plan.hosts().get(plan.name()));
  }

  @Override
  public ServerDefinition server() {
    return server;
  }

  @Override
  public NodePlan statusPlan() {
    return plan.withClientPort(published);
  }

  @Override
  public Optional<AssertionFile> assertions() {
    return Optional.of(assertions);
  }

  @Override
  public Excuses excuses() {
    return excuses;
  }

  Optional<String> container() {
    return Optional.ofNullable(container);
  }

  @Override
  public Optional<Life> latest() {
    return Optional.ofNullable(life);
  }

  @Override
  public Optional<Life> running() {
    return latest().filter(Life::running);
  }

  /** Prevents any further start. */
  synchronized void retire() {
    retired = true;
  }

  @Override
  public String program() throws IOException {
    Optional<Life> now = running();
    if (now.isEmpty()) {
      return "";
    }
    ContainerConfig made = engine.inspect(now.get().container()).getConfig();
    String[] words = Objects.requireNonNullElse(made.getCmd(), new String[0]);
    return made.getImage() + " " + String.join(" ", words);
  }

  @Override
  public synchronized void useVersion(boolean older) throws IOException {
    NodePlan wanted = older ? first : plan;
    if (!version.equals(wanted)) {
      version = wanted;
      renew();
    }
  }

  /** Removes the container, which fixes the command; the next start creates a new one. */
  @Override
  public synchronized void renew() throws IOException {
    if (running().isPresent()) {
      throw new IllegalStateException(name() + " is still running");
    }
    String old = container;
    if (old != null) {
      ContainerReaper.remove(engine, old);
      container = null;
    }
  }

  @Override
  public synchronized Life start() throws IOException, InterruptedException {
    if (retired) {
      throw new IOException("Assay is already stopping the nodes");
    }
    if (running().isPresent()) {
      throw new IllegalStateException(name() + " is already running");
    }
    assertions.starting();
    exits.starting();
    if (sharesFolder) {
      assertions.createForAnyUser();
    }
    String id = container == null ? recipe.make(version, published) : container;
    container = id;
    ports.release(published);
    LogWriter output = collect(id);
    engine.run(client -> client.startContainerCmd(id));
    Long pid = engine.inspect(id).getState().getPidLong();
    Life started =
        new Life(
            id,
            pid != null && isIn(pid, id) ? pid : 0,
            new CompletableFuture<>(),
            new AtomicBoolean());
    life = started;
    watch(started, output);
    events.accept(new NodeEvent(name(), "started", true, "pid " + started.pid()));
    return started;
  }

  /**
   * Whether a local process is in the container. The pid from an engine in a virtual machine or
   * another PID namespace may be that of an unrelated process, which must get no signal or rule.
   */
  static boolean isIn(long pid, String container) {
    try {
      return KernelText.read(Path.of("/proc/" + pid, "cgroup")).contains(container)
          || KernelText.lines(Path.of("/proc/" + pid, "mountinfo")).stream()
              .anyMatch(mount -> mount.contains(container) && mount.contains(" /etc/"));
    } catch (IOException _) {
      return false;
    }
  }

  /** Streams the container's future output to the node's log on the host. */
  private LogWriter collect(String id) throws IOException, InterruptedException {
    LogWriter writer =
        engine.ask(client ->
            client
                .attachContainerCmd(id)
                .withStdOut(true)
                .withStdErr(true)
                .withFollowStream(true)
                .exec(new LogWriter(log())));
    // A container that started before the stream would lose its first lines.
    if (!writer.awaitStarted(ATTACH_SECONDS, TimeUnit.SECONDS)) {
      throw new IOException("cannot attach to the output of " + name());
    }
    return writer;
  }

  private void watch(Life started, LogWriter output) throws IOException {
    ResultCallback.Adapter<WaitResponse> ended =
        new ResultCallback.Adapter<>() {
          @Override
          public void onNext(WaitResponse response) {
            if (!started.provoked().get()) {
              output.awaitLastLines();
            }
            died(started, response.getStatusCode());
          }
        };
    var _ = engine.ask(client -> client.waitContainerCmd(started.container()).exec(ended));
  }

  @Override
  public boolean ranOutOfMemory() {
    Life ended = life;
    try {
      return ended != null
          && Boolean.TRUE.equals(engine.inspect(ended.container()).getState().getOOMKilled());
    } catch (IOException _) {
      return false;
    }
  }

  private void died(Life ended, int status) {
    if (ended.end().complete(status)) {
      events.accept(exits.of(ended, OptionalInt.of(status)));
    }
  }

  /** Appends a container's output to a file. */
  private static final class LogWriter extends ResultCallback.Adapter<Frame> {
    private final Path file;

    LogWriter(Path file) {
      this.file = file;
    }

    /** The engine may report an exit before the output that explains it. */
    void awaitLastLines() {
      try {
        var _ = awaitCompletion(1, TimeUnit.SECONDS);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } catch (RuntimeException _) {
        // The stream broke, and the exit must be reported all the same.
      }
    }

    @Override
    public void onNext(Frame frame) {
      try {
        Files.write(file, frame.getPayload(), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public void onError(Throwable wrong) {
      LOG.debug("the output of {} ended: {}", file, wrong.toString());
      super.onError(wrong);
    }
  }
}
