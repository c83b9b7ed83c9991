package dev.assay.cluster.client;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.clock.ProgramClock;
import dev.assay.cluster.clock.ProgramClock.Seen;
import dev.assay.cluster.linux.Signal;
import dev.assay.core.fault.Evidence;
import dev.assay.core.proc.ProcessState;
import dev.assay.core.proc.ProcessTable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The program of one client, with all its processes, and the faults that hit them. Thread-safe. */
final class ResidentProgram {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  /** How long a proof waits for the program to read its shifted clock. */
  private static final Duration READING = Duration.ofMillis(100);

  /** A program that forks faster than it is stopped in this many rounds does so on purpose. */
  private static final int MOST_ROUNDS = 10;

  private final String name;
  private final Set<Integer> pauses = new HashSet<>();

  /** A handle knows its process's start time, so it never stands for a reused pid. */
  private final Set<ProcessHandle> stopped = new LinkedHashSet<>();

  private final Map<Integer, Duration> jumps = new HashMap<>();
  private volatile @Nullable ProgramFamily family;
  private boolean closed;

  ResidentProgram(String name) {
    this.name = name;
  }

  /** Notes the program, or its successor. */
  void started(ProgramFamily started) {
    family = started;
    var _ = started.root().onExit().thenRun(started::killOrphans);
  }

  private List<ProcessHandle> tree() {
    ProgramFamily current = family;
    return current == null ? List.of() : current.living();
  }

  private @Nullable Process root() {
    ProgramFamily current = family;
    return current == null ? null : current.root();
  }

  private static List<ProcessState> threads(Collection<ProcessHandle> processes) {
    return ProcessTable.threads(
        processes.stream()
            .filter(ProcessHandle::isAlive)
            .flatMap(each -> ProcessTable.find(each.pid()).stream())
            .toList());
  }

  private Evidence absent() {
    return Evidence.inapplicableNow(name + " has no running program");
  }

  /** Stops all its processes, and those that they have forked meanwhile. Returns them. */
  private Set<ProcessHandle> stop() throws IOException, InterruptedException {
    Set<ProcessHandle> reached = new LinkedHashSet<>();
    Process root = root();
    // The first signal does not wait for a scan of /proc.
    List<ProcessHandle> found = root == null || closed ? List.of() : List.of(root.toHandle());
    for (int round = 0; round < MOST_ROUNDS && !found.isEmpty(); round++) {
      for (ProcessHandle each : found) {
        if (each.isAlive() && Signal.STOP.to(each.pid())) {
          stopped.add(each);
          reached.add(each);
        }
      }
      found = tree().stream().filter(each -> !reached.contains(each)).toList();
    }
    return reached;
  }

  synchronized Evidence pause(int fault) throws IOException, InterruptedException {
    Set<ProcessHandle> victims = stop();
    var _ =
        Deadline.in(LIMIT).poll(() -> threads(victims).stream().allMatch(ProcessState::stopped));
    List<ProcessState> threads = threads(victims);
    if (threads.isEmpty()) {
      return absent();
    }
    pauses.add(fault);
    long still = threads.stream().filter(ProcessState::stopped).count();
    return new Evidence(
        still == threads.size(),
        "%d of %d threads of %s are stopped (state T)".formatted(still, threads.size(), name),
        Map.of(name, still));
  }

  synchronized Evidence resume(int fault) throws IOException, InterruptedException {
    pauses.remove(fault);
    if (!pauses.isEmpty()) {
      return new Evidence(true, name + " stays paused by another fault", Map.of());
    }
    List<ProcessHandle> resumed = resumeAll();
    boolean run =
        Deadline.in(LIMIT).poll(() -> threads(resumed).stream().noneMatch(ProcessState::stopped));
    long count = threads(resumed).size();
    String proof =
        count == 0
            ? "the paused program of " + name + " has exited"
            : "%s %d threads of %s run again".formatted(run ? "all" : "not all", count, name);
    return new Evidence(run, proof, Map.of(name, count));
  }

