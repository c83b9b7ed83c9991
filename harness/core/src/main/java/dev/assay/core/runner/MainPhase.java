package dev.assay.core.runner;

import dev.assay.checker.history.Actor;
import dev.assay.checker.history.Entry;
import dev.assay.checker.history.Events;
import dev.assay.checker.run.ScheduleStep;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.generator.Generators;
import dev.assay.core.machine.Machine;
import dev.assay.core.plan.Consequence;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.FailoverFaults;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Stretch;
import dev.assay.core.plan.Times;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Seed;
import dev.assay.core.spi.Context;
import dev.assay.core.spi.Generator;
import dev.assay.core.steer.ClientSteering;
import dev.assay.core.steer.HoldsLeases;
import dev.assay.core.steer.Steering;
import dev.assay.core.view.ClientView;
import dev.assay.core.view.ClusterView;
import dev.assay.history.fault.DeadConnection;
import dev.assay.history.fault.FaultKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs the clients, gives the interpreter its steps, and decides when the phase ends. Stretches
 * come first, if there are any, and then the rest of the plan. After the time limit, the phase
 * continues for a bounded time until every kind of operation and fault has succeeded and failover
 * is tested. Confined to the driver.
 */
final class MainPhase extends Phase {
  /** How long the phase waits for clients that are {@link SlowToOpen}. */
  static final long OPEN_NANOS = 30_000_000_000L;

  /** This much time spent on injecting and healing does not count against the grace period. */
  private static final long MOST_SLOW_FAULTS_NANOS = 180_000_000_000L;

  private final RunContext context;
  private final RunnerOptions options;
  private final ClusterView view;
  private final StatusWatch watch;
  private final Plan plan;
  private final boolean awaitsSituations;
  private final FaultTurns faultTurns;
  private final Interpreter faults;
  private final TimeLimitExtension exercise;
  private final @Nullable FailoverProducer failover;
  private final Stretch.@Nullable Source source;
  private @Nullable StretchProducer stretches;

  /** Null unless stretches are running, or about to. */
  private @Nullable Steering steering;

  private Optional<ClientStage> observers = Optional.empty();
  private @Nullable Residents residents;

  /** The steps that follow the stretches. */
  private Plan rest;

  /** The keys that need no final read. */
  private Predicate<String> swept = _ -> false;

  private long slowFaultsNanos;
  private boolean stepsLeft;
  private boolean started;
  private boolean stopped;

  MainPhase(RunContext context) {
    super(context);
    this.context = context;
    this.options = context.options();
    this.view = context.view();
    this.watch = context.watch();
    this.source = options.stretches() == null ? null : options.stretches().apply(view);
    this.plan = Plan.of(run.plan());
    this.awaitsSituations = plan.awaitsSituations();
    FaultGate gate = new FaultGate(turns, run.spec(), watch);
    this.faultTurns = new FaultTurns(turns, gate);
    this.faults =
        new Interpreter(
            view, run.nemesis().apply(view), journal, faultTurns, settings.nemesisNanos());
    this.exercise = new TimeLimitExtension(run.workload().operations(), context.tracker());
    boolean testsFailover =
        !plan.isSchedule()
            && settings.failoverMillis() > 0
            && run.cluster().ours()
            && run.spec().concurrency() > 1;
    FailoverFaults removals = options.removals();
    this.failover =
        removals != null && testsFailover
            ? new FailoverProducer(view, faults, gate, settings, removals, plan)
            : null;
    List<Step> steps = new ArrayList<>(plan.only(Fault.Single.PLANNED).steps());
    steps.addAll(failover == null ? plan.only(Fault.Single.FAILOVER).steps() : List.of());
    this.rest = new Plan(steps, plan.schedule());
    faults.listen(this::reported);
  }

  Interpreter faults() {
    return faults;
  }

  /** Whether the plan is a schedule. */
  boolean isScripted() {
    return plan.isSchedule();
  }

  /** Adds to the run's first event what the checkers must require. */
  void describe(Map<String, Object> event) {
    if (failover != null) {
      failover.describe(event);
    }
    if (run.spec().faultPolicy().optional() && (isScripted() || plan.hasOnlyStretches())) {
      event.put(Events.OPTIONAL, true);
    }
    if (isScripted()) {
      event.put(ScheduleStep.FIELD, steps().stream().map(ScheduleStep::fields).toList());
    }
  }

