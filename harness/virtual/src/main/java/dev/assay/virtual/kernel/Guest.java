package dev.assay.virtual.kernel;

import com.sun.management.OperatingSystemMXBean;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.SystemUnderTest.Command;
import dev.assay.core.system.Bounds;
import dev.assay.virtual.io.Pipe;
import dev.assay.virtual.io.VirtualFile;
import dev.assay.virtual.linux.CoreFile;
import dev.assay.virtual.linux.Namespaces;
import dev.assay.virtual.linux.Nursery;
import dev.assay.virtual.linux.ProcStatus;
import dev.assay.virtual.linux.RootFolder;
import dev.assay.virtual.linux.Template;
import dev.assay.virtual.net.NetHost;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** One emulated computer. */
public final class Guest {
  private static final long MACHINE_BYTES =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize();

  private static final long CALL_NANOS = 1_000;
  private static final long BUSY_CALL_NANOS = 100_000;
  private static final long WINDOW_NANOS = 100_000_000;
  private static final int QUICK_CALLS = 2_000;

  public final String name;
  public final NetHost host;
  public final GuestClock clock;
  final Kernel kernel;
  final Nursery nursery;

  /** The watchdog reads it too. */
  final List<GuestProcess> processes = new CopyOnWriteArrayList<>();

  final List<GuestThread> threads = new ArrayList<>();
  final List<GuestThread> ready = new ArrayList<>();

  final List<ThreadHold> holds = new ArrayList<>();
  private final Bounds bounds;

  /** The timers that are set, and the open {@code signalfd} files. */
  final Set<GuestTimer> timers = new LinkedHashSet<>();

  final List<SignalFile> signalFiles = new ArrayList<>();

  /** The sizes of its System V segments and semaphore sets, by their ids. */
  final Map<Long, Long> segments = new TreeMap<>();

  final Map<Long, Long> semaphores = new TreeMap<>();

  /** The thread that has the processor, if any. */
  @Nullable GuestThread running;

  /** Whether its root is an image, all of whose files it can change. */
  final boolean hasImage;

  /** The ids with which its programs start. */
  int user = Namespaces.USER;

  int group = Namespaces.USER;
  String hostName;
  long busyNanos;
  boolean scheduled;
  private final Map<Pipe, Integer> pipeNumbers = new WeakHashMap<>();
  private boolean off;
  private byte @Nullable [] bootId;
  private Seed seed;
  private RandomGenerator choices;
  private RandomGenerator entropy;
  private long window;
  private int callsInWindow;
  private int jobs;
  private boolean paused;

  Guest(Kernel kernel, String name, Nursery nursery, NetHost host, Bounds bounds, Seed seed) {
    this.kernel = kernel;
    this.name = name;
    this.hostName = name;
    this.hasImage = kernel.root.images().containsKey(name);
    this.nursery = nursery;
    this.host = host;
    this.bounds = bounds;
    this.seed = seed;
    this.clock = new GuestClock(kernel.timeline, kernel.epochNanos, this::clockChanged);
    this.choices = seed.fork("threads").random();
    this.entropy = seed.fork("entropy").random();
  }

  /** Sets what the programs of an image see of themselves. */
  public void appearAs(String host, int imagesUser, int imagesGroup) {
    hostName = host;
    user = imagesUser;
    group = imagesGroup;
  }

  /** The real path of a file of its image; any other path as it is. */
  String inImage(String path) {
    boolean own =
        !hasImage
            || path.startsWith(RootFolder.NODES + "/")
            || path.startsWith(RootFolder.OWN + "/");
    return own ? path : kernel.root.real(name, path);
  }

  /** A clock for one of its programs, with faults of its own. */
  public GuestClock newClock() {
    return new GuestClock(kernel.timeline, kernel.epochNanos, this::clockChanged);
  }

  private void clockChanged() {
    threads.forEach(GuestThread::wake);
    timers.forEach(GuestTimer::schedule);
  }

  /** Call when its processes have been killed by a power loss. */
  public void powerOff() {
    off = true;
    host.powerOff();
  }

  /** After a power loss, it starts without what was only in its memory. Any fiber may call it. */
  public void powerOn() throws IOException {
    if (off) {
      off = false;
      bootId = null;
      kernel.root.reboot(name);
      kernel.files.rebooted(this);
      kernel.fibers.onDriver(this::removeObjects);
      host.powerOn();
    }
  }

