package dev.assay.core.proc;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Finds and kills a process's descendants, in one pass over {@code /proc}.
 *
 * <p>Use it instead of {@link ProcessHandle#descendants}, {@code children} and {@code
 * allProcesses}. These start over whenever the machine has more processes than at their previous
 * attempt, so they do not return while any program on the machine leaks processes.
 */
public final class ProcessTree {
  private ProcessTree() {}

  /** The descendants, parents first. A process that starts during the call may be missing. */
  public static List<ProcessHandle> descendants(ProcessHandle root) {
    if (!root.isAlive()) {
      // Its children have a new parent, and its pid may have been reused.
      return List.of();
    }
    Map<Long, List<Long>> children =
        ProcessTable.all().stream()
            .collect(
                groupingBy(
                    ProcessState::parent, HashMap::new, mapping(ProcessState::pid, toList())));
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
}
