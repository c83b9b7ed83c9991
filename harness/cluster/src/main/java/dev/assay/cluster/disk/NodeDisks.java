package dev.assay.cluster.disk;

import static dev.assay.cluster.fault.EvidenceText.millis;

import dev.assay.cluster.Deadline;
import dev.assay.cluster.disk.DiskTroubles.Call;
import dev.assay.cluster.fault.Excuses;
import dev.assay.cluster.fault.FaultFamily;
import dev.assay.cluster.fault.NodeFaults;
import dev.assay.cluster.linux.SyncCalls;
import dev.assay.core.fault.ActionKind;
import dev.assay.core.fault.Evidence;
import dev.assay.core.fault.FaultAction;
import dev.assay.core.run.ErrorText;
import dev.assay.core.run.TimeRange;
import dev.assay.core.spi.SystemUnderTest.NodePlan;
import dev.assay.history.fault.Parameters;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/** The disks of a cluster's nodes; empty unless a disk fault is planned. */
public final class NodeDisks implements AutoCloseable {
  /**
   * A parameter that splits a power loss in two, so that it can span hosts. If false, the action
   * only blocks the syncs. If true, they are blocked already, and it cuts the power.
   */
  public static final String SYNCS_BLOCKED = "syncsBlocked";

  private final Map<String, NodeDisk> disks = new TreeMap<>();

  /** Whether the disks learn of their nodes' calls of {@code sync} and {@code syncfs}. */
  private boolean seesSyncs;

  private NodeDisks() {}

  /** The actions that need these disks. */
  public static Set<ActionKind> actions() {
    Set<ActionKind> actions = new TreeSet<>(DiskFaults.KINDS);
    actions.addAll(DamageFaults.KINDS);
    return actions;
  }

  /**
   * Mounts a disk for each node of the run {@code mark} if a planned action needs one. {@code
   * options} gives a node's additional FUSE options.
   */
  public static NodeDisks open(
      Set<ActionKind> planned,
      Collection<NodePlan> plans,
      String mark,
      UnaryOperator<String> options)
      throws IOException {
    NodeDisks all = new NodeDisks();
    if (planned.stream().anyMatch(actions()::contains)) {
      for (NodePlan plan : plans) {
        try {
          all.disks.put(
              plan.name(), NodeDisk.mount(plan.folder(), mark, options.apply(plan.name())));
        } catch (IOException e) {
          all.close();
          throw e;
        }
      }
    }
    return all.paced(planned);
  }

  /**
   * Call before the nodes start. Only those that {@link #start} starts report {@code sync} and
   * {@code syncfs}, so {@code containers} do not.
   */
  public NodeDisks watchSyncs(boolean containers) throws InterruptedException {
    seesSyncs = !disks.isEmpty() && !containers && SyncCalls.isPossible();
    if (!seesSyncs) {
      disks.values().forEach(NodeDisk::missSyncs);
    }
    return this;
  }

  /** Starts a node's process. */
  public Process start(String node, ProcessBuilder program)
      throws IOException, InterruptedException {
    NodeDisk disk = disks.get(node);
    return disk != null && seesSyncs ? disk.start(program) : program.start();
  }

  /** Like {@link #open}, without mounts. Puts each disk into {@code direct}, by its node's name. */
  public static NodeDisks direct(
      Set<ActionKind> planned, Collection<NodePlan> plans, Map<String, DirectDisk> direct)
      throws IOException {
    NodeDisks all = new NodeDisks();
    if (planned.stream().anyMatch(actions()::contains)) {
      for (NodePlan plan : plans) {
        DirectDisk disk = new DirectDisk(plan.folder());
        direct.put(plan.name(), disk);
        all.disks.put(plan.name(), disk.disk);
      }
    }
    return all.paced(planned);
  }

  private NodeDisks paced(Set<ActionKind> planned) {
    if (planned.stream().filter(actions()::contains).allMatch(ActionKind.POWER_LOSS::equals)) {
      disks.values().forEach(disk -> disk.troubles().latency().makeInstant());
    }
    return this;
  }

  /** Writes a node's configuration, hidden from the faults that wait for a named call. */
  public <T> T configuring(String node, Supplier<T> writes) {
    Optional<NodeDisk> disk = Optional.ofNullable(disks.get(node));
    disk.ifPresent(each -> each.configuring(true));
    try {
      return writes.get();
    } finally {
      disk.ifPresent(each -> each.configuring(false));
    }
  }

  public List<FaultFamily> faults(NodeFaults processes) {
    return disks.isEmpty()
        ? List.of()
        : List.of(new DiskFaults(disks, processes), new DamageFaults(disks, processes));
  }

  /** These faults work on plain folders too. */
  public FaultFamily dataFaults(NodeFaults processes) {
    return new WipeAndRollbackFaults(disks, processes);
  }

  /** Unmounts the disks. The nodes must have exited. */
  @Override
  public void close() {
    disks.values().forEach(NodeDisk::close);
  }

