package dev.assay.core.runner;

import dev.assay.checker.exercise.FailoverCoverage;
import dev.assay.checker.exercise.FailoverCoverage.Removal;
import dev.assay.checker.exercise.MissedTraffic;
import dev.assay.checker.fault.FaultKind;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.EntryType;
import dev.assay.checker.history.Events;
import dev.assay.core.fault.FailoverFaults;
import dev.assay.core.fault.PlannedFault;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that a run tests failover. A fault that has removed a minority is <em>held</em> past its
 * planned end until the majority serves or the declared failover time has passed. If the plan has
 * not tested the leader (or each node, if no leader is known) by the time limit, faults are
 * <em>added</em>, one at a time while the cluster serves. Confined to the driver.
 */
final class FailoverSteering {
  private static final long LOOK_NANOS = 20_000_000;

  /** A majority whose last answer is older than this may have stopped serving. */
  private static final long RECENT_NANOS = 250_000_000;

  /** The checker must see that the failover time has passed. */
  private static final long MARGIN_NANOS = 300_000_000;

  /** Added faults allowed beyond one per node: the leader may change, or a proof may fail. */
  private static final int SPARE_ATTEMPTS = 2;

  private final RunnerTasks turns;
  private final RunnerSettings settings;
  private final FailoverFaults source;
  private final FailoverCoverage coverage = new FailoverCoverage();
  private final List<String> kinds;
  private final Deque<PlannedFault> repeated = new ArrayDeque<>();
  private final List<PlannedFault> added = new ArrayList<>();
  private final int mostAdded;
  private int nextId;
  private long mainBegunNanos;
  private @Nullable PlannedFault current;
  private boolean cancelled;

  /** Whether the last hold timed out. The checker decides whether the system is to blame. */
  private boolean expired;

  FailoverSteering(
      RunnerTasks turns,
      RunnerSettings settings,
      FailoverFaults source,
      List<PlannedFault> plan,
      int nodes) {
    this.turns = turns;
    this.settings = settings;
    this.source = source;
    this.kinds = new ArrayList<>(source.kinds());
    plan.stream().filter(FailoverSteering::isAdded).forEach(repeated::add);
    this.mostAdded = nodes + SPARE_ATTEMPTS;
    this.nextId = plan.stream().mapToInt(PlannedFault::id).max().orElse(-1) + 1;
  }

  /** An id above those of the plan and of all faults that may be added to it. */
  static int firstUnusedId(List<PlannedFault> plan, int nodes) {
    return plan.stream().mapToInt(PlannedFault::id).max().orElse(-1) + 1 + nodes + SPARE_ATTEMPTS;
  }

  static boolean isAdded(PlannedFault fault) {
    return fault.has(FailoverFaults.ADDED);
  }

  /** Notes in the run's first event that the checker must require a tested failover. */
  void describe(Map<String, Object> run) {
    if (!source.kinds().isEmpty()) {
      run.put(Events.FAILOVER_TEST, source.targets());
    }
  }

  /** An upper bound on the duration of {@link #finish}. */
  long mostNanos() {
    long each = settings.recoveryNanos() + 2 * settings.nemesisNanos() + mostHoldNanos();
    return (mostAdded + repeated.size() + 1) * each;
  }

  private long mostHoldNanos() {
    return 2 * (settings.failoverMillis() * 1_000_000 + settings.operationNanos());
  }

  List<PlannedFault> added() {
    return List.copyOf(added);
  }

  /** Receives every history entry. */
  void accept(Entry entry) {
    coverage.accept(entry);
    Map<?, ?> fields = Events.fields(entry);
    if (MissedTraffic.in(entry).isPresent() && FaultKind.hitsPeerLinks(entry.f())) {
      kinds.removeIf(FaultKind::hitsPeerLinks);
    } else if (current != null
        && entry.type() == EntryType.INFO
        && Long.valueOf(current.id()).equals(fields.get("fault"))
        && Boolean.FALSE.equals(fields.get("proven"))
        && kinds.remove(entry.f())) {
      kinds.addLast(entry.f());
    }
  }

  void mainBegun() {
    mainBegunNanos = turns.now();
  }

  /** Whether a fault must continue past its planned end. */
  boolean holds(PlannedFault fault, long plannedEndNanos) {
    Removal removal = coverage.soleRemoval(fault.id()).orElse(null);
    long now = turns.now();
    if (removal == null
        || expired
        || coverage.crashed()
        || (removal.servedNanos() >= 0 && plannedEndNanos - removal.servedNanos() < RECENT_NANOS)) {
      return false;
    }
    long waiting = removal.waitingSinceNanos() < 0 ? 0 : now - removal.waitingSinceNanos();
    expired =
        waiting > settings.failoverMillis() * 1_000_000 + MARGIN_NANOS
            || now - plannedEndNanos > mostHoldNanos();
    return !expired;
  }

  /** Called at the time limit, while clients still run. Runs {@code done} when they may stop. */
  void finish(FaultTrack faults, Runnable done) {
    faults.dropPlan();
    long limit = turns.now();
    await(
        () -> !faults.anyActive(fault -> holds(fault, limit)),
        () -> {
          expired = false;
          next(faults, done);
        });
  }

  private void next(FaultTrack faults, Runnable done) {
    boolean wanted =
        !repeated.isEmpty()
            || (!kinds.isEmpty() && added.size() < mostAdded && !coverage.untested().isEmpty());
    if (!wanted || expired || coverage.crashed()) {
      done.run();
      return;
    }
    await(
        faults::isIdle,
        () -> {
          long deadline = turns.now() + settings.recoveryNanos();
          await(
              () -> (coverage.allServe() && faults.isSafe()) || turns.now() > deadline,
              () -> add(faults, done));
        });
  }

  private void add(FaultTrack faults, Runnable done) {
    if (!faults.isSafe()) {
      done.run();
      return;
    }
    List<String> untested = coverage.untested();
    PlannedFault fault = repeated.poll();
    if (fault == null && !untested.isEmpty() && !kinds.isEmpty() && coverage.someServe()) {
      long at = turns.now() - mainBegunNanos;
      fault = source.removing(untested.getFirst(), kinds.getFirst(), nextId++, at);
      added.add(fault);
    }
    current = fault;
    if (fault == null) {
      done.run();
    } else {
      expired = false;
      faults.add(fault);
      await(faults::isHealing, () -> next(faults, done));
    }
  }

  /** Adds no more faults: the clients have stopped. */
  void cancel() {
    cancelled = true;
  }

  private void await(BooleanSupplier condition, Runnable then) {
    if (cancelled) {
      return;
    }
    if (condition.getAsBoolean()) {
      then.run();
    } else {
      turns.after(LOOK_NANOS, () -> await(condition, then));
    }
  }
}