  /** Stretches number their faults anew in each repetition, whether or not those are skipped. */
  private List<ScheduleStep> steps() {
    Map<Integer, Long> times = new TreeMap<>();
    run.plan().forEach(line -> times.put(line.id(), line.atNanos() / 1_000_000));
    int every = plan.hasOnlyStretches() ? plan.faults().size() : 0;
    int firstId = plan.firstIdOfExecutions(run.cluster().nodes().size());
    List<ScheduleStep> steps = new ArrayList<>();
    for (Fault fault : plan.faults()) {
      boolean optional =
          run.spec().faultPolicy().optional()
              || Boolean.TRUE.equals(fault.parameters().get(Events.OPTIONAL));
      long id = every == 0 ? fault.id() : firstId + steps.size();
      steps.add(
          new ScheduleStep(fault.kind(), times.getOrDefault(fault.id(), 0L), id, every, optional));
    }
    return steps;
  }

  /** Receives every history entry. */
  void accept(Entry entry) {
    if (residents != null) {
      view.clients().accept(entry);
      residents.accept(entry);
    }
    if (awaitsSituations) {
      view.situations().accept(entry);
    }
    faultTurns.gate().accept(entry);
    faults.accept(entry);
    if (failover != null) {
      failover.accept(entry);
    }
    if (entry.actor() instanceof Actor.Client && entry.type().completes()) {
      exercise.completed(entry);
    }
  }

  private void reported(Interpreter.Reported answer) {
    if (answer.begins()) {
      exercise.begun(answer.fault().kind(), answer.report());
    }
    if (stretches != null && steering != null) {
      stretches.reported(answer);
    }
    if (failover != null) {
      failover.reported(answer);
    }
  }

  /** The faults that the run injected or planned, in a form that repeats them. */
  List<PlannedFault> plan() {
    List<PlannedFault> all = new ArrayList<>(run.plan());
    if (stretches != null && source != null) {
      all = new ArrayList<>(stretches.taken());
      all.addAll(rest.stored());
    }
    all.addAll(failover == null ? List.of() : failover.added());
    return all;
  }

  long mostOvertimeNanos() {
    long awaited =
        plan.faults().stream()
            .filter(fault -> isScripted() || fault.origin() instanceof Fault.InStretch)
            .count();
    long deadConnections =
        plan.faults().stream()
            .filter(fault -> fault.origin() instanceof Fault.InStretch)
            .filter(fault -> fault.definition() == FaultKind.DEAD_CONNECTION)
            .count();
    return settings.graceNanos()
        + plan.cues().mapToLong(Cue::extraNanos).sum()
        + 2 * plan.conditions().mapToLong(it -> it.mostNanos(settings.lease().nanos())).sum()
        + 2 * awaited * settings.nemesisNanos()
        + deadConnections * DeadConnection.patienceNanos(settings.recoveryNanos())
        + plan.faults().stream().filter(fault -> fault.definition().hitsClient()).count()
            * (ClientView.MOST_WAIT_LEASES + 1)
            * settings.lease().nanos()
        + (source == null ? 0 : settings.recoveryNanos())
        + (waitsForSlowFaults() ? MOST_SLOW_FAULTS_NANOS : 0)
        + (failover == null ? 0 : failover.mostNanos());
  }

  private boolean waitsForSlowFaults() {
    return settings.graceNanos() > 0 && !isScripted();
  }

  /** Runs {@code start} now or, if the plan runs during the start, once its first fault waits. */
  void beforeStart(Runnable start) {
    if (!plan.runsDuringStart()) {
      start.run();
      return;
    }
    runSteps(rest);
    rest = new Plan(List.of());
    turns.after(run.plan().getFirst().atNanos() + LOOK_NANOS, start);
  }

  /** Whether a schedule has steps left. */
  boolean hasStepsLeft() {
    return stepsLeft;
  }

  private void runSteps(Plan steps) {
    stepsLeft = steps.isSchedule();
    faults.run(steps, () -> stepsLeft = false);
  }

