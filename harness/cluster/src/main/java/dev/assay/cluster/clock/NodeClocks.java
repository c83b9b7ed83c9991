package dev.assay.cluster.clock;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.MonotonicClock;
import dev.assay.cluster.clock.NodeClocks.ClockFaults.ClockProbe;
import dev.assay.cluster.clock.NodeClocks.ClockFaults.ClockReading;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.FaultyNode.Life;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.cluster.linux.KernelText;
import dev.assay.cluster.linux.Libraries;
import dev.assay.cluster.linux.ProcessTable;
import dev.assay.cluster.linux.Program;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The wall clocks of a cluster's nodes; empty unless a clock fault is planned. */
public final class NodeClocks implements AutoCloseable {
  /** The file of libfaketime, below a folder of libraries. */
  public static final String LIBRARY = "faketime/libfaketimeMT.so.1";

  private static final double MILLIS_PER_SECOND = 1e3;

  private final Map<String, NodeClock> clocks = new TreeMap<>();
  private final @Nullable ClockLibrary library;
  private final List<ClockFaults> families = new ArrayList<>();

  private NodeClocks(@Nullable ClockLibrary library) {
    this.library = library;
  }

  public static Set<ActionKind> actions() {
    return ClockFaults.KINDS;
  }

  /** The missing prerequisite on this machine, or the empty string. */
  public static String lack() {
    if (ClockLibrary.find().isEmpty()) {
      return "it needs the library libfaketimeMT.so.1 (package libfaketime)";
    }
    return Program.isThere("date") ? "" : "it needs the program date (package coreutils)";
  }

  /** Deletes the shared memory that the library leaves behind when a process is killed. */
  public static void removeLeftovers(List<Long> pids) {
    for (long pid : pids) {
      if (ProcessTable.find(pid).filter(process -> !process.dead()).isEmpty()) {
        // Most processes leave none, and a file of another user stays.
        // Semaphore first: a process that finds it without the memory dies of SIGBUS.
        var _ = new File("/dev/shm/sem.faketime_sem_" + pid).delete();
        var _ = new File("/dev/shm/faketime_shm_" + pid).delete();
      }
    }
  }

  /** Gives each node a clock if a planned action needs one. */
  public static NodeClocks open(Set<ActionKind> planned, Collection<NodePlan> plans)
      throws IOException {
    boolean wanted = planned.stream().anyMatch(actions()::contains);
    NodeClocks all = new NodeClocks(wanted ? ClockLibrary.find().orElse(null) : null);
    if (all.library != null) {
      for (NodePlan plan : plans) {
        all.clocks.put(plan.name(), new NodeClock(plan.folder()));
      }
    }
    return all;
  }

  /** The environment variables for a node's process. */
  public Map<String, String> environment(String node) {
    NodeClock clock = clocks.get(node);
    return clock == null || library == null ? Map.of() : library.environment(clock);
  }

  /** The library that a node's process must be able to load. */
  public Optional<Path> library() {
    return Optional.ofNullable(library).map(ClockLibrary::file);
  }

  public List<FaultFamily> faults(NodeFaults processes) {
    if (library == null) {
      return List.of();
    }
    ClockFaults faults = new ClockFaults(library, clocks, processes);
    families.add(faults);
    return List.of(faults);
  }

  @Override
  public void close() {
    families.forEach(ClockFaults::close);
  }

  /** The local libfaketime, which offsets a process's time by the value in a file. */
  record ClockLibrary(Path file) implements ClockProbe {
    /** The library rereads the file once a second. */
    static final Duration DELAY = Duration.ofMillis(1_100);

    static Optional<ClockLibrary> find() {
      return Libraries.find(LIBRARY).map(ClockLibrary::new);
    }

    /**
     * The environment that preloads the library. A cache duration of 0 rereads the file at the
     * first clock call of each real second; 1 would take up to two seconds, and without a cache all
     * threads would contend on every call. The library's fix for monotonic waits is disabled, since
     * it makes them return at once and spin.
     */
    Map<String, String> environment(NodeClock clock) {
      Map<String, String> environment = new TreeMap<>();
      environment.put("LD_PRELOAD", file.toString());
      environment.put("FAKETIME_TIMESTAMP_FILE", clock.file().toString());
      environment.put("FAKETIME_CACHE_DURATION", "0");
      environment.put("FAKETIME_DONT_FAKE_MONOTONIC", "1");
      environment.put("FAKETIME_FORCE_MONOTONIC_FIX", "0");
      return environment;
    }

    @Override
    public Duration delay() {
      return DELAY;
    }

