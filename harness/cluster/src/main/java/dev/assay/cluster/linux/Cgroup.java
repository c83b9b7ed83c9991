package dev.assay.cluster.linux;

import dev.assay.cluster.Deadline;
import dev.assay.core.proc.KernelText;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The CPU and memory controllers of a cgroup, v1 or v2 (see the kernel's
 * Documentation/admin-guide/cgroup-v1 and cgroup-v2.rst). In v1 each has its own hierarchy; in v2
 * ({@code unified}) the folders {@code cpu} and {@code memory} are the same.
 */
public record Cgroup(Path cpu, Path memory, boolean unified) {
  /** No limit. */
  public static final long NONE = -1;

  private static final Duration REMOVAL_LIMIT = Duration.ofSeconds(2);
  private static final Path ROOT = Path.of("/sys/fs/cgroup");
  private static final String CPU = "cpu";
  private static final String MEMORY = "memory";
  private static final String FREEZER = "freezer";
  private static final String PROCESSES = "cgroup.procs";
  private static final long PERIOD_MICROS = 100_000;

  /** A memory limit, in bytes, that counts as none; v1 reports no limit as a number too. */
  public static final long PRACTICALLY_NONE = 1L << 60;

  /** A process's cgroup; empty if it has exited or the host has no such groups. */
  public static Optional<Cgroup> of(long pid) {
    Optional<Path> cpu = folder(pid, CPU);
    Optional<Path> memory = folder(pid, MEMORY);
    return cpu.isPresent() && memory.isPresent()
        ? Optional.of(new Cgroup(cpu.get(), memory.get(), false))
        : folder(pid, "").map(at -> new Cgroup(at, at, true));
  }

  /** Whether the kernel has frozen a process's cgroup; false if it has exited. */
  public static boolean frozen(long pid) {
    Optional<Path> state =
        folder(pid, FREEZER)
            .map(at -> at.resolve("freezer.state"))
            .or(() -> folder(pid, "").map(at -> at.resolve("cgroup.events")));
    try {
      return state.isPresent()
          && Files.readAllLines(state.get()).stream()
              .anyMatch(line -> line.matches("FROZEN|frozen 1"));
    } catch (IOException _) {
      return false;
    }
  }

  /** The mount point of a v1 controller, or that of v2 for the empty name. */
  static Optional<Path> root(String controller) {
    return controller.isEmpty()
        ? Optional.of(ROOT).filter(_ -> isUnified())
        : hierarchy(controller);
  }

