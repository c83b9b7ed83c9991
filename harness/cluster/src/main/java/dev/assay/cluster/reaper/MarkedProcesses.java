package dev.assay.cluster.reaper;

import dev.assay.cluster.linux.SocketTable;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds the live processes of a run or a node, even if they left their process group, session or
 * parent: those whose environment has the marks, those added explicitly, and their descendants.
 *
 * <p>The environment is inherited, needs no root to read, and stays readable after the harness is
 * killed. A cgroup would need root, and a child subreaper would make the harness, which may be a
 * user's test process, the parent of all orphans.
 */
public final class MarkedProcesses {
  private final Set<String> marks;
  private final long since;

  /** The start time of each live process found so far, by pid. */
  private final Map<Long, Long> known = new HashMap<>();

  /** The sessions that these lead or have led. */
  private final Set<Long> sessions = new HashSet<>();

  /**
   * Matches processes whose environment has all {@code marks} ({@code NAME=value}) and that started
   * no earlier than {@code since}, in clock ticks since boot.
   */
  public MarkedProcesses(Set<String> marks, long since) {
    this.marks = Set.copyOf(marks);
    this.since = since;
  }

  /** Matches only processes started since this harness. */
  public static MarkedProcesses ofThisHarness(Set<String> marks) {
    return new MarkedProcesses(marks, ProcessTable.ownStartTicks());
  }

  /** Adds a process regardless of its environment, which some overwrite with their title. */
  public synchronized void add(long pid, long startTicks) {
    known.put(pid, startTicks);
    sessions.add(pid);
  }

  /** Finds and adds the oldest process that listens on the port. */
  public synchronized Optional<ProcessState> listener(OptionalLong namespace, int port)
      throws IOException {
    Optional<ProcessState> eldest =
        SocketTable.listeners(namespace, port, candidates()).stream()
            .min(
                Comparator.comparingLong(ProcessState::startTicks)
                    .thenComparingLong(ProcessState::pid));
    eldest.ifPresent(process -> add(process.pid(), process.startTicks()));
    return eldest;
  }

  /** The processes outside this harness's session; each node is started in its own. */
  private List<ProcessState> candidates() {
    long own =
        ProcessTable.find(ProcessHandle.current().pid()).map(ProcessState::session).orElse(0L);
    return ProcessTable.all().stream()
        .filter(p -> !p.dead() && p.startTicks() >= since && p.session() != own)
        .toList();
  }

  public synchronized List<ProcessState> living() {
    List<ProcessState> others = new ArrayList<>(candidates());
    // A reused pid leads an unrelated session.
    others.stream()
        .filter(p -> known.getOrDefault(p.pid(), p.startTicks()) != p.startTicks())
        .forEach(stranger -> sessions.remove(stranger.pid()));
    Map<Long, ProcessState> found = new TreeMap<>();
    boolean more = move(others, found, p -> isKnown(p) || isMarked(p));
    while (more) {
      more =
          move(others, found, p -> sessions.contains(p.session()) || found.containsKey(p.parent()));
    }
    sessions.retainAll(found.values().stream().map(ProcessState::session).toList());
    known.keySet().removeIf(pid -> !found.containsKey(pid) && !sessions.contains(pid));
    return List.copyOf(found.values());
  }

  private boolean move(
      List<ProcessState> from, Map<Long, ProcessState> to, Predicate<ProcessState> which) {
    List<ProcessState> moved = from.stream().filter(which).toList();
    for (ProcessState process : moved) {
      to.put(process.pid(), process);
      add(process.pid(), process.startTicks());
    }
    return from.removeAll(new HashSet<>(moved));
  }

  private boolean isKnown(ProcessState process) {
    return known.getOrDefault(process.pid(), -1L) == process.startTicks();
  }

  private boolean isMarked(ProcessState process) {
    return ProcessTable.environment(process.pid()).containsAll(marks);
  }
}