    /** Whether a process has the library loaded; false if it has exited. */
    @Override
    public boolean has(Life life) throws IOException {
      Path maps = Path.of("/proc", Long.toString(life.pid()), "maps");
      try {
        return KernelText.lines(maps).stream()
            .anyMatch(line -> line.endsWith("/" + file.getFileName()));
      } catch (IOException ended) {
        if (ProcessTable.find(life.pid()).isPresent()) {
          throw ended;
        }
        return false;
      }
    }

    @Override
    public ClockReading read(NodeClock clock) throws IOException, InterruptedException {
      double before = shown(Map.of());
      double seen = shown(environment(clock));
      double wanted = clock.offsetMillis();
      double after = shown(Map.of());
      return new ClockReading(seen - after, seen - before, wanted);
    }

    /** The time that a program with this environment sees, in epoch milliseconds. */
    private static double shown(Map<String, String> environment)
        throws IOException, InterruptedException {
      String said = Program.run("", List.of("date", "+%s.%N"), environment).strip();
      try {
        return Double.parseDouble(said) * MILLIS_PER_SECOND;
      } catch (NumberFormatException malformed) {
        throw new IOException("unexpected output of date: " + said, malformed);
      }
    }
  }

  /**
   * Wall-clock faults: {@code clock-jump} and {@code clock-skew} ({@code offsetMillis}), and {@code
   * clock-drift} ({@code ratePermille}). As proof, a program with the same library and file prints
   * the node's time, and {@code /proc} shows that the node has loaded the library.
   */
  static final class ClockFaults implements FaultFamily, AutoCloseable {
    static final Set<ActionKind> KINDS =
        Set.of(ActionKind.CLOCK_JUMP, ActionKind.CLOCK_SKEW, ActionKind.CLOCK_DRIFT);

    /** The interval between updates of a drifting clock. */
    private static final long STEP_MILLIS = 50;

    /** The drift, in milliseconds, that is large enough to measure. */
    private static final double PLAIN = 40;

    private static final Duration LIMIT = Duration.ofSeconds(8);
    private static final double NANOS_PER_MILLI = 1e6;
    private static final double PERMILLE = 1e3;
    private static final Logger LOG = LoggerFactory.getLogger(ClockFaults.class);
    private final ClockProbe probe;
    private final Map<String, NodeClock> clocks;
    private final NodeFaults processes;
    private final ScheduledExecutorService ticker =
        Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("drift").factory());
    private final Map<Integer, ScheduledFuture<?>> drifts = new ConcurrentHashMap<>();

    ClockFaults(ClockProbe probe, Map<String, NodeClock> clocks, NodeFaults processes) {

      this.processes = processes;
      this.probe = probe;
      this.clocks = Map.copyOf(clocks);
    }

    @Override
    public Set<ActionKind> kinds() {
      return KINDS;
    }

    private NodeClock clock(String node) {
      return Objects.requireNonNull(clocks.get(node), node);
    }

    @Override
    public Evidence inject(FaultAction action) throws IOException, InterruptedException {
      List<String> down = processes.awaitRunning(action);
      if (!down.isEmpty()) {
        return Evidence.skipped("not running: " + String.join(", ", down));
      }
      if (action.kind() == ActionKind.CLOCK_DRIFT) {
        return drift(action);
      }
      double offset = action.figure("offsetMillis", 0);
      for (String name : action.nodes()) {
        clock(name).add(action.id(), offset);
      }
      return read(action, true);
    }

    @Override
    public Evidence heal(FaultAction action) throws IOException, InterruptedException {
      ScheduledFuture<?> drift = drifts.remove(action.id());
      if (drift != null) {
        drift.cancel(false);
      }
      for (String name : action.nodes()) {
        clock(name).remove(action.id());
      }
      return read(action, false);
    }

    private Evidence drift(FaultAction action) throws IOException, InterruptedException {
      double rate = action.figure("ratePermille", 0) / PERMILLE - 1;
      for (String name : action.nodes()) {
        clock(name).add(action.id(), 0);
      }
      long began = MonotonicClock.nanos();
      Runnable step =
          () -> {
            double offset = (MonotonicClock.nanos() - began) / NANOS_PER_MILLI * rate;
            action.nodes().forEach(name -> set(name, action.id(), offset));
          };
      drifts.put(
          action.id(), ticker.scheduleAtFixedRate(step, 0, STEP_MILLIS, TimeUnit.MILLISECONDS));
      var _ =
          Deadline.in(LIMIT)
              .poll(() ->
                  action.nodes().stream()
                      .allMatch(n -> Math.abs(clock(n).of(action.id())) > PLAIN));
      Evidence seen = read(action, true);
      return new Evidence(
          seen.proven(),
          String.format(Locale.ROOT, "clock speed is %.3f times normal; ", 1 + rate) + seen.proof(),
          seen.details());
    }