  @Override
  void begin() {
    boolean opensSlowly = clients != null && clients.opensSlowly();
    ClientStage stage = open();
    clients = stage;
    stage.limitTo(options.choice(), this::accept);
    if (opensSlowly) {
      stage.openAll(OPEN_NANOS, this::startClients);
    } else {
      startClients();
    }
  }

  private void startClients() {
    if (!isActive() || started) {
      return;
    }
    started = true;
    journal.event("phase", "main");
    observers = Observers.start(context.tracker(), run, turns, journal, settings.operationNanos());
    Objects.requireNonNull(clients).start();
    // The limit counts from the first operation; end the phase even if there never is one.
    turns.after(
        settings.timeLimitNanos() + mostOvertimeNanos() + settings.operationNanos(), this::stop);
  }

  /** Whether the clients have started, and the phase has not ended. */
  boolean isRunning() {
    return started && isActive();
  }

  private ClientStage open() {
    RunSpec spec = run.spec();
    Generator work = work(spec);
    List<Stretch> given = plan.stretches();
    boolean steers = run.cluster().traffic().isPresent() && (source != null || !given.isEmpty());
    if (settings.lease().isClaimed()) {
      Generator paced = steers ? steered(work, given) : rated(work);
      view.follow(new ClientView(run.programs(), settings.lease().nanos()));
      residents = new Residents(context, paced, this::begun, this::finish);
      return residents.stage();
    }
    var schedule =
        new Scheduler.Settings(
            spec.concurrency(), 0, run.cluster().nodes(), settings.operationNanos());
    Generator limited =
        Generators.timeLimit(
            settings.timeLimitNanos() + mostOvertimeNanos(),
            steers ? steered(work, given) : rated(work));
    return new ClientStage(turns, run, schedule, limited, journal, this::begun, this::finish);
  }

  /** Present from {@link #begin} on, if the clients are resident. */
  Optional<Residents> residents() {
    return Optional.ofNullable(residents);
  }

  /** Records the open operations of resident clients as unknown, and closes those clients. */
  void abandonResidents(String why) {
    residents().ifPresent(it -> it.stage().abandon(why));
  }

  /** Closes the observers and the resident clients, which outlast the phase. */
  void closeLastingClients() {
    observers.ifPresent(ClientStage::closeQuietly);
    residents().ifPresent(it -> it.stage().closeQuietly());
  }

  /** A process number above all those that the phase has used. */
  int unusedProcess() {
    return clients == null ? 0 : clients.unusedProcess();
  }

  private Generator work(RunSpec spec) {
    Generator main =
        run.workload().main(new Seed(spec.seed()).fork("workload"), spec.concurrency());
    int keys = run.workload().keyRead().isPresent() ? spec.variety().keys() : 0;
    Context start = new Context(0, List.of(), spec.concurrency(), run.cluster().nodes());
    return keys == 0 ? main : main.update(start, Generators.newKeys(keys));
  }

  private Generator steered(Generator work, List<Stretch> given) {
    Steering cues =
        new Steering(
            view,
            elections -> new ClientSteering(run.spec(), run.workload(), work, view, elections),
            StretchProducer.limits(settings, given.isEmpty()),
            stalled -> journal.event(Events.STALL, stalled));
    var calm = new CalmStretch(rest.stored(), run.spec().faultPolicy(), settings.timeLimitNanos());
    int firstId = plan.firstIdOfExecutions(run.cluster().nodes().size());
    StretchProducer producer = new StretchProducer(view, cues, calm, given, source, firstId);
    cues.endWhen(() -> producer.isPastFirst() && options.timeIsUp().getAsBoolean());
    if (options.backsOff()) {
      cues.backOff();
      watch.spareStoppedNodes();
    }
    stretches = producer;
    steering = cues;
    rest = new Plan(List.of());
    faults.steerWith(cues);
    return cues.clients();
  }

  private Generator rated(Generator work) {
    RunSpec spec = run.spec();
    return spec.rate() > 0 && !HoldsLeases.in(run.workload())
        ? Generators.rate(new Seed(spec.seed()).fork("rate"), spec.rate(), work)
        : work;
  }