  /**
   * {@code disk-slow} (every sync takes longer), {@code disk-full} and {@code disk-readonly} (every
   * change fails), {@code disk-error} (the node's next write or sync fails, once), and {@link
   * PowerLossFault}.
   *
   * <p>A process that received an error may exit, and that exit is excused. Healing restarts each
   * such node whether it exited or not; with {@code restart=false} only if it exited.
   *
   * <p>With {@code at=CALL:FILE}, {@code disk-error} fails the node's next {@linkplain NamedCalls
   * matching call}, and {@code disk-slow} holds it until the fault ends or the node is killed.
   * These may start while the node is down.
   */
  static final class DiskFaults implements FaultFamily {
    static final Set<ActionKind> KINDS =
        Set.of(
            ActionKind.DISK_SLOW,
            ActionKind.DISK_FULL,
            ActionKind.DISK_READONLY,
            ActionKind.DISK_ERROR,
            ActionKind.POWER_LOSS);

    /** How long a fault waits for the node's call by default. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** How long healing waits for a disk to be fast again. */
    private static final Duration LIMIT = Duration.ofSeconds(5);

    /** A probe that takes less is not slow. */
    private static final long PROMPT_NANOS = 100_000_000;

    /** The default extra latency of a sync. */
    private static final long USUAL_MILLIS = 100;

    private static final double NANOS_PER_MILLI = 1e6;
    private final Map<String, NodeDisk> disks;
    private final NodeFaults processes;
    private final PowerLossFault powerLoss;

    /** Each disk's refusal count before a fault, by fault id and node. */
    private final Map<Integer, Map<String, Long>> before = new ConcurrentHashMap<>();

    DiskFaults(Map<String, NodeDisk> disks, NodeFaults processes) {
      this.disks = disks;
      this.processes = processes;
      this.powerLoss = new PowerLossFault(disks, processes);
      processes.onKill(name -> disk(name).troubles().named().nodeKilled());
      processes.beforeRestart(name -> disk(name).clearWriteBackErrors());
      processes.stalledIf(name -> disk(name).troubles().named().holds());
    }

    @Override
    public Set<ActionKind> kinds() {
      return KINDS;
    }

    private NodeDisk disk(String node) {
      return Objects.requireNonNull(disks.get(node), node);
    }

    @Override
    public Evidence inject(FaultAction action) throws IOException, InterruptedException {
      if (action.parameters().get(FaultAction.AT) instanceof String at) {
        return atCall(action, at);
      }
      List<String> down =
          action.kind() == ActionKind.POWER_LOSS ? List.of() : processes.awaitRunning(action);
      if (!down.isEmpty()) {
        return Evidence.skipped("not running: " + String.join(", ", down));
      }
      for (String name : action.nodes()) {
        String unused = unused(name, action.kind());
        if (!unused.isEmpty()) {
          return Evidence.inapplicableNow(name + unused);
        }
      }
      return switch (action.kind()) {
        case POWER_LOSS -> powerLoss.inject(action);
        case DISK_SLOW -> slow(action);
        case DISK_ERROR -> error(action);
        default -> refuse(action);
      };
    }

    /** Test calls stand for the node's only if it makes such calls itself. Empty if it does. */
    private String unused(String name, ActionKind kind) {
      DiskTroubles troubles = disk(name).troubles();
      String folder = " its " + NodeDisk.DATA + "/ folder";
      if (!disk(name).calls().used()) {
        return " has no file in" + folder;
      }
      if (!troubles.hasMade(Call.WRITE)) {
        return " has written nothing to" + folder;
      }
      return kind == ActionKind.DISK_SLOW && !troubles.hasMade(Call.SYNC)
          ? " has never synced a file in" + folder
          : "";
    }

    @Override
    public Evidence heal(FaultAction action) throws IOException, InterruptedException {
      if (action.kind() == ActionKind.POWER_LOSS) {
        return powerLoss.heal(action);
      }
      action.nodes().forEach(node -> disk(node).troubles().end(action.id()));
      Evidence works = works(action);
      if (action.kind() == ActionKind.DISK_SLOW) {
        return works;
      }
      Map<String, Long> counts = Objects.requireNonNullElse(before.remove(action.id()), Map.of());
      // Allow starts first: another fault may kill the process and must start the next.
      action.nodes().forEach(name -> processes.allow(name, action.id()));
      boolean restarts = !Boolean.FALSE.equals(action.parameters().get("restart"));
      List<String> told =
          action.nodes().stream()
              .filter(node ->
                  (restarts && disk(node).troubles().refusals() > counts.getOrDefault(node, 0L))
                      || processes.node(node).running().isEmpty())
              .toList();

      Evidence again = processes.replace(action.on(told));
      action.nodes().forEach(name -> processes.node(name).endExcuse(action.id()));
      return new Evidence(
          works.proven() && again.proven(),
          again.proof().isEmpty() ? works.proof() : works.proof() + "; " + again.proof(),
          again.details());
    }

