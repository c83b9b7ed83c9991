package dev.assay.core.runner;

import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.FailoverCoverage;
import dev.assay.checker.run.FailoverCoverage.Removal;
import dev.assay.checker.run.MissedTraffic;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Condition;
import dev.assay.core.plan.FailoverFaults;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Producer;
import dev.assay.core.plan.Scene;
import dev.assay.core.plan.Step;
import dev.assay.core.spi.Driver;
import dev.assay.core.view.ClusterView;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Ensures that a run tests failover. A partial partition, or a fault that has removed a minority,
 * is <em>held</em> past its planned end until the majority serves or the declared failover time has
 * passed. If the plan has not tested the leader (or each node, if no leader is known) by the time
 * limit, faults are <em>added</em>, one at a time while the cluster serves. Confined to the driver.
 */
final class FailoverProducer implements Producer {
  private static final long LOOK_NANOS = 20_000_000;

  /** A majority whose last answer is older than this may have stopped serving. */
  private static final long RECENT_NANOS = 250_000_000;

  /** The checker must see that the failover time has passed. */
  private static final long MARGIN_NANOS = 300_000_000;

  private final Driver driver;
  private final Interpreter faults;
  private final FaultGate gate;
  private final RunnerSettings settings;
  private final FailoverFaults source;
  private final FailoverCoverage coverage = new FailoverCoverage();
  private final List<String> kinds;

  /** The steps of the faults that an earlier run added, two for each. */
  private final Deque<Step> repeated;

  private final List<PlannedFault> added = new ArrayList<>();
  private final int mostAdded;
  private int nextId;
  private long mainBegunNanos;
  private Phase phase = Phase.AT_LIMIT;
  private boolean cancelled;

  /** Whether the last hold timed out. The checker decides whether the system is to blame. */
  private boolean expired;

  /** Many correct systems stall under partial partitions, and one stall shows that. */
  private boolean partialStalled;

  private enum Phase {
    AT_LIMIT,
    AFTER_FAULT,
    READY
  }

  FailoverProducer(
      ClusterView view,
      Interpreter faults,
      FaultGate gate,
      RunnerSettings settings,
      FailoverFaults source,
      Plan plan) {
    this.driver = view.driver();
    this.faults = faults;
    this.gate = gate;
    this.settings = settings;
    this.source = source;
    this.kinds = new ArrayList<>(source.kinds());
    this.repeated = new ArrayDeque<>(plan.only(Fault.Single.FAILOVER).steps());
    this.mostAdded = view.cluster().nodes().size() + Plan.SPARE_FAILOVERS;
    this.nextId = plan.firstUnusedId();
  }

  /** Notes in the run's first event that the checker must require a tested failover. */
  void describe(Map<String, Object> run) {
    if (!source.kinds().isEmpty()) {
      run.put(Events.FAILOVER_TEST, source.targets());
    }
  }

  /** An upper bound on the duration of its steps. */
  long mostNanos() {
    long each = settings.recoveryNanos() + 2 * settings.nemesisNanos() + mostHoldNanos();
    return (mostAdded + repeated.size() / 2 + 1) * each;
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
    if (MissedTraffic.in(entry).isPresent() && FaultKind.hitsPeerLinks(entry.f())) {
      kinds.removeIf(FaultKind::hitsPeerLinks);
    }
  }

  /** A kind that was not proven is tried last from now on. */
  void reported(Interpreter.Reported answer) {
    Fault fault = answer.fault();
    if (fault.origin() == Fault.Single.FAILOVER
        && !answer.report().proven()
        && kinds.remove(fault.kind())) {
      kinds.addLast(fault.kind());
    }
  }

  void mainBegun() {
    mainBegunNanos = driver.now();
  }

  /** Whether a fault must continue past its planned end. */
  boolean holds(int fault, long plannedEndNanos) {
    Removal removal = coverage.soleRemoval(fault).orElse(null);
    long now = driver.now();
    if (removal == null
        || expired
        || (removal.isPartial() && partialStalled)
        || coverage.crashed()
        || (removal.servedNanos() >= 0 && plannedEndNanos - removal.servedNanos() < RECENT_NANOS)) {
      return false;
    }
    long waiting = removal.waitingSinceNanos() < 0 ? 0 : now - removal.waitingSinceNanos();
    boolean over =
        waiting > settings.failoverMillis() * 1_000_000 + MARGIN_NANOS
            || now - plannedEndNanos > mostHoldNanos();
    if (removal.isPartial()) {
      partialStalled = over;
    } else {
      expired = over;
    }
    return !over;
  }

  /** First called at the time limit, while clients still run. */
  @Override
  public List<Step> next() {
    if (cancelled) {
      return List.of();
    }
    Phase now = phase;
    phase = now == Phase.AFTER_FAULT ? Phase.READY : Phase.AFTER_FAULT;
    long since = driver.now();
    return switch (now) {
      case AT_LIMIT ->
          List.of(
              Step.await(
                  until(() -> !faults.anyActive(fault -> holds(fault.id(), since))),
                  until(() -> {
                    expired = false;
                    return true;
                  })));
      case AFTER_FAULT ->
          wantsMore() ? List.of(Step.await(until(faults::isIdle), this::serving)) : List.of();
      case READY -> gate.isSafe(faults.isIdle()) ? nextFault() : List.of();
    };
  }

  private boolean wantsMore() {
    boolean untested =
        !kinds.isEmpty() && added.size() < mostAdded && !coverage.untested().isEmpty();
    return (untested || !repeated.isEmpty()) && !expired && !coverage.crashed();
  }

  private void serving(Scene scene, Runnable met) {
    long deadline = driver.now() + settings.recoveryNanos();
    until(() -> (coverage.allServe() && gate.isSafe(faults.isIdle())) || driver.now() > deadline)
        .await(scene, met);
  }

  /** The fault begins now, whenever an earlier run added it. */
  private List<Step> nextFault() {
    List<String> untested = coverage.untested();
    if (repeated.isEmpty() && !untested.isEmpty() && !kinds.isEmpty() && coverage.someServe()) {
      List<Step> steps =
          source.removing(
              untested.getFirst(), kinds.getFirst(), nextId++, driver.now() - mainBegunNanos);
      added.addAll(new Plan(steps).stored());
      repeated.addAll(steps);
    }
    Step inject = repeated.poll();
    if (inject == null) {
      return List.of();
    }
    expired = false;
    List<Condition> conditions = inject.conditions();
    return List.of(inject.when(conditions.subList(1, conditions.size())), repeated.remove());
  }

  /** Adds no more faults: the clients have stopped. */
  void cancel() {
    cancelled = true;
  }

  private Condition until(BooleanSupplier holds) {
    return (scene, met) -> {
      if (cancelled || holds.getAsBoolean()) {
        met.run();
      } else {
        driver.after(LOOK_NANOS, () -> until(holds).await(scene, met));
      }
    };
  }
}
