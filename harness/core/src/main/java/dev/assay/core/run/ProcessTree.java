package dev.assay.core.run;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/**
 * Finds and kills a process's descendants, in one pass over {@code /proc}.
 *
 * <p>Use it instead of {@link ProcessHandle#descendants}, {@code children} and {@code
 * allProcesses}. These start over whenever the machine has more processes than at their previous
 * attempt, so they do not return while any program on the machine leaks processes.
 */
public final class ProcessTree {
  private static final File PROC = new File("/proc");

  /** Enough for the pid, the name, the state and the parent in {@code /proc/<pid>/stat}. */
  private static final int STAT_BYTES = 128;

  private ProcessTree() {}

  /** The descendants, parents first. A process that starts during the call may be missing. */
  public static List<ProcessHandle> descendants(ProcessHandle root) {
    if (!root.isAlive()) {
      // Its children have a new parent, and its pid may have been reused.
      return List.of();
    }
    Map<Long, List<Long>> children = childrenByParent();
    List<ProcessHandle> found = new ArrayList<>(List.of(root));
    for (int next = 0; next < found.size(); next++) {
      List<Long> pids = children.remove(found.get(next).pid());
      for (long pid : Objects.requireNonNullElse(pids, List.<Long>of())) {
        ProcessHandle.of(pid).ifPresent(found::add);
      }
    }
    return List.copyOf(found.subList(1, found.size()));
  }

  /**
   * Sends SIGKILL to a process and its descendants, and does not wait. Parents die first, or a
   * shell would report its children's deaths. Unlike {@link Process#destroyForcibly}, this leaves
   * the streams open: closing them loses the last output, and blocks while another thread writes.
   */
  public static void kill(Process process) {
    List<ProcessHandle> descendants = descendants(process.toHandle());
    process.toHandle().destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }

  private static Map<Long, List<Long>> childrenByParent() {
    Map<Long, List<Long>> children = new HashMap<>();
    for (String name : Objects.requireNonNullElse(PROC.list(), new String[0])) {
      if (Character.isDigit(name.charAt(0))) {
        parent(name)
            .ifPresent(parent ->
                children.computeIfAbsent(parent, _ -> new ArrayList<>()).add(Long.valueOf(name)));
      }
    }
    return children;
  }

  /** Empty if the process has exited. An interrupt does not disturb a {@code FileInputStream}. */
  private static OptionalLong parent(String pid) {
    try (InputStream in = new FileInputStream(new File(PROC, pid + "/stat"))) {
      byte[] bytes = new byte[STAT_BYTES];
      String stat = new String(bytes, 0, Math.max(0, in.read(bytes)), StandardCharsets.ISO_8859_1);
      // The name, in parentheses, may itself contain spaces and parentheses.
      String[] fields = stat.substring(stat.lastIndexOf(')') + 1).split(" ", 4);
      return fields.length < 4 ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(fields[2]));
    } catch (IOException | NumberFormatException _) {
      return OptionalLong.empty();
    }
  }
}
