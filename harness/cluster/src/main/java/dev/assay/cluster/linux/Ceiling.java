package dev.assay.cluster.linux;

import dev.assay.cluster.Deadline;
import dev.assay.core.proc.KernelText;
import dev.assay.core.proc.ProcessTable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cgroups, v1 or v2, in which the kernel limits a node's processes and, optionally, its memory.
 * They are a safeguard that a run can do without, so no method throws. They are not created where
 * entering them would free the node from a limit that applies to the harness.
 */
public final class Ceiling implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Ceiling.class);
  private static final String PREFIX = "assay.bounds-";

  /** A run's mark begins with the harness's pid and start time. */
  private static final Pattern NAME =
      Pattern.compile(Pattern.quote(PREFIX) + "(\\d{1,18})-(\\d{1,18})-.*");

  private static final String PIDS = "pids";
  private static final String MEMORY = "memory";
  private static final String UNIFIED = "";
  private static final String PROCESSES = "cgroup.procs";
  private static final Duration REMOVAL_LIMIT = Duration.ofSeconds(2);

  /** Its folders by v1 controller, or its one v2 folder. */
  private final Map<String, Path> folders = new TreeMap<>();

  /** The processes that {@link #admit} has seen. */
  private final Set<Long> offered = new HashSet<>();

  private Ceiling() {}

  /**
   * Creates the cgroups of a node; empty if this machine does not allow it.
   *
   * @param mark the run's mark
   * @param inCgroup whether resource faults put the node into a {@link Cgroup}, which it must not
   *     leave; only v1 can then limit it, and only its processes
   */
  public static Optional<Ceiling> create(
      String mark, String node, long processes, OptionalLong bytes, boolean inCgroup) {
    Ceiling ceiling = new Ceiling();
    String name = PREFIX + mark + "-" + node;
    try {
      if (!Cgroup.isUnified()) {
        ceiling.createSeparate(name, processes, inCgroup ? OptionalLong.empty() : bytes);
      } else if (!inCgroup) {
        ceiling.createUnified(name, processes, bytes);
      }
    } catch (IOException e) {
      LOG.debug("{} gets no cgroup for its bounds: {}", node, e.toString());
      ceiling.close();
      return Optional.empty();
    }
    return ceiling.folders.isEmpty() ? Optional.empty() : Optional.of(ceiling);
  }

  private void createSeparate(String name, long processes, OptionalLong bytes) throws IOException {
    if (add(PIDS, name, Map.of("pids.max", processes))) {
      Files.writeString(file(PIDS, "pids.max"), Long.toString(processes));
    }
    String limit = "memory.limit_in_bytes";
    if (bytes.isPresent() && add(MEMORY, name, Map.of(limit, Cgroup.PRACTICALLY_NONE))) {
      Files.writeString(file(MEMORY, limit), Long.toString(bytes.getAsLong()));
    }
  }

  private void createUnified(String name, long processes, OptionalLong bytes) throws IOException {
    long none = Long.MAX_VALUE;
    if (add(
        UNIFIED,
        name,
        Map.of("pids.max", processes, "memory.max", none, "memory.high", none, "cpu.max", none))) {
      Files.writeString(file(PIDS, "pids.max"), Long.toString(processes));
      if (bytes.isPresent()) {
        Files.writeString(file(MEMORY, "memory.max"), Long.toString(bytes.getAsLong()));
      }
    }
  }

  /** Creates a folder, unless one of these files limits the harness to less than its number. */
  private boolean add(String hierarchy, String name, Map<String, Long> least) throws IOException {
    Path root = Cgroup.root(hierarchy).orElse(null);
    Path own = Cgroup.folder(ProcessHandle.current().pid(), hierarchy).orElse(null);
    if (root == null || own == null || !Files.isWritable(root) || isLimited(root, own, least)) {
      return false;
    }
    folders.put(hierarchy, Files.createDirectories(root.resolve(name)));
    return true;
  }

  /** Whether a cgroup, or an ancestor below the root, has a limit that is less than given. */
  static boolean isLimited(Path root, Path group, Map<String, Long> least) throws IOException {
    for (Path at = group; at != null && !at.equals(root); at = at.getParent()) {
      for (Map.Entry<String, Long> limit : least.entrySet()) {
        Path file = at.resolve(limit.getKey());
        String first = Files.exists(file) ? Files.readString(file).split("\\s", 2)[0] : "max";
        if (first.matches("\\d{1,18}") && Long.parseLong(first) < limit.getValue()) {
          return true;
        }
      }
    }
    return false;
  }

  /** A controller's file, which does not exist if that controller is not used. */
  private Path file(String controller, String name) throws IOException {
    Path folder = folders.getOrDefault(controller, folders.get(UNIFIED));
    if (folder == null) {
      throw new IOException("no cgroup for " + controller);
    }
    return folder.resolve(name);
  }

  /** The pids of its live processes. */
  public Set<Long> members() {
    Set<Long> pids = new HashSet<>();
    for (Path folder : folders.values()) {
      try {
        KernelText.lines(folder.resolve(PROCESSES)).forEach(pid -> pids.add(Long.valueOf(pid)));
      } catch (IOException e) {
        LOG.debug("cannot read {}: {}", folder, e.toString());
      }
    }
    // Processes outside this PID namespace are listed as 0.
    pids.remove(0L);
    return pids;
  }

  /**
   * Moves a node's processes in; their future children are then members too. A process that has
   * chosen a cgroup of its own stays there. Call it from one thread.
   */
  public void admit(Collection<Long> pids) {
    offered.retainAll(new HashSet<>(pids));
    offered.addAll(members());
    long own = ProcessHandle.current().pid();
    for (long pid : pids.stream().filter(offered::add).toList()) {
      folders.forEach((hierarchy, folder) -> {
        try {
          if (Cgroup.folder(pid, hierarchy).equals(Cgroup.folder(own, hierarchy))) {
            Files.writeString(folder.resolve(PROCESSES), Long.toString(pid));
          }
        } catch (IOException e) {
          LOG.debug("cannot move process {} to {}: {}", pid, folder, e.toString());
        }
      });
    }
  }

  /** Whether the kernel has refused to create a process or a thread. */
  public boolean refusedProcess() {
    try {
      return Cgroup.field(file(PIDS, "pids.events"), "max") > 0;
    } catch (IOException _) {
      return false;
    }
  }

  /** Whether the kernel has killed a process at the memory limit. */
  public boolean killedForMemory() {
    try {
      Path folder = file(MEMORY, "");
      Cgroup group = new Cgroup(folder, folder, folders.containsKey(UNIFIED));
      // The first counter also counts kills for the whole machine's lack of memory.
      return group.kills() > 0 && group.refusals() > 0;
    } catch (IOException _) {
      return false;
    }
  }

  /** Kills its processes and removes it. */
  @Override
  public void close() {
    try {
      if (!Deadline.in(REMOVAL_LIMIT).poll(this::remove)) {
        LOG.warn("cannot remove the cgroups {}", folders.values());
      }
    } catch (IOException e) {
      LOG.warn("cannot remove the cgroups {}: {}", folders.values(), e.toString());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private boolean remove() {
    members().forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
    return folders.values().stream().allMatch(Cgroup::removed);
  }

  /** Removes the empty cgroups of the harnesses that have exited. Call it outside any sandbox. */
  public static void removeAbandoned() {
    removeIf(name -> {
      Matcher harness = NAME.matcher(name);
      return harness.matches()
          && !ProcessTable.lives(
              Long.parseLong(harness.group(1)), Long.parseLong(harness.group(2)));
    });
  }

  /** Removes the empty cgroups of a run. */
  public static void removeAll(String mark) {
    removeIf(name -> name.startsWith(PREFIX + mark + "-"));
  }

  private static void removeIf(Predicate<String> which) {
    List<Path> roots =
        Stream.of(PIDS, MEMORY, UNIFIED).flatMap(each -> Cgroup.root(each).stream()).toList();
    for (Path root : roots) {
      try (DirectoryStream<Path> groups = Files.newDirectoryStream(root, PREFIX + "*")) {
        for (Path group : groups) {
          var _ = which.test(String.valueOf(group.getFileName())) && Cgroup.removed(group);
        }
      } catch (IOException e) {
        LOG.debug("cannot list {}: {}", root, e.toString());
      }
    }
  }
}
