package dev.assay.search.trial;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.assay.core.fault.PlannedFault;
import dev.assay.core.plan.Amid;
import dev.assay.core.plan.ClientRole;
import dev.assay.core.plan.Condition;
import dev.assay.core.plan.Consequence;
import dev.assay.core.plan.Cue;
import dev.assay.core.plan.Fault;
import dev.assay.core.plan.FaultTarget;
import dev.assay.core.plan.NodeSignal;
import dev.assay.core.plan.Plan;
import dev.assay.core.plan.PlanCodec;
import dev.assay.core.plan.Role;
import dev.assay.core.plan.Serving;
import dev.assay.core.plan.Step;
import dev.assay.core.plan.Step.Begin;
import dev.assay.core.plan.Step.End;
import dev.assay.core.plan.Step.Heal;
import dev.assay.core.plan.Step.Wait;
import dev.assay.core.plan.Stretch;
import dev.assay.core.plan.Times;
import dev.assay.core.plan.WithNext;
import dev.assay.core.run.RunSpec;
import dev.assay.core.run.Variety;
import dev.assay.engine.FaultLine;
import dev.assay.history.fault.FaultKind;
import dev.assay.workloads.BuiltInWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A fault plan with the workload and the cluster that it runs on. Immutable; the methods that add
 * steps return a longer trial. A {@link Wait} is a period in which only the clients work.
 *
 * @param busy whether clients work at several times the usual rate
 * @param realTime whether it runs on real time, in a search that otherwise uses virtual time
 * @param phases what the server does after the step with each index, if its crash points matter
 */
