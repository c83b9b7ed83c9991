package dev.assay.core.proc;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/** The processes of this machine, as {@code /proc} shows them. */
public final class ProcessTable {
  private static final Path PROC = Path.of("/proc");

  private ProcessTable() {}

  /** The process with this pid, if any. */
  public static Optional<ProcessState> find(long pid) {
    return stat(PROC.resolve(Long.toString(pid)));
  }

  /** Whether this exact process is alive; its pid alone may have been reused. */
  public static boolean lives(long pid, long startTicks) {
    return find(pid).filter(now -> now.startTicks() == startTicks && !now.dead()).isPresent();
  }

  /** When this process started, in clock ticks since boot. */
  public static long ownStartTicks() {
    return find(ProcessHandle.current().pid()).map(ProcessState::startTicks).orElse(0L);
  }

  public static List<ProcessState> all() {
    return numbered(PROC);
  }

  /** The pids of all processes, zombies included. */
  public static List<Long> pids() {
    return Arrays.stream(Objects.requireNonNullElse(PROC.toFile().list(), new String[0]))
        .filter(name -> Character.isDigit(name.charAt(0)))
        .map(Long::valueOf)
        .toList();
  }

  /** The live processes of a process group. */
  public static List<ProcessState> group(long group) {
    return all().stream().filter(p -> p.group() == group && !p.dead()).toList();
  }

  /** The live threads of these processes. */
  public static List<ProcessState> threads(List<ProcessState> processes) {
    return processes.stream()
        .flatMap(process -> threads(process.pid()).stream())
        .filter(thread -> !thread.endedThread())
        .toList();
  }

  public static List<ProcessState> threads(long pid) {
    return numbered(PROC.resolve(Long.toString(pid)).resolve("task"));
  }

  /** A process's initial environment, as {@code NAME=value}; empty if unreadable. */
  public static List<String> environment(long pid) {
    return zeroSeparated(pid, "environ");
  }

  /** A process's command line; empty if unreadable. */
  public static List<String> command(long pid) {
    return zeroSeparated(pid, "cmdline");
  }

  private static List<String> zeroSeparated(long pid, String file) {
    try {
      Path text = PROC.resolve(Long.toString(pid)).resolve(file);
      return Arrays.asList(KernelText.read(text).split("\0"));
    } catch (IOException _) {
      // It exited meanwhile, or belongs to another user.
      return List.of();
    }
  }

  private static List<ProcessState> numbered(Path folder) {
    List<ProcessState> found = new ArrayList<>();
    // There is no list if the process has exited.
    for (String name : Objects.requireNonNullElse(folder.toFile().list(), new String[0])) {
      if (Character.isDigit(name.charAt(0))) {
        stat(folder.resolve(name)).ifPresent(found::add);
      }
    }
    return found;
  }

  /** The process or thread that has this folder in {@code /proc}, unless it has exited. */
  public static Optional<ProcessState> stat(Path folder) {
    try {
      return Optional.of(ProcessState.parse(KernelText.read(folder.resolve("stat"))));
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
