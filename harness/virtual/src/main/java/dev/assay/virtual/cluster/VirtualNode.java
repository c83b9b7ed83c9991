package dev.assay.virtual.cluster;

import dev.assay.cluster.assertion.AssertionFile;
import dev.assay.cluster.disk.DirectDisk;
import dev.assay.cluster.disk.NodeDisk;
import dev.assay.cluster.exit.CoreStack;
import dev.assay.cluster.fault.Excuses;
import dev.assay.cluster.fault.ExitEvents;
import dev.assay.cluster.fault.FaultyNode;
import dev.assay.cluster.fault.FaultyNode.Life;
import dev.assay.cluster.node.PlannedNode;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.spi.Cluster.NodeEvent;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.core.system.Abilities;
import dev.assay.core.system.ServerDefinition;
import dev.assay.virtual.kernel.Guest;
import dev.assay.virtual.kernel.Job;
import dev.assay.virtual.kernel.Kernel;
import dev.assay.virtual.linux.RootFolder;
import dev.assay.virtual.net.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A node that is a guest of the virtual kernel. */
final class VirtualNode implements FaultyNode {
  private static final int SIGKILL = 9;
  private static final String CORE = "crash.core";

  final Guest guest;
  private final PlannedNode node;
  private final Shared shared;
  private final @Nullable GuestImage image;
  private final @Nullable DirectDisk disk;
  private final Excuses excuses = new Excuses();
  private final AssertionFile assertions;
  private final ExitEvents exits;
  private NodePlan version;
  private @Nullable Hosted life;

  /** Gets the node's name after each write to its log. */
  Consumer<String> onOutput = _ -> {};

  /** What the nodes of a cluster have in common. */
  record Shared(
      VirtualMachine machine,
      Kernel kernel,
      Layout layout,
      Set<ActionKind> planned,
      RootFolder root,
      Consumer<NodeEvent> events) {}

  VirtualNode(
      PlannedNode node,
      Guest guest,
      @Nullable DirectDisk disk,
      @Nullable GuestImage image,
      Shared shared) {
    this.image = image;
    this.node = node;
    this.guest = guest;
    this.disk = disk;

    this.shared = shared;
    this.version = node.first(shared.planned);
    this.assertions = new AssertionFile(node.name(), version.folder(), shared.events);
    this.exits = new ExitEvents(this, path -> shared.root.written(node.name(), path));
    String file = RootFolder.NODES + "/" + node.name() + "/" + AssertionFile.NAME;
    // The real kernel does the write after the emulation has seen it, but within the same task.
    shared.kernel.files.onModified(file, () -> shared.machine.timeline.post(assertions::read));
  }

  /** A server with all its processes. */
  final class Hosted implements Life {
    final Job job;
    private final AtomicBoolean provoked = new AtomicBoolean();
    private boolean reported;

    private Hosted(Job job) {
      this.job = job;
      job.onExit(this::exited);
    }

    Guest guest() {
      return guest;
    }

    void kill() {
      job.signal(SIGKILL);
      guest.pause(false);
      // A power loss changes the files only after this.
      shared.kernel.trace.stopped(guest, data());
    }

    private void exited() {
      if (!running() && !reported) {
        reported = true;
        job.signal(SIGKILL);
        CoreStack.Dump dump = shared.kernel.cores.of(job).orElse(null);
        CoreStack stack = dump == null ? null : CoreStack.of(dump);
        String note = dump == null || VirtualNode.this.provoked(this) ? "" : keep(dump);
        shared.events.accept(exits.of(this, job.exit(), stack, note));
      }
    }

    /** Returns a sentence on the core file, if the run keeps it. */
    private String keep(CoreStack.Dump dump) {
      return shared.kernel.cores.keepFirst(dump, version.folder().resolve(CORE))
          ? "The core file of %s is nodes/%s/%s in the run's folder, if it fits the data limit."
              .formatted(Path.of(dump.program()).getFileName(), name(), CORE)
          : "";
    }

    @Override
    public long pid() {
      return job.pid();
    }

    /** A first process that exits with 0 may have left a daemon. */
    @Override
    public boolean running() {
      return job.hasProcesses() && job.exit().orElse(0) == 0;
    }

    @Override
    public OptionalInt exit() {
      return running() || leftItsProcess() ? OptionalInt.empty() : job.exit();
    }

    @Override
    public boolean leftItsProcess() {
      return job.outlivedItsFirst() && job.exit().orElse(-1) == 0;
    }

    /** Signals take effect at once, so there are none to wait for. */
    @Override
    public List<ProcessState> processes() {
      return List.of();
    }

    @Override
    public AtomicBoolean provoked() {
      return provoked;
    }
  }

  Path data() {
    return version.folder().resolve(NodeDisk.DATA);
  }

  Address address() {
    return Address.of(new InetSocketAddress(node.plan().listenHost(), node.plan().clientPort()));
  }

  @Override
  public ServerDefinition server() {
    return node.server();
  }

  @Override
  public NodePlan statusPlan() {
    return node.plan().withClientPort(VirtualCluster.statusPort(address()));
  }

  @Override
  public boolean listens() {
    return guest.host.listens(address());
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
  public Optional<Hosted> latest() {
    return Optional.ofNullable(life);
  }

  @Override
  public Hosted start() throws IOException {
    if (life != null) {
      life.job.signal(SIGKILL);
      // The exit's own task may not have run yet, and the history must have the exit first.
      life.exited();
    }
    assertions.starting();
    exits.starting();
    guest.powerOn();
    shared.kernel.trace.starting(guest, data());
    Command command = configure();
    GuestLog log = new GuestLog(shared.kernel, guest, log(), () -> onOutput.accept(name()));
    String folder = image == null ? RootFolder.NODES + "/" + name() : image.folder();
    Hosted started = new Hosted(shared.machine.start(guest, command, folder, log.streams()));
    life = started;
    shared.events.accept(new NodeEvent(name(), "started", true, "pid " + started.pid()));
    return started;
  }

  private Command configure() throws IOException {
    WrittenFiles files = new WrittenFiles(version.folder());
    Command command = launched();
    if (image != null) {
      image.prepare(shared.root.temporary().resolve(name()));
    }
    List<Path> written = files.fix(shared.layout);
    if (disk != null) {
      disk.adopt(written);
    }
    shared.kernel.files.starting(guest, written);

    Map<String, String> variables =
        AssertionFile.environment(version.folder(), command.environment());
    variables.put("ASSAY_NODE", name());
    if (image != null) {
      return image.command(shared.layout.fixed(new Command(command.words(), variables)));
    }
    shared.layout.jvms.addTo(variables, name());
    return shared.layout.hosted(command.words(), variables);
  }

  private Command launched() {
    return image == null || server().ability(Abilities.Deployment.class).isPresent()
        ? server().launcher().command(version)
        : server().ability(Abilities.Containers.class).orElseThrow().commandInImage(version);
  }

  @Override
  public void powerOff() {
    guest.powerOff();
  }

  @Override
  public String program() {
    return life == null || !life.running() ? "" : life.job.commandLine();
  }

  @Override
  public void useVersion(boolean older) {
    version = older ? node.first(shared.planned) : node.plan();
  }

  /** Does nothing, since every start reads the plan afresh. */
  @Override
  public void renew() {}

  @Override
  public void eraseData() throws IOException {
    if (disk == null) {
      FaultyNode.super.eraseData();
    } else {
      disk.erase();
    }
  }

  @Override
  public void restoreData(Path copy) throws IOException {
    if (disk == null) {
      FaultyNode.super.restoreData(copy);
    } else {
      disk.restore(copy);
    }
  }
}