  private void begun() {
    faultTurns.start(failover == null ? (_, _) -> false : failover::holds, waitsForSlowFaults());
    if (failover != null) {
      failover.mainBegun();
    }
    StretchProducer first = stretches;
    Steering cues = steering;

    if (first == null || cues == null) {
      if (queriesAreCostly() && (residents != null || awaitsSituations)) {
        watch.spareFollowers();
      }
      startRest(0);
      return;
    }
    long since = turns.now();
    ClientStage stage = Objects.requireNonNull(clients);
    if (plan.needsEvents()) {
      cues.observe();
    }
    watch.shareAnswers(queriesAreCostly());
    cues.start(new Steering.Stage(stage::giveUp, () -> stage.steer(true), stage::isOpening));
    faults.run(
        first,
        () -> {
          endStretches();
          cues.clients().release(this::rated);
          if (cues.isStuck()) {
            // A further restart might hide that from the check of the recovery.
            stop();
          } else {
            rest = Plan.of(first.rest());
            boolean last =
                rest.steps().isEmpty() && turns.now() - since >= settings.timeLimitNanos();
            swept = last ? cues.clients()::isSwept : swept;
            startRest(turns.now() - since);
          }
          stage.steer(false);
        });
  }

  /** On virtual time, a query costs as much processor time as an operation. */
  private static boolean queriesAreCostly() {
    return Machine.current().isVirtual();
  }

  private void endStretches() {
    Steering cues = Objects.requireNonNull(steering);
    Map<String, Object> pace = Objects.requireNonNull(stretches).summary();
    if (plan.needsEvents()) {
      cues.events().traits().addTo(pace);
    }
    journal.event(Events.PACE, pace);
    cues.stop();
    watch.shareAnswers(false);
    steering = null;
  }

  private void startRest(long elapsedNanos) {
    slowFaultsNanos = waitsForSlowFaults() ? MOST_SLOW_FAULTS_NANOS : 0;
    long left = Math.max(0, settings.timeLimitNanos() - elapsedNanos);
    exercise.expect(rest.faults());
    List<Step> steps = new ArrayList<>(rest.steps());
    if (rest.isSchedule()) {
      // The last fault's result is awaited like those of the others. Any other schedule's clock
      // stands still during each step, and the phase ends by that clock.
      steps.add(
          Step.await(
              rest.conditions()
                  .filter(Consequence.Recovered.class::isInstance)
                  .findFirst()
                  .orElse(new Times.After(left - rest.pausesNanos()))));
    }
    runSteps(new Plan(steps, rest.schedule()));
    if (mostOvertimeNanos() > 0 || residents != null) {
      long latest = turns.now() + left + settings.graceNanos();
      turns.after(left, () -> stopWhenExercised(latest));
    }
  }

  private void stopWhenExercised(long latestNanos) {
    if (stopped) {
      return;
    }
    boolean unfinished = faultTurns.gate().paced() && !faults.isHealing();
    if (stepsLeft) {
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
    } else if ((!exercise.complete() || unfinished) && turns.now() < latestNanos) {
      turns.after(LOOK_NANOS, () -> stopWhenExercised(latestNanos));
    } else if (failover == null) {
      stop();
    } else {
      faultTurns.dropPlan();
      faults.run(failover, this::stop);
    }
  }

  /** Notes that a node has died unprovoked, so that a further fault might leave no quorum. */
  void crashed(String node) {
    if (steering != null) {
      steering.giveUp(node + " died unexpectedly", true);
    }
  }

  /** Whether the phase has ended with reads of this key from every node. */
  boolean isSwept(String key) {
    return swept.test(key);
  }

  boolean hasStretches() {
    return stretches != null;
  }

  /** Lets the open operations complete, if the phase is running. */
  void stop() {
    // Clients that are still opening start now, so that they can end the phase.
    startClients();
    if (clients != null && !stopped) {
      cancel();
      residents().ifPresentOrElse(Residents::endMain, clients::stop);
    }
  }

  /** Starts and adds no more faults. */
  void cancel() {
    stopped = true;
    if (failover != null) {
      failover.cancel();
    }
    if (steering != null) {
      endStretches();
      // Requests that wait behind a cut would otherwise time out first.
      faults.healAll(() -> {});
    }
  }
}
