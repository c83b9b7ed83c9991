package dev.assay.cluster.reaper;

import dev.assay.cluster.linux.ProcessState;
import dev.assay.cluster.linux.ProcessTable;
import dev.assay.cluster.linux.SocketTable;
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
 * The living processes of a run or of a node, wherever they have gone: a server may leave its
 * process group, its session and its parent. They are those whose environment carries the marks,
 * those that are known otherwise, and what these have started.
 *
 * <p>The environment is inherited, stays readable without root, and can still be read when the
 * harness was killed. A control group would need root, and a "child subreaper" would make the
 * harness, which may be a user's own tests, the parent of all orphans.
 */
public final class MarkedProcesses {
  private final Set<String> marks;
  private final long since;

  /** The start of each living process that was found before, by its pid. */
  private final Map<Long, Long> known = new HashMap<>();

  /** The sessions that these lead or have led. */
  private final Set<Long> sessions = new HashSet<>();

  /**
   * Those with these marks.
   *
   * @param marks {@code NAME=value}, all of which the environment must hold
   * @param since none of them was started before, in clock ticks since boot
   */
  public MarkedProcesses(Set<String> marks, long since) {
    this.marks = Set.copyOf(marks);
    this.since = since;
  }

  /** Those that this process has started. */
  public static MarkedProcesses ofThisHarness(Set<String> marks) {
    return new MarkedProcesses(marks, ProcessTable.ownStartTicks());
  }

  /** This one belongs to them, whatever its environment says: some write their title over it. */
  public synchronized void add(long pid, long startTicks) {
    known.put(pid, startTicks);
    sessions.add(pid);
  }

  /** The eldest process that listens on a port of theirs; it belongs to them from now on. */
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

  /** What is not in the session of this harness: each node is started in one of its own. */
  private List<ProcessState> candidates() {
    long own =
        ProcessTable.find(ProcessHandle.current().pid()).map(ProcessState::session).orElse(0L);
    return ProcessTable.all().stream()
        .filter(p -> !p.dead() && p.startTicks() >= since && p.session() != own)
        .toList();
  }

  /** All that live now. */
  public synchronized List<ProcessState> living() {
    List<ProcessState> others = new ArrayList<>(candidates());
    // A number that was given out again is a stranger's session.
    others.stream()
        .filter(p -> known.getOrDefault(p.pid(), p.startTicks()) != p.startTicks())
        .forEach(stranger -> sessions.remove(stranger.pid()));
    Map<Long, ProcessState> found = new TreeMap<>();
    boolean more = move(others, found, p -> isKnown(p) || isMarked(p));
    while (more) {
      more = move(others, found, p -> sessions.contains(p.session()) || startedBy(found, p));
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
    return from.removeAll(moved);
  }

  private boolean isKnown(ProcessState process) {
    return known.getOrDefault(process.pid(), -1L) == process.startTicks();
  }

  private boolean isMarked(ProcessState process) {
    return ProcessTable.environment(process.pid()).containsAll(marks);
  }

  private static boolean startedBy(Map<Long, ProcessState> parents, ProcessState process) {
    return ProcessHandle.of(process.pid())
        .flatMap(ProcessHandle::parent)
        .filter(parent -> parents.containsKey(parent.pid()))
        .isPresent();
  }
}