  private void removeObjects() {
    try {
      nursery.removeObjects(segments.keySet(), semaphores.keySet());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    segments.clear();
    semaphores.clear();
  }

  /** Numbers the pipes in the order in which it first asks. */
  int pipeNumber(Pipe pipe) {
    return pipeNumbers.computeIfAbsent(pipe, _ -> host.nextName());
  }

  byte[] bootId() {
    bootId = bootId == null ? randomBytes(16) : bootId;
    return bootId;
  }

  void reseed(Seed other) {
    seed = other;
    choices = other.fork("threads").random();
    entropy = other.fork("entropy").random();
  }

  /**
   * Writes a core file of each process into a folder, and returns the files with their programs.
   */
  public Map<Path, String> writeCores(Path folder, UnaryOperator<String> realPath)
      throws IOException {
    Map<Path, String> cores = new LinkedHashMap<>();
    for (GuestProcess process : processes) {
      Path core = folder.resolve("core." + process.innerPid);
      new CoreFile(
              kernel.tracer, process.threads.stream().map(thread -> thread.tid).toList(), realPath)
          .write(core);
      cores.put(core, realPath.apply(process.program()));
    }
    return cores;
  }

  /** The next thread to run. Programs start one after another, so that later ones can be copies. */
  GuestThread takeReady() {
    int chosen = choices.nextInt(ready.size());
    for (int at = 0; ready.get(chosen).process.job.startup != null && at < ready.size(); at++) {
      Job job = ready.get(at).process.job;
      chosen = job.startup != null && job.pid() < ready.get(chosen).process.job.pid() ? at : chosen;
    }
    GuestProcess process = ready.get(chosen).process;
    int main = process.mainGoesFirst ? ready.indexOf(process.threads.getFirst()) : -1;
    process.mainGoesFirst = false;
    return ready.remove(main < 0 ? chosen : main);
  }

  /** How often a program has started on it while no other was running; at least 1. */
  int starts() {
    return kernel.isNode(name) ? Math.max(1, jobs) : 1;
  }

  /** Which thread runs, and for how long. */
  RandomGenerator choices() {
    return choices;
  }

  /**
   * The time that its next system call takes. Beyond a budget that is much longer, or a loop that
   * retries without a pause would make a million calls in each virtual second.
   */
  long nextCallNanos() {
    long current = kernel.timeline.now() / WINDOW_NANOS;
    callsInWindow = current == window ? callsInWindow + 1 : 0;
    window = current;
    return callsInWindow < QUICK_CALLS ? CALL_NANOS : BUSY_CALL_NANOS;
  }

  byte[] randomBytes(int count) {
    byte[] bytes = new byte[count];
    entropy.nextBytes(bytes);
    return bytes;
  }

  /**
   * Starts a program in a folder of the guest, with these three standard streams. Must be called on
   * the driver's thread.
   */
  public Job start(Command command, String folder, List<VirtualFile> streams) throws IOException {
    if (processes.isEmpty()) {
      // What a restarted node draws does not depend on how much it drew before.
      Seed own = seed.fork(jobs++);
      choices = own.fork("threads").random();
      entropy = own.fork("entropy").random();
    }
    boolean helper = !kernel.isNode(name);
    Templates.Kept kept = helper ? kernel.templates.find(command).orElse(null) : null;
    Job job = new Job(this);
    GuestProcess process =
        new GuestProcess(
            job, kept == null ? execute(command, folder) : copy(kept.template()), null);
    if (hasImage) {
      // Any other program begins with a shell or env, whose execve does this.
      kernel.trace.executed(inImage(process.program()));
      Instructions.loads(process, "/proc/" + process.pid + "/exe");
    }
    process.mayDraw = kept != null && kept.mayDraw();
    job.startup = helper ? new TemplatePoint(command, process, streams) : null;
    for (int descriptor = 0; descriptor < streams.size(); descriptor++) {
      process.descriptors.put(descriptor, streams.get(descriptor));
    }
    return job;
  }

  private int copy(Template template) {
    int pid = template.fork();
    nursery.replaceRandom(pid, randomBytes(16));
    return pid;
  }

  private int execute(Command command, String folder) throws IOException {
    int pid = nursery.start(command.words(), command.environment(), folder);
    nursery.prepare(pid, randomBytes(16));
    return pid;
  }

  /** A paused guest's threads do not run. Its sockets still accept connections and data. */
  public void pause(boolean on) {
    paused = on;
    kernel.schedule(this);
  }

  public long limit(Bounds.Resource resource) {
    return bounds.limit(resource, MACHINE_BYTES);
  }

  public boolean isPaused() {
    return paused;
  }

  public int threadCount() {
    return threads.size();
  }

  /** How many of its threads the real kernel shows as stopped by the tracer. */
  public long stoppedThreads() {
    return threads.stream()
        .filter(thread -> ProcStatus.of(thread.tid).field("State").startsWith("t"))
        .count();
  }
}