    private void set(String name, int fault, double offset) {
      try {
        clock(name).change(fault, offset);
      } catch (IOException e) {
        LOG.warn("cannot set the clock of {}: {}", name, e.toString());
      }
    }

    /**
     * Checks that the clocks have their intended offsets and, if {@code wrong}, that they
     * measurably differ from the host's.
     */
    private Evidence read(FaultAction action, boolean wrong)
        throws IOException, InterruptedException {
      List<Evidence> parts = new ArrayList<>();
      var _ = Deadline.in(probe.delay()).poll(() -> false);
      for (String name : action.nodes()) {
        ClockReading reading = probe.read(clock(name));
        Deadline deadline = Deadline.in(LIMIT);
        while (!reading.good(wrong) && !deadline.passed()) {
          reading = probe.read(clock(name));
        }
        boolean sees = wrong ? Deadline.in(LIMIT).poll(() -> sees(name)) : sees(name);
        boolean proven = reading.good(wrong) && (sees || !wrong);
        String use =
            sees ? "" : wrong ? " (not used by its server)" : " (unused until it restarts)";
        String seen = "the libfaketime clock of %s%s is %s".formatted(name, use, reading.words());
        parts.add(new Evidence(proven, seen, Map.of(name, reading.most())));
      }
      return Evidence.all(parts, ", ");
    }

    /** Whether the node is running and has the library loaded. */
    private boolean sees(String name) throws IOException {
      Optional<? extends Life> life = processes.node(name).running();
      return life.isPresent() && probe.has(life.get());
    }

    @Override
    public void close() {
      ticker.shutdownNow();
    }

    /** Reads the clock of a node's process. Calls block for a bounded time. */
    interface ClockProbe {
      /** The time after which every process has reread its clock file. */
      Duration delay();

      /** Reads the time as a process with this clock sees it. */
      ClockReading read(NodeClock clock) throws IOException, InterruptedException;

      /** Whether a server process uses such a clock at all. */
      boolean has(Life life) throws IOException;
    }

    /**
     * A reading of a node's clock between two readings of the host's: it is {@code least} to {@code
     * most} milliseconds ahead, and should be {@code wanted} ahead.
     */
    record ClockReading(double least, double most, double wanted) {
      /** The tolerance, in ms, for the error of a drifting clock between two updates. */
      private static final double STEP = 10;

      /** A reading that took more milliseconds than this is too imprecise. */
      private static final double WIDEST = 1_000;

      /** Whether the offset is as intended and, if {@code wrong}, certainly not zero. */
      boolean good(boolean wrong) {
        boolean off = least > 0 || most < 0;
        return wanted >= least - STEP
            && wanted <= most + STEP
            && (wrong ? off : most - least < WIDEST);
      }

      String words() {
        return String.format(
            Locale.ROOT,
            "offset from this machine's clock by between %+.0f and %+.0f ms (intended: %+.0f ms)",
            least,
            most,
            wanted);
      }
    }
  }

  /** The offset of one node's wall clock: the sum of its faults' offsets. */
  static final class NodeClock {
    private final Path file;
    private final Map<Integer, Double> millis = new TreeMap<>();

    NodeClock(Path folder) throws IOException {
      this.file = folder.resolve("clock");
      write();
    }

    /** Read by the library once a second. */
    Path file() {
      return file;
    }

    synchronized void add(int fault, double offsetMillis) throws IOException {
      millis.put(fault, offsetMillis);
      write();
    }

    /** Updates a fault's offset; does nothing if the fault is over. */
    synchronized void change(int fault, double offsetMillis) throws IOException {
      if (millis.replace(fault, offsetMillis) != null) {
        write();
      }
    }

    synchronized void remove(int fault) throws IOException {
      millis.remove(fault);
      write();
    }

    /** One fault's offset in milliseconds. */
    synchronized double of(int fault) {
      return millis.getOrDefault(fault, 0.0);
    }

    synchronized double offsetMillis() {
      return millis.values().stream().mapToDouble(Double::doubleValue).sum();
    }

    /** Replaces the file atomically, so that no reader sees a partial offset. */
    private void write() throws IOException {
      String text = String.format(Locale.ROOT, "%+.6f%n", offsetMillis() / MILLIS_PER_SECOND);
      Path next = file.resolveSibling("clock.next");
      // The node may run as another user, who must read the file and could put a link here.
      Files.deleteIfExists(next);
      Files.writeString(next, text, StandardOpenOption.CREATE_NEW);
      Files.setAttribute(next, "unix:mode", 0644);
      Files.move(next, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
  }
}