  /** Children first, so that a running parent finds none of them stopped. */
  private List<ProcessHandle> resumeAll() throws IOException, InterruptedException {
    List<ProcessHandle> all = List.copyOf(stopped).reversed();
    for (ProcessHandle each : all) {
      var _ = each.isAlive() && Signal.CONT.to(each.pid());
    }
    stopped.clear();
    return all;
  }

  /** Stops the processes first, so that none sees another one die, or escapes by a fork. */
  synchronized Evidence kill() throws IOException, InterruptedException {
    Process root = root();
    Set<ProcessHandle> victims = stop();
    if (root == null || victims.isEmpty()) {
      return absent();
    }
    victims.forEach(ProcessHandle::destroyForcibly);
    stopped.removeAll(victims);
    boolean gone =
        root.waitFor(LIMIT)
            && Deadline.in(LIMIT).poll(() -> victims.stream().noneMatch(ProgramFamily::lives));
    String end =
        gone
            ? "exited with status " + root.exitValue() + ", and none of its processes remains"
            : "is still running";
    return new Evidence(
        gone,
        "the program of %s (pid %d) %s".formatted(name, root.pid(), end),
        Map.of(name, root.pid()));
  }

  Evidence jump(int fault, Duration offset) throws IOException, InterruptedException {
    synchronized (this) {
      jumps.put(fault, offset);
    }
    List<Seen> seen = awaitClocks();
    Optional<String> obstacle =
        seen.stream().map(Seen::obstacle).filter(why -> !why.isEmpty()).findFirst();
    if (seen.isEmpty() || obstacle.isPresent()) {
      var _ = endJump(fault);
      return obstacle
          .map(why -> "the clock of %s cannot be shifted: %s".formatted(name, why))
          .map(Evidence::inapplicableNow)
          .orElseGet(this::absent);
    }
    boolean read = Deadline.in(READING).poll(() -> setClocks().stream().anyMatch(Seen::read));
    return clocks(seen, read ? ", and it has read that clock" : "; it has not read that clock yet");
  }

  Evidence endJump(int fault) throws IOException, InterruptedException {
    boolean read = setClocks().stream().anyMatch(Seen::read);
    synchronized (this) {
      jumps.remove(fault);
    }
    String verb = read ? "has read" : "was not seen to read";
    return clocks(awaitClocks(), "; it " + verb + " the shifted clock");
  }

  private Evidence clocks(List<Seen> seen, String reading) {
    long millis = offset().toMillis();
    long shifted = seen.stream().filter(Seen::shifted).count();
    String proof =
        seen.isEmpty()
            ? "the program of " + name + " has exited"
            : "the wall clock has an offset of %+d ms in %d of %d processes of %s%s"
                .formatted(millis, shifted, seen.size(), name, reading);
    return new Evidence(shifted == seen.size(), proof, Map.of(name, millis));
  }

  /** Sets the clocks until each process has its offset, or one cannot get it. */
  private List<Seen> awaitClocks() throws IOException, InterruptedException {
    List<Seen> seen = new ArrayList<>();
    var _ =
        Deadline.in(LIMIT)
            .poll(() -> {
              seen.clear();
              seen.addAll(setClocks());
              return seen.stream().allMatch(Seen::shifted)
                  || seen.stream().anyMatch(each -> !each.obstacle().isEmpty());
            });
    return seen;
  }

  private synchronized Duration offset() {
    return jumps.values().stream().reduce(Duration.ZERO, Duration::plus);
  }

  private synchronized List<Seen> setClocks() throws InterruptedException {
    List<Seen> seen = new ArrayList<>();
    for (ProcessHandle each : closed ? List.<ProcessHandle>of() : tree()) {
      seen.add(ProgramClock.set(each.pid(), offset(), stopped.contains(each)));
    }
    return seen;
  }

  /** Extends the jumps to the processes that have started since. */
  synchronized void keepClocks() throws InterruptedException {
    if (!jumps.isEmpty()) {
      var _ = setClocks();
    }
  }

  /** Resumes it, and refuses further faults. The client's owner ends the program. */
  synchronized void close() throws IOException, InterruptedException {
    closed = true;
    Optional.ofNullable(family).ifPresent(ProgramFamily::killOrphans);
    var _ = resumeAll();
  }
}