    private Evidence slow(FaultAction action) throws IOException {
      long nanos = TimeUnit.MILLISECONDS.toNanos(action.figure("syncMillis", USUAL_MILLIS));
      List<Evidence> parts = new ArrayList<>();
      for (String name : action.nodes()) {
        long first = disk(name).probe();
        long usual = Math.min(first, disk(name).probe());
        disk(name).troubles().slowDown(action.id(), nanos);
        long now = disk(name).probe();
        String seen =
            "a test sync on the disk of %s took %s before the fault, and now takes %s"
                .formatted(name, millis(usual), millis(now));
        boolean proven = now >= nanos && usual < nanos;
        parts.add(new Evidence(proven, seen, Map.of(name, now / NANOS_PER_MILLI)));
      }
      return Evidence.all(parts, ", ");
    }

    private void excuse(FaultAction action) {
      Map<String, Long> counts = new TreeMap<>();
      for (String name : action.nodes()) {
        counts.put(name, disk(name).troubles().refusals());
        processes.node(name).excuses().add(action.id(), Excuses.Scope.FAIL_STOP);
      }
      before.put(action.id(), counts);
    }

    private Evidence refuse(FaultAction action) {
      excuse(action);
      int errno = action.kind() == ActionKind.DISK_FULL ? DiskTroubles.ENOSPC : DiskTroubles.EROFS;
      List<Evidence> parts = new ArrayList<>();
      for (String name : action.nodes()) {
        processes.forbid(name, action.id());
        disk(name).troubles().refuse(action.id(), errno);
        String said = refused(name);
        parts.add(
            said.isEmpty()
                ? Evidence.unproven("the disk of " + name + " still accepts writes")
                : new Evidence(
                    true, "a test write to the disk of " + name + " fails: " + said, Map.of()));
      }
      return Evidence.all(parts, ", ");
    }

    /** The error message of a probe write; empty if it succeeds. */
    private String refused(String name) {
      try {
        var _ = disk(name).probe();
        return "";
      } catch (IOException e) {
        return ErrorText.message(e);
      }
    }

    private Evidence error(FaultAction action) throws IOException, InterruptedException {
      excuse(action);
      Object failing = action.parameters().get(Parameters.FAILING);
      if (Parameters.WRITE_BACK.equals(failing)) {
        action.nodes().forEach(name -> disk(name).troubles().failWriteBack(action.id()));
        return met(action, "sync", "failed with an I/O error, as will all that have data to write");
      }
      boolean sync = "sync".equals(failing);
      for (String name : action.nodes()) {
        disk(name).troubles().failNext(action.id(), sync ? Call.SYNC : Call.WRITE);
      }
      return met(action, sync ? "sync" : "write", "failed with an I/O error");
    }

    private Evidence atCall(FaultAction action, String at)
        throws IOException, InterruptedException {
      boolean holds = action.kind() == ActionKind.DISK_SLOW;
      if (!holds && action.kind() != ActionKind.DISK_ERROR) {
        return Evidence.skipped("at= needs disk-slow or disk-error, not " + action.kind());
      }
      if (!holds) {
        excuse(action);
      }
      List<String> calls = new ArrayList<>(action.texts(FaultAction.AFTER));
      calls.add(at);
      action
          .nodes()
          .forEach(name -> disk(name).troubles().named().await(action.id(), calls, holds));
      return met(action, "call " + at, holds ? "is blocked" : "failed with an I/O error");
    }

    /** Waits until the fault has hit a call on each of its nodes. */
    private Evidence met(FaultAction action, String call, String fate)
        throws IOException, InterruptedException {
      long millis = action.figure(FaultAction.WAIT_MILLIS, PATIENCE.toMillis());
      boolean hit =
          Deadline.in(Duration.ofMillis(millis))
              .poll(() ->
                  action.nodes().stream()
                      .noneMatch(name -> disk(name).troubles().pends(action.id())));
      String where = String.join(", ", action.nodes());
      return new Evidence(
          hit && !action.nodes().isEmpty(),
          hit
              ? "a " + call + " by " + where + " " + fate
              : "no " + call + " by " + where + " occurred within " + TimeRange.text(millis),
          Map.of());
    }

    /** The fastest probe: a busy machine is slow at times, but a slow disk always is. */
    private long shortest(String name) throws IOException {
      Deadline deadline = Deadline.in(LIMIT);
      long shortest = disk(name).probe();
      while (shortest >= PROMPT_NANOS && !disk(name).troubles().slow() && !deadline.passed()) {
        shortest = Math.min(shortest, disk(name).probe());
      }
      return shortest;
    }

    private Evidence works(FaultAction action) {
      List<String> seen = new ArrayList<>();
      boolean proven = true;
      for (String name : action.nodes()) {
        try {
          long nanos = shortest(name);
          proven &= nanos < PROMPT_NANOS || disk(name).troubles().slow();
          seen.add("a test write and sync on the disk of " + name + " take " + millis(nanos));
        } catch (IOException e) {
          boolean other = disk(name).troubles().refusing(Call.WRITE) != 0;
          proven &= other;
          seen.add(
              "the disk of %s returns %s%s"
                  .formatted(name, e.getMessage(), other ? ", due to another fault" : ""));
        }
      }
      return new Evidence(proven, String.join(", ", seen), Map.of());
    }
  }
}
