package dev.assay.core.runner;

import dev.assay.checker.history.Events;
import dev.assay.core.fault.PlanStep;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.fault.Stretch;
import dev.assay.core.generator.Generators;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Generator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drives the faults of the main phase, and decides when it ends. Stretches come first, if there are
 * any, and then the timed plan. After the time limit, the phase continues for a bounded time until
 * every kind of operation and fault has succeeded and failover is tested. Confined to the driver.
 */
final class MainPhase {
  /** How often an extended main phase checks whether it has the required coverage. */
  private static final long LOOK_NANOS = 50_000_000;

  /** This much time spent on injecting and healing does not count against the grace period. */
  private static final long MOST_SLOW_FAULTS_NANOS = 180_000_000_000L;

  private final Runner.RunParts run;
  private final Swarm.Parts parts;
  private final RunnerTasks turns;
  private final RunnerSettings settings;
  private final FaultTrack faults;
  private final Journal journal;
  private final TimeLimitExtension exercise;
  private final @Nullable FailoverSteering failover;
  private final boolean scripted;
  private Stretch.@Nullable Source source;
  private @Nullable Swarm swarm;
  private @Nullable ClientStage clients;
  private List<PlannedFault> timed;
  private long slowFaultsNanos;
  private boolean stopped;

  MainPhase(
      Runner.RunParts run,
      Swarm.Parts parts,
      Journal journal,
      TimeLimitExtension exercise,
      @Nullable FailoverSteering failover) {
    this.run = run;
    this.parts = parts;
    this.turns = parts.turns();
    this.settings = parts.settings();
    this.faults = parts.faults();
    this.timed = parts.timed();
    this.journal = journal;
    this.exercise = exercise;
    this.failover = failover;
    this.scripted = PlanStep.isStepwise(run.plan());
  }

  void drawFrom(Stretch.Source stretches) {
    source = stretches;
  }

  /** The faults that the run injected or planned, in a form that repeats them. */
  List<PlannedFault> plan() {
    Stream<PlannedFault> own =
        swarm == null || source == null
            ? run.plan().stream()
            : Stream.concat(swarm.taken().stream(), timed.stream());
    return Stream.concat(own, failover == null ? Stream.empty() : failover.added().stream())
        .toList();
  }

  long mostOvertimeNanos() {
    long steps = run.plan().stream().filter(fault -> scripted || Stretch.includes(fault)).count();
    return settings.graceNanos()
        + 2 * steps * settings.nemesisNanos()
        + (source == null ? 0 : settings.recoveryNanos())
        + (waitsForSlowFaults() ? MOST_SLOW_FAULTS_NANOS : 0)
        + (failover == null ? 0 : failover.mostNanos());
  }

  private boolean waitsForSlowFaults() {
    return settings.graceNanos() > 0 && !scripted;
  }

  /** Creates the clients, which the caller starts. They run {@code done} when they have stopped. */
  ClientStage open(Runnable done) {
    RunSpec spec = run.spec();
    Generator work =
        run.workload().main(new Seed(spec.seed()).fork("workload"), spec.concurrency());
    if (run.cluster().traffic().isPresent()
        && (source != null || run.plan().stream().anyMatch(Stretch::includes))) {
      swarm = new Swarm(run, parts, work, source);
      timed = List.of();
    }
    var schedule =
        new Scheduler.Settings(
            spec.concurrency(), 0, run.cluster().nodes(), settings.operationNanos());
    Generator limited =
        Generators.timeLimit(
            settings.timeLimitNanos() + mostOvertimeNanos(),
            swarm == null ? rated(work) : swarm.clients());
    clients = new ClientStage(turns, run, schedule, limited, journal, this::begun, done);
    return clients;
  }

  private Generator rated(Generator work) {
    RunSpec spec = run.spec();
    return spec.rate() > 0
        ? Generators.rate(new Seed(spec.seed()).fork("rate"), spec.rate(), work)
        : work;
  }

  private void begun() {
    if (failover != null) {
      failover.mainBegun();
      faults.holdWhile(failover::holds);
    }
    Swarm first = swarm;
    if (first == null) {
      startPlan(0);
      return;
    }
    long since = turns.now();
    first.start(
        Objects.requireNonNull(clients),
        rest -> {
          journal.event(Events.PACE, first.summary());
          first.clients().release(this::rated);
          if (first.isStuck()) {
            // A further restart might hide that from the check of the recovery.
            stop();
          } else {
            timed = rest;
            startPlan(turns.now() - since);
          }
        });
  }

  private void startPlan(long elapsedNanos) {
    if (waitsForSlowFaults()) {
      faults.yieldToSlowFaults();
      slowFaultsNanos = MOST_SLOW_FAULTS_NANOS;
    }
    List<PlannedFault> plan = PlanStep.all(timed, PlanStep.DURING_START) ? List.of() : timed;
    long left = Math.max(0, settings.timeLimitNanos() - elapsedNanos);
    exercise.expect(plan);
    faults.start(
        plan.stream().map(fault -> fault.at(fault.id(), fault.atNanos() - elapsedNanos)).toList(),
        left);
    if (mostOvertimeNanos() > 0) {
      long latest = turns.now() + left + settings.graceNanos();
      turns.after(left, () -> stopWhenExercised(latest));
    }
  }

  private void stopWhenExercised(long latestNanos) {
    if (stopped) {
      return;
    }
    if (scripted && faults.unfinished()) {
      // Each step has a deadline of its own, and the grace period counts from the last one.
      turns.after(LOOK_NANOS, () -> stopWhenExercised(turns.now() + settings.graceNanos()));
    } else if (exercise.awaitsFaults() && faults.isCalling() && slowFaultsNanos > 0) {
      long since = turns.now();
      turns.after(
          LOOK_NANOS,
          () -> {
            slowFaultsNanos -= turns.now() - since;
            stopWhenExercised(latestNanos + turns.now() - since);
          });
    } else if ((!exercise.complete() || faults.unfinished()) && turns.now() < latestNanos) {
      turns.after(LOOK_NANOS, () -> stopWhenExercised(latestNanos));
    } else if (failover == null) {
      stop();
    } else {
      failover.finish(faults, this::stop);
    }
  }

  /** Notes that a node has died unprovoked. */
  void crashed(String node) {
    if (swarm != null) {
      swarm.crashed(node);
    }
  }

  boolean hasStretches() {
    return swarm != null;
  }

  /** Lets the open operations complete, if the phase is running. */
  void stop() {
    if (clients != null && !stopped) {
      cancel();
      clients.stop();
    }
  }

  /** Starts and adds no more faults. */
  void cancel() {
    stopped = true;
    if (failover != null) {
      failover.cancel();
    }
    if (swarm != null && !swarm.isOver()) {
      journal.event(Events.PACE, swarm.summary());
      swarm.cancel();
      // Requests that wait behind a cut would otherwise time out first.
      faults.healAll(() -> {});
    }
  }
}