public record Trial(
    String workload,
    boolean busy,
    boolean realTime,
    TrialSetup shape,
    Plan plan,
    Map<Integer, String> phases) {
  private static final long MILLI = 1_000_000;

  public static Trial of(String workload) {
    return new Trial(workload, false, false, TrialSetup.USUAL, new Plan(List.of()), Map.of());
  }

  /** Journals store a trial as a {@link Script}. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static Trial read(Script stored) {
    return stored.trial();
  }

  @JsonValue
  public Script stored() {
    return Script.of(this);
  }

  /** Whether it tests leases. Most of its time is then idle. */
  public boolean testsLeases() {
    Variety variety = shape.variety();
    return variety != null && variety.features().chosen().contains(BuiltInWorkload.LEASES);
  }

  /** Whether its steps have fixed times and nodes, so that another trial can repeat a disk call. */
  public boolean seeksCrashPoints() {
    return stretches().isEmpty() && !testsLeases() && !plan.awaitsSituations();
  }

  public Trial withWorkload(String other) {
    return new Trial(other, busy, realTime, shape, plan, phases);
  }

  public Trial with(TrialSetup other) {
    return new Trial(workload, busy, realTime, other, plan, phases);
  }

  public Trial withBusyClients() {
    return new Trial(workload, true, realTime, shape, plan, phases);
  }

  public Trial onRealTime() {
    return new Trial(workload, busy, true, shape, plan, phases);
  }

  /** The trial as its generator has proposed it. */
  public Trial unplaced() {
    return new Trial(workload, busy, false, shape, plan, phases);
  }

  /** Takes the steps while the cluster starts for the first time. */
  public Trial duringStart() {
    Plan early = new Plan(steps(), new Plan.Options(true, false));
    return new Trial(workload, busy, realTime, shape, early, phases);
  }

  /** Keeps the names of the phases by their indices. */
  public Trial withSteps(List<Step> others) {
    Map<Integer, String> kept = new TreeMap<>(phases);
    kept.keySet().removeIf(index -> index >= others.size());
    return new Trial(workload, busy, realTime, shape, new Plan(others, plan.schedule()), kept);
  }

  /** This trial with the cluster, the clients and the faults of a run that was shrunk from it. */
  public Trial shrunkTo(RunSpec run, List<PlannedFault> faults) {
    return first(0).with(TrialSetup.of(run)).following(faults, run.timeLimitMillis());
  }

  /** A trial without steps gets those of a schedule. */
  public Trial following(List<PlannedFault> faults, long millis) {
    Trial trial = this;
    for (Step step : Plan.of(faults).steps()) {
      for (Condition each : step.conditions()) {
        long spacing = trial.steps().isEmpty() ? 0 : PlanCodec.STEP_NANOS;
        if (each instanceof Times.After(long nanos) && nanos > spacing) {
          trial = trial.work((nanos - spacing) / MILLI);
        }
      }
      trial = trial.plus(untimed(step));
    }
    long rest = millis - trial.millis();
    return rest > 0 ? trial.work(rest) : trial;
  }

  /** Without the conditions that a plan derives from the times and roles of a schedule. */
  static Step untimed(Step step) {
    return step.when(
        step.conditions().stream()
            .filter(it ->
                it instanceof Cue
                    || it instanceof NodeSignal
                    || it instanceof WithNext
                    || it instanceof Amid
                    || it instanceof Consequence)
            .toList());
  }

  public List<Step> steps() {
    return plan.steps();
  }

  public Trial first(int count) {
    return withSteps(steps().subList(0, count));
  }

  public Trial plus(Step step) {
    return withSteps(Stream.concat(steps().stream(), Stream.of(step)).toList());
  }

  public Trial plus(Stretch stretch) {
    List<Step> more = stretch.executed(millis() * MILLI, nextId());
    return withSteps(Stream.concat(steps().stream(), more.stream()).toList());
  }

  /** The id of the next fault that begins. */
  public int nextId() {
    return 1 + plan.faults().stream().mapToInt(Fault::id).max().orElse(0);
  }

  public Trial work(long millis) {
    return plus(Step.await(new Times.After(millis * MILLI)));
  }

  /** Changes the length of each period of work. */
  public Trial working(LongUnaryOperator millis) {
    return withSteps(
        steps().stream()
            .map(it ->
                it instanceof Wait
                    ? Step.await(new Times.After(millis.applyAsLong(workMillis(it)) * MILLI))
                    : it)
            .toList());
  }

  public Trial begin(FaultKind kind, List<String> roles) {
    return begin(kind, roles, Map.of());
  }

  /** If {@code roles} is empty, the kind of fault chooses the nodes. */
  public Trial begin(FaultKind kind, List<String> roles, Map<String, Object> parameters) {
    return begin(kind.word(), roles, parameters);
  }

  /** The same for a kind by its name, which may be an action. That has no end. */
  public Trial begin(String kind, List<String> roles, Map<String, Object> parameters) {
    FaultTarget target =
        FaultKind.named(kind).hitsClient()
            ? new FaultTarget.OfClients(ClientRole.among(roles))
            : roles.isEmpty() ? FaultTarget.Named.ANY : new FaultTarget.Fixed(cast(roles));
    Fault fault = new Fault(nextId(), kind, target, parameters, Fault.Single.PLANNED);
    return plus(PlanCodec.begin(List.of(), fault, List.of()));
  }

  public Trial end(int fault) {
    return plus(new Heal(List.of(), fault, List.of()));
  }

  /** Ends the open fault that began last. */
  public Trial end() {
    return end(open().getLast().id());
  }

  /** Adds a condition to the last step. */
  public Trial when(Condition condition) {
    Step last = steps().getLast();
    return withLast(
        last.when(Stream.concat(last.conditions().stream(), Stream.of(condition)).toList()));
  }

  /** The last step completes when these nodes serve; after an injection, one of them must lead. */
  public Trial untilServing(List<String> roles) {
    Step last = steps().getLast();
    long within = PlanCodec.MOST_WAIT_MILLIS * MILLI;
    Condition serving = new Serving(cast(roles), last instanceof Begin, within);
    List<Condition> outcome = roles.isEmpty() ? List.of() : List.of(serving);
    return withLast(
        switch (last) {
          case Begin begin -> PlanCodec.begin(begin.conditions(), begin.fault(), outcome);
          case End end -> end.with(end.conditions(), end.id(), outcome);
          case Wait wait -> wait;
        });
  }

  private Trial withLast(Step other) {
    List<Step> all = new ArrayList<>(steps());
    all.set(all.size() - 1, other);
    return withSteps(all);
  }

  /** Names the phase that the last step starts; an empty name starts none. */
  public Trial phase(String name) {
    Map<Integer, String> all = new TreeMap<>(phases);
    all.put(steps().size() - 1, name);
    all.values().remove("");
    return new Trial(workload, busy, realTime, shape, plan, all);
  }

  private static List<Role> cast(List<String> roles) {
    return roles.stream().map(Role::new).toList();
  }

  /** The roles that a fault outside of a stretch names. */
  public static List<String> roles(Fault fault) {
    return fault.target() instanceof FaultTarget.Fixed(List<Role> roles)
        ? roles.stream().map(Role::name).toList()
        : List.of();
  }

  public List<Fault> faults() {
    return plan.faults();
  }

  /** Its faults without the maintenance actions. */
  public List<Fault> injected() {
    return new Plan(steps().stream().filter(it -> !(it instanceof Step.Act)).toList()).faults();
  }

  /** The faults that have begun and not ended. */
  public List<Fault> open() {
    return injected().stream().filter(fault -> !isEnded(fault.id())).toList();
  }

  private boolean isEnded(int id) {
    return steps().stream().anyMatch(step -> step instanceof End && step.id() == id);
  }

  public Set<String> kinds() {
    return faults().stream().map(Fault::kind).collect(Collectors.toCollection(TreeSet::new));
  }

  /** The numbers of its stretches. */
  public List<Long> stretches() {
    return plan.stretches().stream().map(Stretch::number).toList();
  }

  /** Only these stretches, repeated for a while, since each shows a violation only sometimes. */
  public Trial repeating(List<Long> numbers) {
    Trial few = first(0);
    for (Stretch each : plan.stretches()) {
      few = numbers.contains(each.number()) ? few.plus(each) : few;
    }
    return few.work(Stretch.REPEAT_MILLIS);
  }

  /** How long a step lets the clients work; 0 for the step of a fault. */
  public static long workMillis(Step step) {
    return step instanceof Wait ? new Plan(List.of(step)).pausesNanos() / MILLI : 0;
  }

  public long workMillis() {
    return plan.pausesNanos() / MILLI;
  }

  /** Its length on a schedule's clock, on which each step of a fault takes the same time. */
  public long millis() {
    return workMillis() + steps().stream().mapToLong(this::nanos).sum() / MILLI;
  }

  /** An action that is a single step takes as long as the two steps of a fault. */
  private long nanos(Step step) {
    boolean single = step instanceof Step.Act && !isEnded(step.id());
    return step instanceof Wait ? 0 : (single ? 2 : 1) * PlanCodec.STEP_NANOS;
  }

  /** Its faults as a schedule has them. All must have ended. */
  public List<PlannedFault> scheduled() {
    List<Step> timed = new ArrayList<>();
    boolean paced = stretches().isEmpty();
    long pause = 0;
    for (Step step : steps()) {
      if (step instanceof Wait) {
        pause += workMillis(step) * MILLI;
      } else {
        Stream<Condition> time = paced ? Stream.of(new Times.After(pause)) : Stream.empty();
        timed.add(step.when(Stream.concat(time, step.conditions().stream()).toList()));
        pause = nanos(step);
      }
    }
    return new Plan(timed).stored();
  }

  /** The schedule file's lines for the duration and the faults. */
  public String lines() {
    return scheduled().stream()
        .map(fault -> FaultLine.text(fault) + "\n")
        .collect(Collectors.joining("", "millis=" + millis() + "\n", ""));
  }
}
