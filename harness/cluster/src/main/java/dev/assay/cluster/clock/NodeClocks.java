package dev.assay.cluster.clock;

import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.proc.ProcessTable;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The clocks of a cluster's nodes; empty unless a clock fault is planned. */
public final class NodeClocks implements AutoCloseable {
  /** The file of libfaketime, below a folder of libraries. */
  public static final String LIBRARY = "faketime/libfaketimeMT.so.1";

  private static final Pattern PYTHON = Pattern.compile("\\bpython[\\d.]*(\\s|$)|\\.py\\b");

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
    return VdsoImage.here().isEmpty() && ClockLibrary.find().isEmpty()
        ? "it needs the library libfaketimeMT.so.1 (package libfaketime)"
        : "";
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

  public static NodeClocks none() {
    return new NodeClocks(null);
  }

  /** Gives each node a clock if a planned action needs one. */
  public static NodeClocks open(Set<ActionKind> planned, Collection<NodePlan> plans)
      throws IOException {
    boolean wanted = planned.stream().anyMatch(actions()::contains);
    NodeClocks all = new NodeClocks(wanted ? ClockLibrary.find().orElse(null) : null);
    if (wanted && lack().isEmpty()) {
      for (NodePlan plan : plans) {
        all.clocks.put(plan.name(), new NodeClock(plan.folder()));
      }
    }
    return all;
  }

  /**
   * The environment variables for a node with this command. Python is patched instead where that is
   * possible, since libfaketime makes its {@code time.sleep} fail.
   */
  public Map<String, String> environment(String node, List<String> command) {
    NodeClock clock = clocks.get(node);
    boolean patched =
        VdsoImage.here().isPresent() && command.stream().anyMatch(PYTHON.asPredicate());
    return clock == null || library == null || patched ? Map.of() : library.environment(clock);
  }

  /** The library that a node's process must be able to load. */
  public Optional<Path> library() {
    return Optional.ofNullable(library).map(ClockLibrary::file);
  }

  public List<FaultFamily> faults(NodeFaults processes) {
    if (clocks.isEmpty()) {
      return List.of();
    }
    ClockFaults faults = new ClockFaults(new ProcessClocks(library, processes), clocks, processes);
    families.add(faults);
    return List.of(faults);
  }

  @Override
  public void close() {
    families.forEach(ClockFaults::close);
  }
}