  /** A process's folder for a v1 controller, or its v2 folder for the empty name. */
  static Optional<Path> folder(long pid, String controller) {
    Optional<Path> root = root(controller);
    try {
      return KernelText.lines(Path.of("/proc", Long.toString(pid), "cgroup")).stream()
          .map(line -> line.split(":", 3))
          .filter(fields -> List.of(fields[1].split(",", -1)).contains(controller))
          .findFirst()
          .flatMap(fields -> root.map(at -> at.resolve(fields[2].substring(1))));
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /**
   * Finds a v1 controller's mount point in the lines of {@code /proc/mounts}. The folder is named
   * after all controllers that share it ({@code cpu,cpuacct}), and only some hosts add symlinks.
   */
  static Optional<Path> hierarchy(String controller, List<String> mounts) {
    return mounts.stream()
        .map(line -> List.of(line.split(" ", -1)))
        .filter(words -> words.size() > 3 && words.get(2).equals("cgroup"))
        .filter(words -> List.of(words.get(3).split(",", -1)).contains(controller))
        .map(words -> Path.of(words.get(1)))
        .findFirst();
  }

  static Optional<Path> hierarchy(String controller) {
    try {
      return hierarchy(controller, Mounts.table());
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  static boolean isUnified() {
    return Files.exists(ROOT.resolve("cgroup.controllers"));
  }

  /** Why cgroups cannot be read here, or the empty string. */
  public static String lack() {
    return isUnified() || (hierarchy(CPU).isPresent() && hierarchy(MEMORY).isPresent())
        ? ""
        : "it needs the cpu and memory cgroup controllers in " + ROOT;
  }

  /** Why cgroups cannot be created here, or the empty string. */
  public static String lackToCreate() throws IOException {
    String lack = lack();
    if (!lack.isEmpty()) {
      return lack;
    }
    if (isUnified()) {
      List<String> handed =
          List.of(Files.readString(ROOT.resolve("cgroup.subtree_control")).strip().split(" "));
      if (!handed.containsAll(List.of(CPU, MEMORY))) {
        return "it needs the cpu and memory cgroup controllers enabled in "
            + ROOT.resolve("cgroup.subtree_control");
      }
    }
    return parents().stream().allMatch(Files::isWritable)
        ? ""
        : "it needs root privileges to create a cgroup in " + ROOT;
  }

  /** Creates an empty cgroup. */
  public static Cgroup create(String name) throws IOException {
    Cgroup group =
        isUnified()
            ? new Cgroup(ROOT.resolve(name), ROOT.resolve(name), true)
            : new Cgroup(mounted(CPU).resolve(name), mounted(MEMORY).resolve(name), false);
    Files.createDirectories(group.cpu);
    Files.createDirectories(group.memory);
    return group;
  }

  private static Path mounted(String controller) throws IOException {
    return hierarchy(controller)
        .orElseThrow(() -> new IOException("no cgroup hierarchy is mounted for " + controller));
  }

  /**
   * Removes the cgroups with this name prefix, waiting briefly for each one's last process to exit.
   * Returns for each folder whether it is gone.
   */
  public static Map<Path, Boolean> removeAll(String prefix)
      throws IOException, InterruptedException {
    Map<Path, Boolean> gone = new TreeMap<>();
    for (Path parent : parents()) {
      try (DirectoryStream<Path> groups = Files.newDirectoryStream(parent, prefix + "*")) {
        for (Path group : groups) {
          gone.put(group, Deadline.in(REMOVAL_LIMIT).poll(() -> removed(group)));
        }
      }
    }
    return gone;
  }

  /** The folders in which cgroups are created. */
  private static List<Path> parents() {
    return isUnified()
        ? List.of(ROOT)
        : Stream.of(CPU, MEMORY).flatMap(name -> hierarchy(name).stream()).distinct().toList();
  }

  static boolean removed(Path group) {
    try {
      return Files.deleteIfExists(group) || Files.notExists(group);
    } catch (IOException busy) {
      return false;
    }
  }

  /** The files to which a process writes its pid to join this cgroup. */
  public List<Path> entrances() {
    return unified
        ? List.of(cpu.resolve(PROCESSES))
        : List.of(cpu.resolve(PROCESSES), memory.resolve(PROCESSES));
  }

  /** Limits its total CPU time to a percentage of one core, or to {@link #NONE}. */
  public void limitCpu(long percent) throws IOException {
    long quota = percent == NONE ? NONE : percent * PERIOD_MICROS / 100;
    if (unified) {
      String most = quota == NONE ? "max" : Long.toString(quota);
      Files.writeString(cpu.resolve("cpu.max"), most + " " + PERIOD_MICROS);
    } else {
      Files.writeString(cpu.resolve("cpu.cfs_period_us"), Long.toString(PERIOD_MICROS));
      Files.writeString(cpu.resolve("cpu.cfs_quota_us"), Long.toString(quota));
    }
  }

  public boolean cpuLimited() throws IOException {
    return unified
        ? !Files.readString(cpu.resolve("cpu.max")).startsWith("max")
        : number(cpu.resolve("cpu.cfs_quota_us")) >= 0;
  }

  /** The number of periods in which it was throttled. */
  public long throttled() throws IOException {
    return field(cpu.resolve("cpu.stat"), "nr_throttled");
  }

  /**
   * Limits its memory, including the page cache, to {@code bytes} or {@link #NONE}. Also throws if
   * more is in use and cannot be reclaimed.
   */
  public void limitMemory(long bytes) throws IOException {
    String most = unified && bytes == NONE ? "max" : Long.toString(bytes);
    Files.writeString(memory.resolve(unified ? "memory.max" : "memory.limit_in_bytes"), most);
  }

  public boolean memoryLimited() throws IOException {
    String most =
        Files.readString(memory.resolve(unified ? "memory.max" : "memory.limit_in_bytes")).strip();
    return !most.equals("max") && Long.parseLong(most) < PRACTICALLY_NONE;
  }

  /** The memory in use, in bytes. */
  public long memoryUsed() throws IOException {
    return number(memory.resolve(unified ? "memory.current" : "memory.usage_in_bytes"));
  }

  /**
   * How often it hit its memory limit. In v1, memory plus swap has a separate limit, which the
   * kernel checks first.
   */
  public long refusals() throws IOException {
    if (unified) {
      return field(memory.resolve("memory.events"), "max");
    }
    Path withSwap = memory.resolve("memory.memsw.failcnt");
    return number(memory.resolve("memory.failcnt"))
        + (Files.exists(withSwap) ? number(withSwap) : 0);
  }

  /** The number of its processes that the OOM killer has killed. */
  public long kills() throws IOException {
    return field(memory.resolve(unified ? "memory.events" : "memory.oom_control"), "oom_kill");
  }

  private static long number(Path file) throws IOException {
    return Long.parseLong(Files.readString(file).strip());
  }

  static long field(Path file, String name) throws IOException {
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith(name + " ")) {
        return Long.parseLong(line.substring(name.length() + 1).strip());
      }
    }
    throw new IOException(file + " has no " + name);
  }
}
